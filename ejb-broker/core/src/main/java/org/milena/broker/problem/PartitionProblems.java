package org.milena.broker.problem;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;

/** The failing requests and hanging transactions of the partitions that this broker leads. */
public final class PartitionProblems implements ProblemFinder {

    /** Requests that fail for less than this, as during a leader change, need no operator. */
    private static final long MIN_FAILING_MS = Duration.ofMinutes(1).toMillis();

    private final ReplicaManager replicas;
    private final IntSupplier maxTransactionTimeoutMs;
    private final BrokerClock clock;
    private final Bursts<String> failures = new Bursts<>(Duration.ofMinutes(5));

    public PartitionProblems(ReplicaManager replicas, IntSupplier maxTransactionTimeoutMs, BrokerClock clock) {
        this.replicas = replicas;
        this.maxTransactionTimeoutMs = maxTransactionTimeoutMs;
        this.clock = clock;
    }

    @Override
    public void sample(long nowMs) {
        Map<String, Long> byTopic = new HashMap<>();
        replicas.traffic().topics().forEach((topic, sums) -> {
            long failed = sums.failedProduceRequests() + sums.failedFetchRequests();
            if (failed > 0) {
                byTopic.put(topic, failed);
            }
        });
        failures.sample(byTopic, nowMs);
    }

    @Override
    public Stream<BrokerProblem> problems(long nowMs) {
        Stream<BrokerProblem> failing = failures.recent(nowMs).filter(burst -> burst.latestMs() - burst.firstMs() >= MIN_FAILING_MS)
                .map(burst -> BrokerProblem.of(Kind.REQUESTS_FAILING).withTopic(burst.key()).withAmount(burst.amount()));
        Stream<BrokerProblem> hanging = replicas.lateTransactions(clock.millis(), maxTransactionTimeoutMs.getAsInt()).stream()
                .map(partition -> BrokerProblem.of(Kind.HANGING_TRANSACTION).withTopic(partition.topic()).withSubject(partition.toString()));
        return Stream.concat(failing, hanging);
    }
}
