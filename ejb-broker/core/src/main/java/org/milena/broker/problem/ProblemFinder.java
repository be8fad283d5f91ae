package org.milena.broker.problem;

import java.util.stream.Stream;
import org.milena.broker.api.cluster.BrokerProblem;

/** Finds the problems of one part of the broker. {@link ProblemMonitor} calls it on one thread at a time, with the monotonic time. Never blocks. */
public interface ProblemFinder {

    /** Records the figures whose history matters. Called periodically, and before each {@link #problems}. */
    default void sample(long nowMs) {
    }

    Stream<BrokerProblem> problems(long nowMs);
}
