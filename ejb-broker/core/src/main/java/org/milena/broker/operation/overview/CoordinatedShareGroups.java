package org.milena.broker.operation.overview;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.group.Group;
import org.milena.broker.group.GroupActivity;
import org.milena.broker.group.GroupActivity.Commit;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.GroupLag;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.ShareProgress;
import org.milena.broker.group.ShareProgress.Position;
import org.milena.broker.group.UnreadRecords;
import org.milena.broker.group.share.state.ShareStateFigures;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.time.BrokerClock;

/** The share groups that this broker coordinates, in the forms that the group list and the lag history use for consumer groups. */
public final class CoordinatedShareGroups {

    /** The coordinator does not record when the last member left a share group, so one without members counts as stopped. */
    private static final long STOPPED_MS = GroupLag.NEVER - 1;

    private final GroupCoordinator coordinator;
    private final Executor threads;
    private final LongFunction<CompletableFuture<Void>> pauses;
    private final Supplier<MetadataImage> metadata;
    private final BrokerClock clock;

    /** @param threads runs what callers do with the result, which must not delay the coordinator */
    public CoordinatedShareGroups(GroupCoordinator coordinator, Executor threads, LongFunction<CompletableFuture<Void>> pauses,
                                  Supplier<MetadataImage> metadata, BrokerClock clock) {
        this.coordinator = coordinator;
        this.threads = threads;
        this.pauses = pauses;
        this.metadata = metadata;
        this.clock = clock;
    }

    /** Omits the groups of a shard that is loading, or does not respond within a second. */
    public CompletableFuture<List<ShareProgress>> all() {
        return results().thenApply(ShardResults::values);
    }

    /** Like {@link #all}, and tells whether a shard is omitted. */
    public CompletableFuture<ShardResults<ShareProgress>> results() {
        return ShardResults.collect(shards().stream().map(coordinator::shareProgress).toList(), pauses, threads);
    }

    /** The partitions of {@code __consumer_offsets} whose groups this broker coordinates or is loading. */
    public List<Integer> shards() {
        return coordinator.partitions();
    }

    /** @param readable returns null for a partition whose offsets are unknown, which then does not count */
    CompletableFuture<ShardResults<GroupLag>> lags(Function<TopicPartition, Readable> readable) {
        return results().thenApply(groups ->
                new ShardResults<>(groups.values().stream().map(group -> lag(group, readable)).toList(), groups.complete()));
    }

    private GroupLag lag(ShareProgress group, Function<TopicPartition, Readable> readable) {
        Map<String, Long> lag = new HashMap<>();
        Map<String, Long> missed = new HashMap<>(0);
        Set<String> unavailable = new HashSet<>(0);
        for (Position position : group.positions()) {
            Readable log = readable.apply(position.partition());
            if (log == null) {
                unavailable.add(position.partition().topic());
            } else {
                lag.merge(position.partition().topic(), ShareStateFigures.lag(position.state(), log.start(), log.end()), Long::sum);
                long deleted = ShareStateFigures.deletedUnnoticed(position.state(), log.start());
                if (deleted > 1) { // a single offset may be the last transaction marker
                    missed.merge(position.partition().topic(), deleted, Long::sum);
                }
            }
        }
        Map<String, Long> unstarted = new HashMap<>(0);
        for (TopicPartition partition : withoutStartOffset(group)) {
            Readable log = readable.apply(partition);
            if (log == null) {
                unavailable.add(partition.topic());
            } else {
                unstarted.merge(partition.topic(), log.from(0), Long::sum);
            }
        }
        return new GroupLag(group.groupId(), Group.Type.SHARE, group.state(), group.members(), absentMs(group),
                new UnreadRecords(lag, missed, -1, unstarted, unavailable));
    }

    /** The other partitions of the topics in which the group has a start offset, unless its members do not subscribe to them. */
    private List<TopicPartition> withoutStartOffset(ShareProgress group) {
        Set<TopicPartition> started = group.positions().stream().filter(position -> position.subscribed() || group.members() == 0)
                .map(Position::partition).collect(Collectors.toSet());
        return started.stream().map(TopicPartition::topic).distinct().map(metadata.get()::topic).filter(Objects::nonNull)
                .flatMap(topic -> topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.index())))
                .filter(partition -> !started.contains(partition)).toList();
    }

    /** The groups that have start offsets. */
    public List<GroupActivity> activity(List<ShareProgress> groups) {
        return groups.stream().filter(group -> !group.positions().isEmpty()).map(group -> new GroupActivity(group.groupId(), group.members(),
                absentMs(group), group.positions().stream().map(position -> commit(group, position)).toList())).toList();
    }

    /**
     * Only a transaction that holds the record at the start offset keeps that offset from advancing. While that record is not due, no member can
     * advance the offset either, so it counts as one without a subscriber and does not stall.
     */
    private Commit commit(ShareProgress group, Position position) {
        boolean delayed = QueueOptions.isDelayed(metadata.get().groupConfigs().get(group.groupId()));
        long producerId = position.pending().stream().filter(range -> range.firstOffset() <= position.startOffset())
                .mapToLong(ShareProgress.Pending::producerId).findFirst().orElse(-1);
        boolean canAdvance = position.subscribed() && !ShareStateFigures.isOldestNotDue(position.state(), delayed, clock.millis());
        return new Commit(position.partition(), position.startOffset(), canAdvance, producerId, position.finished());
    }

    private static long absentMs(ShareProgress group) {
        return group.members() > 0 ? 0 : STOPPED_MS;
    }
}
