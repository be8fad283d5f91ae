package org.milena.broker.problem;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.share.SharePartitionStatistics;

/** The records that wait for an operator or hold up others, in the share-partitions that this broker leads. */
public final class DeliveryProblems implements ProblemFinder {

    private record Key(String group, TopicPartition partition) {

        static Key of(SharePartitionStatistics statistics) {
            return new Key(statistics.groupId(), statistics.partition());
        }

        BrokerProblem problem(Kind kind) {
            return BrokerProblem.of(kind).withGroup(group).withTopic(partition.topic()).withSubject(partition.toString());
        }
    }

    /** The last figures of a partition that has moved. */
    private record Handover(SharePartitionStatistics statistics, long untilMs) {
    }

    /** The new leader has loaded the share-partition by then, even if no member fetches. */
    private static final long HANDOVER_MS = 30_000;

    private final Supplier<List<SharePartitionStatistics>> statistics;
    private final Predicate<TopicPartition> hasMoved;
    private final List<Handover> handovers = new ArrayList<>();
    private final Bursts<Key> selectorFailures = new Bursts<>(Duration.ofMinutes(15));
    /** Every dead letter waits for a moment. */
    private final LastingConditions<Key> deadLetters = new LastingConditions<>(Duration.ofMinutes(1));
    private List<SharePartitionStatistics> led = List.of();

    /** @param hasMoved whether another broker leads a partition */
    public DeliveryProblems(Supplier<List<SharePartitionStatistics>> statistics, Predicate<TopicPartition> hasMoved) {
        this.statistics = statistics;
        this.hasMoved = hasMoved;
    }

    @Override
    public void sample(long nowMs) {
        handovers.removeIf(each -> each.untilMs < nowMs || !hasMoved.test(each.statistics.partition()));
        List<SharePartitionStatistics> current = statistics.get();
        Set<Key> loaded = current.stream().map(Key::of).collect(Collectors.toSet());
        led.stream().filter(each -> !loaded.contains(Key.of(each)) && hasMoved.test(each.partition()))
                .forEach(each -> handovers.add(new Handover(each, nowMs + HANDOVER_MS)));
        led = current;
        selectorFailures.sample(led.stream().filter(each -> each.waiting().selectorFailures() > 0)
                .collect(Collectors.toMap(Key::of, each -> each.waiting().selectorFailures(), Math::max)), nowMs);
        deadLetters.sample(led.stream().filter(each -> each.awaitingDeadLetter() > 0).map(Key::of).toList(), nowMs);
    }

    @Override
    public Stream<BrokerProblem> problems(long nowMs) {
        List<BrokerProblem> problems = new ArrayList<>();
        for (SharePartitionStatistics each : Stream.concat(led.stream(), handovers.stream().map(Handover::statistics)).toList()) {
            if (each.waiting().withoutValidTime() > 0) {
                problems.add(Key.of(each).problem(Kind.INVALID_DELIVERY_TIME).withAmount(each.waiting().withoutValidTime()));
            }
            if (each.waiting().limitReached()) {
                problems.add(Key.of(each).problem(Kind.WAITING_LIMIT).withLimit(each.waiting().limit()));
            }
        }
        selectorFailures.recent(nowMs).forEach(burst -> problems.add(burst.key().problem(Kind.SELECTOR_FAILING)));
        deadLetters.lasting(nowMs).forEach(key -> problems.add(key.problem(Kind.DEAD_LETTERS_BLOCKED)));
        return problems.stream();
    }
}
