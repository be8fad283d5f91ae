package org.milena.broker.problem;

import java.util.Comparator;
import java.util.List;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.time.BrokerClock;

/** Samples all {@link ProblemFinder}s every 15 seconds, and lists their problems on demand. Thread-safe; waits only for its own lock. */
public final class ProblemMonitor {

    static final long PERIOD_MS = 15_000;

    /** The problems of the whole broker come first, so that a truncated response keeps them. */
    private static final Comparator<BrokerProblem> ORDER = Comparator.comparing(BrokerProblem::kind).thenComparing(BrokerProblem::group)
            .thenComparing(BrokerProblem::topic).thenComparing(BrokerProblem::subject);

    private final List<ProblemFinder> finders;
    private final BrokerClock clock;
    private long sampledMs;

    public ProblemMonitor(BrokerClock clock, ProblemFinder... finders) {
        this.finders = List.of(finders);
        this.clock = clock;
        this.sampledMs = clock.monotonicMillis();
    }

    /** To be called about once a second. */
    public synchronized void tick() {
        if (clock.monotonicMillis() - sampledMs >= PERIOD_MS) {
            sample();
        }
    }

    /** Returns the current problems of all topics and groups. */
    public synchronized List<BrokerProblem> problems() {
        long nowMs = sample();
        return finders.stream().flatMap(finder -> finder.problems(nowMs)).sorted(ORDER).toList();
    }

    /** Returns the time of the sample. */
    private long sample() {
        long nowMs = clock.monotonicMillis();
        sampledMs = nowMs;
        finders.forEach(finder -> finder.sample(nowMs));
        return nowMs;
    }
}
