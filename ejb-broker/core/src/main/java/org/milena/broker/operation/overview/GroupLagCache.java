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
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.GroupLag;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.operation.routing.FutureUtils;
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
 * <p>A broker or coordinator shard that does not respond in time is omitted from the snapshot. A shard is the group coordinator's state for one
 * partition of {@code __consumer_offsets}. Thread-safe.
 */
public final class GroupLagCache {

    /** Limits the wait for each shard, so that one stuck coordinator thread does not hide the groups of the others. */
    private static final long SHARD_TIMEOUT_MS = 1_000;

    /**
     * The groups of the cluster at one moment.
     *
     * @param readersByTopic the groups that consume each topic, largest lag first; a topic without groups has no entry
     * @param remoteTopics   the statistics of the partitions that other brokers lead, by topic name
     */
    record Snapshot(List<GroupLag> groups, Map<String, List<Reader>> readersByTopic, Map<String, TopicStatistics> remoteTopics) {
    }

    /** The groups that this broker coordinates, and the statistics of other brokers from which their lag was computed. */
    private record LocalGroups(List<GroupLag> groups, Map<String, TopicStatistics> remoteTopics) {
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
    public CompletableFuture<List<GroupLag>> localGroups() {
        return cachedLocal.get().thenApply(LocalGroups::groups);
    }

    private CompletableFuture<Snapshot> loadSnapshot() {
        return cachedLocal.get().thenCombine(peerStatistics.groups(), (local, remote) -> {
            List<GroupLag> groups = new ArrayList<>(local.groups);
            groups.addAll(remote);
            return new Snapshot(List.copyOf(groups), readersByTopic(groups), local.remoteTopics);
        });
    }

    private CompletableFuture<LocalGroups> loadLocalGroups() {
        return peerStatistics.topics().thenCompose(remoteTopics -> FutureUtils.concat(
                consumerGroupLags((partition, topicId) -> offsetRange(partition, topicId, remoteTopics)),
                shareGroups.lags(partition -> offsetRange(partition, Uuid.ZERO_UUID, remoteTopics)))
                .thenApply(lags -> new LocalGroups(lags, remoteTopics)));
    }

    /**
     * Collects the lag of the consumer groups from this broker's coordinator shards, omitting those that do not respond in time.
     *
     * @param offsetRanges returns the {@link #offsetRange} for a partition and a topic id
     */
    private CompletableFuture<List<GroupLag>> consumerGroupLags(BiFunction<TopicPartition, Uuid, Readable> offsetRanges) {
        List<CompletableFuture<List<GroupLag>>> shards = groups.partitions().stream().map(partition -> groups.lags(partition, offsetRanges)).toList();
        CompletableFuture<Void> allDone = CompletableFuture.allOf(shards.toArray(CompletableFuture[]::new));
        return CompletableFuture.anyOf(allDone, delay.apply(SHARD_TIMEOUT_MS)).thenApplyAsync(done -> {
            List<GroupLag> lags = new ArrayList<>();
            for (CompletableFuture<List<GroupLag>> shard : shards) {
                List<GroupLag> shardLags = shard.getNow(null); // also null while the shard is loading
                if (shardLags != null) {
                    lags.addAll(shardLags);
                }
            }
            return List.copyOf(lags);
        }, executor);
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
