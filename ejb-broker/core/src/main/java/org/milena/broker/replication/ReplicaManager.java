package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManager;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.StalledReplicas.Obstacle;
import org.milena.broker.time.BrokerClock;

/**
 * Owns the replicas of this broker: a {@link Partition} for each one that it leads, and a {@link FollowedPartition} for each one that it follows. A
 * new leader epoch replaces the object and ends the previous one. Request handlers look partitions up on any thread, without a lock.
 */
public final class ReplicaManager implements PartitionLifecycle {

    private record Topic(String name, Uuid id, TopicCounters counters, Map<Integer, Partition> partitions) {
    }

    private static final System.Logger LOG = System.getLogger(ReplicaManager.class.getName());

    private static final long LATE_TRANSACTION_BUFFER_MS = 300_000;

    private final LogManager logs;
    private final AppendGate gate;
    private final Supplier<MetadataImage> metadata;
    private final Map<String, Topic> byName = new ConcurrentHashMap<>();
    private final Map<Uuid, Topic> byId = new ConcurrentHashMap<>();
    private final Map<TopicPartition, FollowedPartition> followed = new ConcurrentHashMap<>();
    /** Those of them that consumers have read. */
    private final Set<FollowedPartition> read = ConcurrentHashMap.newKeySet();
    /** Why the logs of replicas could not be opened. */
    private final Map<TopicPartition, String> unopened = new ConcurrentHashMap<>();
    private final StalledReplicas stalled = new StalledReplicas();
    private final AtomicLong elections = new AtomicLong();
    private final CommitHold hold = new CommitHold();
    private final LeaderContext context;
    private final ReplicationMode mode;
    private volatile Set<Uuid> restoring = Set.of();
    /** What topics that are gone had counted, so that the broker's totals never go back. Guarded by this. */
    private TopicCounters.Sums retired = TopicCounters.Sums.ZERO;

    /**
     * For a standalone broker.
     *
     * @param metadata distinguishes a partition that is not led here from one that does not exist
     */
    public ReplicaManager(LogManager logs, AppendGate gate, Supplier<MetadataImage> metadata) {
        this(logs, gate, metadata, LeaderContext.STANDALONE, new ReplicationMode.Standalone(logs));
    }

    /** For a broker in a cluster. */
    public ReplicaManager(LogManager logs, AppendGate gate, Supplier<MetadataImage> metadata, LeaderContext context, ReplicaFetchers fetchers) {
        this(logs, gate, metadata, context, new ReplicationMode.Clustered(fetchers));
        logs.logs().forEach(log -> { // until it is led or followed, a log may end in records that were never committed
            long checkpointed = log.lastHighWatermark();
            log.boundBy(() -> checkpointed);
        });
        logs.removeTombstonesWhile(this::isFullyReplicated);
        logs.applyRetentionWhile(this::mayApplyRetention);
    }

    /**
     * A broker that is cut off from the metadata may not know that retention now waits for a group, and would lack the records when it is elected
     * later. It deletes only where it still leads. Its followers adopt their leaders' log start offsets, so its disks do not fill up.
     */
    private boolean mayApplyRetention(PartitionLog log) {
        if (context.lease().isFresh()) {
            return true;
        }
        Partition led = led(log.topicPartition().topic(), log.topicPartition().partition());
        return led != null && led.isLeading();
    }

    private ReplicaManager(LogManager logs, AppendGate gate, Supplier<MetadataImage> metadata, LeaderContext context, ReplicationMode mode) {
        this.logs = logs;
        this.gate = gate;
        this.metadata = metadata;
        this.context = context;
        this.mode = mode;
    }

    @Override
    public void open(TopicImage topic, List<PartitionImage> partitions, LogConfig config) {
        for (PartitionImage partition : partitions) {
            TopicPartition tp = new TopicPartition(topic.name(), partition.index());
            PartitionLog log = logs.getOrCreate(tp, topic.id(), config, partition.leaderEpoch() < 0);
            unopened.remove(tp);
            log.updateConfig(config);
            if (partition.leaderEpoch() < 0) { // a new partition does not wait for the bucket
                RemoteTier.of(log).ifPresent(tier -> tier.trustFrom(0));
            }
            if (config.flushMessages() != Long.MAX_VALUE && log.recoveryPoint() < log.logEndOffset()) {
                log.flush(); // what a crash left unsynced becomes readable now: a power cut must not take it back
            }
        }
    }

    @Override
    public void notOpened(TopicPartition partition, Throwable cause) {
        unopened.put(partition, "its log cannot be opened (" + cause.getMessage() + ")");
    }

