package org.milena.broker.problem;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.GroupSummary;
import org.milena.broker.group.ShareProgress;
import org.milena.broker.group.listener.ListenerRegistry;

/**
 * The blocked listeners, missing commits and skipped records of the groups that this broker coordinates. A sample reads the coordinator's responses
 * to the previous one, so that it never waits.
 */
public final class GroupProblems implements ProblemFinder {

    private static final Set<String> BLOCKED_STATES = Set.of("STUCK", "OUTAGE");
    /** However many pages are open, the coordinator describes its groups at most this often. */
    private static final long MIN_REQUEST_INTERVAL_MS = 2_000;

    private record GroupTopic(String group, String topic) {

        BrokerProblem problem(Kind kind) {
            return BrokerProblem.of(kind).withGroup(group).withTopic(topic);
        }
    }

    private record GroupPartition(String group, TopicPartition partition) {
    }

    private final GroupCoordinator coordinator;
    private final ListenerRegistry listeners;
    /** A healthy consumer may spend the default of {@code max.poll.interval.ms} on its first batch. */
    private final LastingConditions<GroupPartition> uncommitted = new LastingConditions<>(Duration.ofMinutes(5));
    /** By coordinator shard, as are the requests. */
    private Map<Integer, Bursts<GroupTopic>> skipped = Map.of();
    private Map<Integer, CompletableFuture<List<ShareProgress>>> shareGroups = Map.of();
    private List<CompletableFuture<List<GroupSummary>>> consumerGroups = List.of();
    private long nextRequestMs = Long.MIN_VALUE;

    public GroupProblems(GroupCoordinator coordinator, ListenerRegistry listeners) {
        this.coordinator = coordinator;
        this.listeners = listeners;
    }

    @Override
    public void sample(long nowMs) {
        if (nowMs < nextRequestMs || !Stream.concat(shareGroups.values().stream(), consumerGroups.stream()).allMatch(CompletableFuture::isDone)) {
            return;
        }
        sampleSkipped(nowMs);
        uncommitted.sample(consumerGroups.stream().flatMap(response -> groups(response).stream()).flatMap(List::stream)
                .filter(group -> group.members() > 0)
                .flatMap(group -> group.uncommitted().stream().map(partition -> new GroupPartition(group.groupId(), partition))).toList(), nowMs);

        List<Integer> shards = coordinator.partitions();
        shareGroups = shards.stream().collect(Collectors.toMap(shard -> shard, coordinator::shareProgress));
        consumerGroups = shards.stream().map(coordinator::summaries).toList();
        nextRequestMs = nowMs + MIN_REQUEST_INTERVAL_MS;
    }

    /** The counts are durable, so what a shard has when it is loaded may be long ago. */
    private void sampleSkipped(long nowMs) {
        Map<Integer, Bursts<GroupTopic>> next = new HashMap<>();
        shareGroups.forEach((shard, response) -> groups(response).ifPresent(groups -> {
            Map<GroupTopic, Long> counts = new HashMap<>();
            groups.forEach(group -> group.positions().stream().filter(position -> position.state().skipped() > 0).forEach(position ->
                    counts.merge(new GroupTopic(group.groupId(), position.partition().topic()), position.state().skipped(), Long::sum)));
            next.put(shard, skipped.containsKey(shard) ? skipped.get(shard) : new Bursts<GroupTopic>(Duration.ofDays(1)).startingAt(counts));
            next.get(shard).sample(counts, nowMs);
        }));
        skipped = next;
    }

    /** Empty if the shard is loading or has moved. */
    private static <G> Optional<List<G>> groups(CompletableFuture<List<G>> response) {
        return Optional.ofNullable(response.exceptionally(moved -> null).join());
    }

    @Override
    public Stream<BrokerProblem> problems(long nowMs) {
        Stream<BrokerProblem> blocked = listeners.all().entrySet().stream().flatMap(group -> group.getValue().stream()
                .filter(listener -> BLOCKED_STATES.contains(listener.state()))
                .map(listener -> BrokerProblem.of(Kind.LISTENER_BLOCKED).withGroup(group.getKey()).withDetail(listener.state())
                        .withSubject(listener.name() + " (" + listener.application() + ", " + listener.server() + ")")));
        Stream<BrokerProblem> withoutCommit = uncommitted.lasting(nowMs).map(each -> new GroupTopic(each.group(), each.partition().topic()))
                .distinct().map(each -> each.problem(Kind.NO_COMMITTED_OFFSET));
        Stream<BrokerProblem> lost = skipped.values().stream().flatMap(shard -> shard.recent(nowMs))
                .map(burst -> burst.key().problem(Kind.SHARE_RECORDS_SKIPPED).withAmount(burst.amount()));
        return Stream.of(blocked, withoutCommit, lost).flatMap(problems -> problems);
    }
}
