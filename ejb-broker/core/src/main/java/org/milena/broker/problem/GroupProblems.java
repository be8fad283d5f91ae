package org.milena.broker.problem;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.ShareProgress;
import org.milena.broker.group.listener.ListenerRegistry;
import org.milena.broker.problem.Bursts.FirstValue;

/** The blocked listeners and the skipped records of share groups, in the groups that this broker coordinates. */
public final class GroupProblems implements ProblemFinder {

    private static final Set<String> BLOCKED_STATES = Set.of("STUCK", "OUTAGE");

    private record Key(String group, String topic) {
    }

    private final GroupCoordinator coordinator;
    private final ListenerRegistry listeners;
    /** The count is durable, so what a group has skipped under an earlier coordinator may be long ago. */
    private final Bursts<Key> skipped = new Bursts<>(Duration.ofDays(1), FirstValue.BASELINE);
    /** One request to each coordinator shard. A sample reads the responses to the previous one, so that it never waits. */
    private List<CompletableFuture<List<ShareProgress>>> requests = List.of();

    public GroupProblems(GroupCoordinator coordinator, ListenerRegistry listeners) {
        this.coordinator = coordinator;
        this.listeners = listeners;
    }

    @Override
    public void sample(long nowMs) {
        if (!requests.stream().allMatch(CompletableFuture::isDone)) {
            return;
        }
        Map<Key, Long> counts = new HashMap<>();
        requests.stream().map(request -> request.exceptionally(unloaded -> null).join()).filter(Objects::nonNull).flatMap(List::stream)
                .forEach(group -> group.positions().forEach(position ->
                        counts.merge(new Key(group.groupId(), position.partition().topic()), position.state().skipped(), Long::sum)));
        skipped.sample(counts, nowMs);
        requests = coordinator.partitions().stream().map(coordinator::shareProgress).toList();
    }

    @Override
    public Stream<BrokerProblem> problems(long nowMs) {
        Stream<BrokerProblem> blocked = listeners.all().entrySet().stream().flatMap(group -> group.getValue().stream()
                .filter(listener -> BLOCKED_STATES.contains(listener.state()))
                .map(listener -> BrokerProblem.of(Kind.LISTENER_BLOCKED).withGroup(group.getKey()).withDetail(listener.state())
                        .withSubject(listener.name() + " (" + listener.application() + ", " + listener.server() + ")")));
        return Stream.concat(blocked, skipped.recent(nowMs).map(burst -> BrokerProblem.of(Kind.SHARE_RECORDS_SKIPPED)
                .withGroup(burst.key().group()).withTopic(burst.key().topic()).withAmount(burst.amount())));
    }
}