    /** The log of another topic with the same name does not count. */
    private Optional<PartitionLog> log(TopicImage topic, int index) {
        return logs.log(new TopicPartition(topic.name(), index)).filter(log -> log.topicId().equals(topic.id()));
    }

    @Override
    public List<PartitionImage> lead(TopicImage image, List<PartitionImage> partitions) {
        Topic topic = byId.computeIfAbsent(image.id(), id -> new Topic(image.name(), id, new TopicCounters(image.name()), new ConcurrentHashMap<>()));
        List<PartitionImage> missing = new ArrayList<>();
        for (PartitionImage partition : partitions) {
            log(image, partition.index()).ifPresentOrElse(log -> lead(topic, log, partition), () -> missing.add(partition));
        }
        byName.put(image.name(), topic);
        return missing;
    }

    /** How often this broker has become the leader of a partition. It grows after {@link #partitions} has the new one. */
    long elections() {
        return elections.get();
    }

    private void lead(Topic topic, PartitionLog log, PartitionImage state) {
        Partition before = topic.partitions.get(state.index());
        if (before != null && before.leaderEpoch() >= state.leaderEpoch()) {
            before.update(state);
            return;
        }
        FollowedPartition following = followed.remove(log.topicPartition());
        if (following != null) {
            leave(following);
            log.doubtTransactions();
        }
        if (!log.config().remote().isEnabled()) { // so that enabling tiered storage does not interrupt this leader
            RemoteTier.of(log).ifPresent(tier -> tier.trustFrom(0));
        } else if (before == null && state.leaderEpoch() > 0 && !context.marksUncleanElections().getAsBoolean()) {
            RemoteTier.of(log).ifPresent(RemoteTier::distrust);
        }
        Partition now = new Partition(topic.id, log, state, gate, topic.counters, context, hold);
        topic.partitions.put(state.index(), now);
        elections.incrementAndGet();
        if (before != null) {
            before.end(notLeader(log.topicPartition(), before.leaderEpoch()));
        }
    }

    @Override
    public void follow(TopicImage image, List<PartitionImage> partitions) {
        for (PartitionImage state : partitions) {
            log(image, state.index()).ifPresent(log -> follow(image, log, state));
        }
    }

    private void follow(TopicImage image, PartitionLog log, PartitionImage state) {
        TopicPartition tp = log.topicPartition();
        Partition led = led(tp.topic(), tp.partition());
        FollowedPartition before = followed.get(tp);
        if (led != null && led.leaderEpoch() >= state.leaderEpoch() || before != null && before.leaderEpoch() >= state.leaderEpoch()) {
            return;
        }
        if (led != null) {
            resign(image, List.of(state));
        }
        if (before != null) {
            leave(before);
        }
        FollowedPartition now = new FollowedPartition(image.id(), log, state, context.broker());
        now.begin();
        followed.put(tp, now);
        if (log.directory().online()) {
            mode.startFetching(now);
        }
    }

    /** A log directory has failed. Its followers stop fetching, or they would stay in the ISR of idle partitions. */
    public void leaveFailedDirectories() {
        for (FollowedPartition partition : followed.values()) {
            if (!partition.log().directory().online()) {
                mode.stopFetching(partition);
            }
        }
    }

    private void leave(FollowedPartition partition) {
        partition.end();
        retireReads(partition);
        mode.stopFetching(partition);
    }

    private static NotLeaderOrFollowerException notLeader(TopicPartition partition, int epoch) {
        return new NotLeaderOrFollowerException("This broker is no longer the leader of " + partition + " in epoch " + epoch);
    }

    @Override
    public void reconfigure(TopicImage image, LogConfig config) {
        for (PartitionImage partition : image.partitions()) { // whether or not they are led or followed yet
            log(image, partition.index()).ifPresent(log -> log.updateConfig(config));
        }
    }

    @Override
    public void resign(TopicImage image, List<PartitionImage> partitions) {
        end(image, partitions, ReplicaManager::notLeader);
    }

    @Override
    public void stop(TopicImage image, List<PartitionImage> partitions) {
        for (PartitionImage partition : partitions) {
            FollowedPartition following = followed.get(new TopicPartition(image.name(), partition.index()));
            if (following != null && following.topicId().equals(image.id()) && followed.remove(following.topicPartition(), following)) {
                leave(following);
            }
        }
        end(image, partitions, (tp, epoch) -> new KafkaStorageException("Partition " + tp + " has been deleted"));
    }

