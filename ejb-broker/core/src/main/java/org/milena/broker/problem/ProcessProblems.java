package org.milena.broker.problem;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.resource.DescriptorBudget;

/** The application server's process is short of file descriptors or of heap. */
public final class ProcessProblems implements ProblemFinder {

    private static final double MAX_OPEN_FRACTION = 0.8;
    private static final double MAX_GC_FRACTION = 0.2;

    private final DescriptorBudget descriptors;
    private final LongSupplier gcMillis;
    private final Trend collections = new Trend(Duration.ofMinutes(5), Duration.ofMinutes(1));

    /** @param gcMillis the time that garbage collection has taken since the start of the process */
    public ProcessProblems(DescriptorBudget descriptors, LongSupplier gcMillis) {
        this.descriptors = descriptors;
        this.gcMillis = gcMillis;
    }

    @Override
    public void sample(long nowMs) {
        collections.add(gcMillis.getAsLong(), nowMs);
    }

    @Override
    public Stream<BrokerProblem> problems(long nowMs) {
        List<BrokerProblem> problems = new ArrayList<>();
        boolean isLow = descriptors.limit() > 0 && descriptors.open() > descriptors.limit() * MAX_OPEN_FRACTION;
        boolean isRefusing = descriptors.isRefusing();
        if (isLow || isRefusing) {
            problems.add(BrokerProblem.of(isRefusing ? Kind.CONNECTIONS_REFUSED : Kind.FILE_DESCRIPTORS_LOW).withAmount(descriptors.open())
                    .withLimit(descriptors.limit()));
        }
        double gcFraction = collections.slope().orElse(0);
        if (gcFraction > MAX_GC_FRACTION) {
            problems.add(BrokerProblem.of(Kind.GARBAGE_COLLECTION).withAmount(Math.min(100, Math.round(gcFraction * 100))));
        }
        return problems.stream();
    }
}
