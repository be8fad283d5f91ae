package org.milena.broker.operation.overview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.GroupLag;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.statistics.Cached;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.operation.statistics.TopicStatistics;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;

/**
 * Caches the lag of all groups in the cluster, and the topic statistics of the other brokers. A snapshot is read from the coordinators' memory in one
 * pass and reused for two seconds, so the load on the broker does not depend on how many console pages are open or how often they refresh.
 *
 * <p>A broker or coordinator shard that does not respond in time is omitted from the snapshot, which names the broker. Thread-safe.
 */
public final class GroupLagCache {

    /**
     * The groups of the cluster at one moment.
     *
     * @param readersByTopic the groups that consume each topic, largest lag first; a topic without groups has no entry
     * @param remoteTopics   the statistics of the partitions that other brokers lead, by topic name
     * @param missing        the brokers whose groups are absent, entirely or in part
     */
    record Snapshot(List<GroupLag> groups, Map<String, List<Reader>> readersByTopic, Map<String, TopicStatistics> remoteTopics,
                    List<MissingBroker> missing) {
    }

    /** The groups that this broker coordinates, and the statistics of other brokers from which their lag was computed. */
    private record LocalGroups(ShardResults<GroupLag> groups, Map<String, TopicStatistics> remoteTopics) {
    }

    private final Supplier<MetadataImage> metadata;
    private final GroupCoordinator groups;
    private final CoordinatedShareGroups shareGroups;
    private final ReplicaManager replicas;
    private final Executor executor;
    private final LongFunction<CompletableFuture<Void>> delay;
    private final PeerStatistics peerStatistics;
    private final Cached<LocalGroups> cachedLocal;
    private final Cached<Snapshot> cachedSnapshot;

    /**
     * @param executor assembles the snapshots; must not be a coordinator's thread
     * @param delay    returns a future that completes after the given number of milliseconds
     */
    public GroupLagCache(Supplier<MetadataImage> metadata, GroupCoordinator groups, CoordinatedShareGroups shareGroups, ReplicaManager replicas,
                         Executor executor, LongFunction<CompletableFuture<Void>> delay, BrokerClock clock, PeerStatistics peerStatistics) {
        this.metadata = metadata;
        this.groups = groups;
        this.shareGroups = shareGroups;
        this.replicas = replicas;
        this.executor = executor;
        this.delay = delay;
        this.peerStatistics = peerStatistics;
        this.cachedLocal = new Cached<>(this::loadLocalGroups, clock);
        this.cachedSnapshot = new Cached<>(this::loadSnapshot, clock);
    }

    /** Returns a snapshot of all groups in the cluster. */
    CompletableFuture<Snapshot> snapshot() {
        return cachedSnapshot.get();
    }

    /** Returns the groups that this broker coordinates. */
    public CompletableFuture<ShardResults<GroupLag>> localGroups() {
        return cachedLocal.get().thenApply(LocalGroups::groups);
    }

    private CompletableFuture<Snapshot> loadSnapshot() {
        return cachedLocal.get().thenCombine(peerStatistics.groups(), (local, remote) -> {
            List<GroupLag> groups = Stream.concat(local.groups.values().stream(), remote.rows((broker, rows) -> rows.stream()).stream()).toList();
            return new Snapshot(groups, readersByTopic(groups), local.remoteTopics, missing(local.groups.complete(), remote));
        });
    }

    /** Adds this broker if it is loading, and the replicas of the partitions of {@code __consumer_offsets} that have no leader. */
    private List<MissingBroker> missing(boolean isLocalComplete, ByBroker<List<GroupLag>> remote) {
        TopicImage topic = metadata.get().topic(OffsetsTopic.NAME);
        Stream<Integer> leaderless = topic == null ? Stream.of()
                : topic.partitions().stream().filter(partition -> partition.leader() < 0).flatMap(partition -> partition.replicas().stream());
        return remote.and(ByBroker.without(Stream.concat(leaderless, isLocalComplete ? Stream.of() : Stream.of(peerStatistics.localId()))
                .map(id -> new MissingBroker(id, Reason.COORDINATOR_UNAVAILABLE)).toList())).missing();
    }

    private CompletableFuture<LocalGroups> loadLocalGroups() {
        return peerStatistics.topics().thenCompose(remoteTopics ->
                consumerGroupLags((partition, topicId) -> offsetRange(partition, topicId, remoteTopics))
                        .thenCombine(shareGroups.lags(partition -> offsetRange(partition, Uuid.ZERO_UUID, remoteTopics)), ShardResults::and)
                        .thenApply(lags -> new LocalGroups(lags, remoteTopics)));
    }

    /** @param offsetRanges returns the {@link #offsetRange} for a partition and a topic id */
    private CompletableFuture<ShardResults<GroupLag>> consumerGroupLags(BiFunction<TopicPartition, Uuid, Readable> offsetRanges) {
        return ShardResults.collect(groups.partitions().stream().map(partition -> groups.lags(partition, offsetRanges)).toList(), delay, executor);
    }

    /**
     * Returns the log start offset and the high watermark, or null if they are unknown. Also returns null if the topic with {@code topicId} has been
     * deleted, because its offsets are meaningless in a new topic of the same name. {@link Uuid#ZERO_UUID} skips that check.
     */
    private Readable offsetRange(TopicPartition tp, Uuid topicId, Map<String, TopicStatistics> remoteTopics) {
        Partition partition = replicas.led(tp.topic(), tp.partition()); // null unless this broker is the leader
        if (partition != null && partition.online()) {
            boolean isRecreated = !Uuid.ZERO_UUID.equals(topicId) && !partition.topicId().equals(topicId);
            return isRecreated ? null : new Readable(partition.log().logStartOffset(), partition.highWatermark());
        }
        TopicStatistics remote = remoteTopics.get(tp.topic());
        boolean isDeleted = !Uuid.ZERO_UUID.equals(topicId) && metadata.get().topic(topicId) == null;
        return remote == null || isDeleted ? null : remote.partitions().get(tp.partition());
    }

    private static Map<String, List<Reader>> readersByTopic(List<GroupLag> groups) {
        Map<String, List<Reader>> byTopic = new HashMap<>();
        groups.forEach(group -> group.unread().topics().forEach(topic -> byTopic.computeIfAbsent(topic, name -> new ArrayList<>(2))
                .add(new Reader(group.groupId(), group.lagByTopic().getOrDefault(topic, 0L), group.unread().isComplete(topic)))));
        byTopic.values().forEach(readers ->
                readers.sort(Comparator.comparingLong(Reader::lag).reversed().thenComparing(Reader::complete).thenComparing(Reader::group)));
        return byTopic;
    }
}