    private void end(TopicImage image, List<PartitionImage> partitions, BiFunction<TopicPartition, Integer, ApiException> reason) {
        Topic topic = byId.get(image.id());
        if (topic == null) {
            return;
        }
        for (PartitionImage partition : partitions) {
            Partition led = topic.partitions.remove(partition.index());
            if (led != null) {
                led.end(reason.apply(led.topicPartition(), led.leaderEpoch()));
            }
        }
        if (topic.partitions.isEmpty()) {
            retire(topic);
        }
    }

    @Override
    public void remove(TopicImage image, List<PartitionImage> partitions) {
        stop(image, partitions);
        KafkaStorageException failure = null;
        for (PartitionImage partition : partitions) {
            try {
                logs.delete(new TopicPartition(image.name(), partition.index()), image.id());
            } catch (KafkaStorageException e) {
                failure = e; // the others must go as well, or they stand in the way of the next topic of this name
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Whoever leaves has written in no epoch since: a later one in the log is of a time that the metadata has forgotten. */
    @Override
    public void leave(TopicImage image, PartitionImage state) {
        TopicPartition tp = new TopicPartition(image.name(), state.index());
        Partition led = led(tp.topic(), tp.partition());
        FollowedPartition following = followed.get(tp);
        if (led != null && led.leaderEpoch() > state.leaderEpoch() || following != null && following.leaderEpoch() > state.leaderEpoch()) {
            return; // it has come back meanwhile
        }
        PartitionLog log = log(image, state.index()).orElse(null);
        if (log != null && log.latestEpoch().orElse(-1) >= state.leaderEpoch()) {
            LOG.log(Level.ERROR, "The log of {0} is not deleted, although the metadata assigns the partition to brokers {1}: it has records of "
                    + "leader epoch {2}, and the latest epoch in the metadata is {3}. The metadata database may have been restored from a backup. "
                    + "If those brokers have all records, stop this broker and delete {0} in its log directory.",
                    tp, state.replicas(), String.valueOf(log.latestEpoch().orElse(-1)),
                    String.valueOf(state.leaderEpoch()));
            return;
        }
        if (log != null) {
            LOG.log(Level.INFO, "Deleting the log of {0}: the partition was reassigned to brokers {1}", tp, state.replicas());
        }
        remove(image, List.of(state));
    }

    /**
     * Puts on disk what this broker has of a partition that it follows, for the leader.
     *
     * @return exceptionally: it does not follow in this epoch, or does not have everything before {@code end}
     */
    CompletableFuture<Void> flush(Uuid topicId, int index, int leaderEpoch, long end) {
        TopicImage topic = metadata.get().topic(topicId);
        FollowedPartition replica = topic == null ? null : followed.get(new TopicPartition(topic.name(), index));
        return replica != null && replica.topicId().equals(topicId) && replica.leaderEpoch() == leaderEpoch ? replica.flush(end)
                : CompletableFuture.failedFuture(new NotLeaderOrFollowerException("This broker does not follow partition " + index + " of topic "
                        + topicId
                        + " in epoch " + leaderEpoch));
    }

    /** See {@link ReplicationMode#allOnline}. */
    boolean allOnline() {
        return mode.allOnline();
    }

    @Override
    public CompletableFuture<Long> awaitDeleted(TopicPartition tp, long start, long timeoutMs) {
        try {
            return partition(tp.topic(), tp.partition()).awaitDeleted(start, timeoutMs);
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public OptionalLong highWatermark(TopicPartition tp) {
        try {
            return OptionalLong.of(partition(tp.topic(), tp.partition()).highWatermark());
        } catch (ApiException e) {
            return OptionalLong.empty();
        }
    }

    /**
     * @throws NotLeaderOrFollowerException     it exists and is not led here: its log is damaged, or its directory was offline at the start
     * @throws UnknownTopicOrPartitionException there is no such topic or partition
     */
    public Partition partition(String topic, int index) {
        return unlessRestoring(partitionForFetch(topic, index));
    }

    /** As {@link #partition}, but also of a topic that {@link #isRestoring}, which followers fetch. */
    public Partition partitionForFetch(String topic, int index) {
        return find(byName.get(topic), index, topic);
    }

    /** Null when it is not led here. */
    public Partition led(String topic, int index) {
        Topic found = byName.get(topic);
        return found == null ? null : found.partitions.get(index);
    }

    /** As by name. @throws UnknownTopicIdException there is no topic of that id */
    public Partition partition(Uuid topicId, int index) {
        return unlessRestoring(partitionForFetch(topicId, index));
    }

    public Partition partitionForFetch(Uuid topicId, int index) {
        Topic topic = byId.get(topicId);
        if (topic != null) {
            return find(topic, index, topic.name);
        }
        TopicImage notLed = metadata.get().topic(topicId);
        if (notLed == null) {
            throw new UnknownTopicIdException("This server does not host topic id " + topicId + ".");
        }
        throw missing(notLed.name(), index);
    }

    /**
     * The partition for a consumer to read from {@code offset} on, if this broker follows it.
     *
     * @return null also where this replica is not in sync or lacks that offset: the consumer then goes back to the leader, which knows better
     */
    public FollowedPartition readableFollower(TopicImage topic, int index, long offset) {
        FollowedPartition replica = topic == null ? null : followed.get(new TopicPartition(topic.name(), index));
        long now = context.clock().nanoTime();
        if (replica == null || !replica.topicId().equals(topic.id()) || !replica.isFetching(now) || index >= topic.partitions().size()
                || !topic.partitions().get(index).isr().contains(context.broker())
                || offset < replica.log().logStartOffset() || offset > replica.log().logEndOffset()) {
            return null;
        }
        replica.onConsumerRead(now);
        if (read.add(replica) && replica.hasEnded()) {
            retireReads(replica);
        }
        return replica;
    }

    private synchronized void retireReads(FollowedPartition partition) {
        if (read.remove(partition)) {
            retired = retired.plus(partition.counters().sums());
        }
    }

    @Override
    public void setRestoring(Set<Uuid> topicIds) {
        restoring = topicIds;
    }

    /** Whether the topic is being restored from a recovery point, or that has failed. Only the restore may then write to its logs. */
    public boolean isRestoring(Uuid topicId) {
        return restoring.contains(topicId);
    }

    /** @throws NotLeaderOrFollowerException if its topic {@link #isRestoring} */
    public Partition unlessRestoring(Partition partition) {
        if (isRestoring(partition.topicId())) {
            throw new NotLeaderOrFollowerException("Partition " + partition.topicPartition() + " is still being restored from a recovery point");
        }
        return partition;
    }

    private Partition find(Topic topic, int index, String name) {
        Partition partition = topic == null ? null : topic.partitions.get(index);
        if (partition == null) {
            throw missing(name, index);
        }
        if (!partition.online()) {
            throw new KafkaStorageException("Partition " + name + "-" + index + " is in an offline log directory: "
                    + partition.log().directory().failure().orElse("deleted"));
        }
        partition.ensureReconciled();
        return partition;
    }

    private ApiException missing(String name, int index) {
        TopicImage topic = metadata.get().topic(name);
        return topic != null && topic.partitions().stream().anyMatch(each -> each.index() == index)
                ? new NotLeaderOrFollowerException("Partition " + name + "-" + index + " has no leader on this broker")
                : new UnknownTopicOrPartitionException("This server does not host the topic-partition " + name + "-" + index + ".");
    }

    /** This one; -1 where it is alone. */
    public int broker() {
        return context.broker();
    }

    /** Applies to all partitions that this broker leads. */
    public CommitHold hold() {
        return hold;
    }

    public BrokerClock clock() {
        return context.clock();
    }

    /** By which a partition that is not led here is looked for. */
    public MetadataImage metadata() {
        return metadata.get();
    }

    /** All logs that are open and on a disk that works, with the epoch in which this broker leads the partition. */
    public List<HeldReplica> held() {
        return logs.logs().stream().filter(log -> log.directory().online()).map(log -> {
            Partition led = led(log.topicPartition().topic(), log.topicPartition().partition());
            return HeldReplica.of(log, metadata(), led == null ? -1 : led.leaderEpoch(), hasSpace(log.directory(), AppendOrigin.CLIENT),
                    hasSpace(log.directory(), AppendOrigin.REPLICATION));
        }).toList();
    }

    private boolean hasSpace(LogDirectory directory, AppendOrigin origin) {
        try {
            gate.check(directory, origin);
            return true;
        } catch (ApiException noSpace) {
            return false;
        }
    }

    /** The partitions that this broker follows. */
    public Collection<FollowedPartition> followed() {
        return List.copyOf(followed.values());
    }

    /** The replicas on this broker that make no progress, as of the last {@link #reviewReplication}. */
    public List<StalledReplica> stalledReplicas() {
        return stalled.all();
    }

    /** Finds and logs stalled replicas. Called about once a second, by one thread. No I/O. */
    public void reviewReplication() {
        if (stalled.skipsReview()) {
            return;
        }
        long now = context.clock().nanoTime();
        MetadataImage image = metadata.get();
        Map<TopicPartition, Obstacle> obstacles = new HashMap<>();
        followed.forEach((tp, replica) -> {
            String reason = replica.stallReason(now);
            if (reason != null) {
                obstacles.put(tp, new Obstacle(tp, replica.leader(), replica.log().logEndOffset(), reason));
            }
        });
        unopened.keySet().removeIf(tp -> leaderOfReplica(image, tp) < 0);
        unopened.forEach((tp, reason) -> obstacles.put(tp, new Obstacle(tp, leaderOfReplica(image, tp), -1, reason)));
        obstacles.keySet().removeIf(tp -> leaderOfReplica(image, tp) < 0); // an offline partition is reported as such
        stalled.review(obstacles.values(), now);
    }

    /** Whether all replicas of the log's partition are in the ISR, according to metadata that is current. */
    private boolean isFullyReplicated(PartitionLog log) {
        PartitionImage state = state(metadata.get().topic(log.topicId()), log.topicPartition().partition());
        return state != null && state.isr().containsAll(state.replicas()) && (state.replicas().size() == 1 || context.lease().isFresh());
    }

    /** -1 if the partition has no leader, or no replica on this broker. */
    private int leaderOfReplica(MetadataImage image, TopicPartition tp) {
        PartitionImage state = state(image.topic(tp.topic()), tp.partition());
        return state != null && state.replicas().contains(context.broker()) ? state.leader() : -1;
    }

    private static PartitionImage state(TopicImage topic, int index) {
        return topic == null || index >= topic.partitions().size() ? null : topic.partitions().get(index);
    }

    /** Whether this broker fetches the partition from its leader, and has all records that the leader has reported as committed. */
    boolean followsWithAllCommitted(TopicPartition partition) {
        FollowedPartition replica = followed.get(partition);
        return replica != null && replica.isFetching(context.clock().nanoTime()) && !replica.lacksCommitted();
    }

    /** The topic's name, or null when the id is not known here. */
    public String topicName(Uuid id) {
        Topic topic = byId.get(id);
        return topic == null ? null : topic.name;
    }

    /** The topic's id, or null when the name is not known here. */
    public Uuid topicId(String name) {
        Topic topic = byName.get(name);
        return topic == null ? null : topic.id;
    }

    /**
     * Partitions whose oldest open transaction should have been ended long ago: its producer was last heard of there five minutes more
     * than the longest timeout ago. Kafka's measure for transactions that hang (KIP-664).
     */
    public long partitionsWithLateTransactions(long nowMs, long maxTransactionTimeoutMs) {
        return lateTransactions(nowMs, maxTransactionTimeoutMs).size();
    }

    /** The partitions that {@link #partitionsWithLateTransactions} counts. */
    public List<TopicPartition> lateTransactions(long nowMs, long maxTransactionTimeoutMs) {
        return partitions().stream().filter(partition -> {
            long oldestMs = partition.log().oldestTransactionMs();
            return oldestMs >= 0 && nowMs - oldestMs > maxTransactionTimeoutMs + LATE_TRANSACTION_BUFFER_MS;
        }).map(Partition::topicPartition).toList();
    }

    private synchronized void retire(Topic topic) {
        if (byId.remove(topic.id, topic)) {
            byName.remove(topic.name, topic);
            retired = retired.plus(topic.counters.sums());
        }
    }

    /** What the topics counted, and the sum over all there ever were. */
    public synchronized TrafficSnapshot traffic() {
        Map<String, TopicCounters.Sums> topics = new HashMap<>();
        TopicCounters.Sums total = retired;
        for (Topic topic : byId.values()) {
            TopicCounters.Sums sums = topic.counters.sums();
            topics.merge(topic.name, sums, TopicCounters.Sums::plus);
            total = total.plus(sums);
        }
        for (FollowedPartition partition : read) {
            TopicCounters.Sums sums = partition.counters().sums();
            topics.merge(partition.topicPartition().topic(), sums, TopicCounters.Sums::plus);
            total = total.plus(sums);
        }
        return new TrafficSnapshot(topics, total);
    }

    /** The sum over all topics there ever were. */
    public synchronized TopicCounters.Sums totalTraffic() {
        TopicCounters.Sums total = retired;
        for (Topic topic : byId.values()) {
            total = total.plus(topic.counters.sums());
        }
        for (FollowedPartition partition : read) {
            total = total.plus(partition.counters().sums());
        }
        return total;
    }

    /** @param topics by name; only those led now, or read here as a follower */
    public record TrafficSnapshot(Map<String, TopicCounters.Sums> topics, TopicCounters.Sums total) {
    }

    public Collection<Partition> partitions() {
        List<Partition> all = new ArrayList<>();
        byId.values().forEach(t -> all.addAll(t.partitions.values()));
        return all;
    }
}
