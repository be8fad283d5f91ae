package org.milena.broker.handler.fetch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.Partition;
import org.milena.broker.time.BrokerClock;

/**
 * An incremental fetch session (KIP-227): the partitions a client fetches and what it was told of them, so that requests and
 * responses carry only what changed. It belongs to the principal that created it. Guarded by its own lock.
 */
final class FetchSession {

    /** Below this size, looking at all partitions costs a consumer's fetch less than tracking the idle ones. */
    static final int LARGE = 32;

    private final int id;
    private final Owner owner;
    private final boolean usesTopicIds;
    /** All but the idle ones. */
    private final Map<FetchPartition.Key, FetchPartition> partitions;
    private final IdlePartitions idle;
    private final BrokerClock clock;
    private boolean closed;
    private int nextEpoch = 1;
    private final long createdMs;
    private long lastUsedMs;

    /** @param broker the id of a follower, whose principal may be that of a client too; otherwise -1 */
    record Owner(KafkaPrincipal principal, int broker) {
    }

    FetchSession(int id, Owner owner, boolean usesTopicIds, Map<FetchPartition.Key, FetchPartition> partitions, BrokerClock clock) {
        this.id = id;
        this.owner = owner;
        this.usesTopicIds = usesTopicIds;
        this.partitions = partitions;
        this.idle = new IdlePartitions(partition -> partitions.put(partition.key(), partition));
        this.clock = clock;
        this.createdMs = clock.monotonicMillis();
        this.lastUsedMs = createdMs;
    }

    boolean belongsTo(KafkaPrincipal principal, int broker) {
        return owner.broker() == broker && owner.principal().equals(principal);
    }

    long createdMs() {
        return createdMs;
    }

    int id() {
        return id;
    }

    boolean usesTopicIds() {
        return usesTopicIds;
    }

    synchronized int size() {
        return partitions.size() + idle.size();
    }

    synchronized long lastUsedMs() {
        return lastUsedMs;
    }

    /** Takes the request's epoch; false when it isn't the one expected. Epochs wrap to 1 (0 and -1 are special). */
    synchronized boolean advance(int epoch, long nowMs) {
        if (epoch != nextEpoch) {
            return false;
        }
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        lastUsedMs = nowMs;
        return true;
    }

    /** Applies an incremental request and returns the active partitions in the order of service; at least one, if the session has any. */
    synchronized List<FetchPartition> update(FetchRequestData request) {
        for (FetchRequestData.FetchTopic topic : request.topics()) {
            for (FetchRequestData.FetchPartition p : topic.partitions()) {
                FetchPartition.Key key = new FetchPartition.Key(topic.topicId(), topic.topic(), p.partition());
                idle.activate(key);
                partitions.computeIfAbsent(key, FetchPartition::new).update(p);
            }
        }
        for (FetchRequestData.ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int index : topic.partitions()) {
                FetchPartition.Key key = new FetchPartition.Key(topic.topicId(), topic.topic(), index);
                idle.activate(key);
                partitions.remove(key);
            }
        }
        idle.fetched(clock.nanoTime());
        if (partitions.isEmpty() && idle.size() > 0) {
            idle.activateOldest();
        }
        return new ArrayList<>(partitions.values());
    }

    /**
     * Lets further fetches skip a partition for which the client has had no news twice in a row. One partition always stays active.
     *
     * @param follower null for a consumer
     */
    synchronized void maybeIdle(FetchPartition wanted, Partition partition, Follower follower, PartitionResult last) {
        if (!closed && wanted.isQuiet() && partitions.size() > 1 && (follower != null || size() >= LARGE)
                && partitions.get(wanted.key()) == wanted && idle.add(wanted, partition, follower, last)) {
            partitions.remove(wanted.key());
        }
    }

    /** See {@link IdlePartitions#notifyOnChange}. */
    void notifyOnChange(FetchWait wait) {
        idle.notifyOnChange(wait);
    }

    void stopNotifying(FetchWait wait) {
        idle.stopNotifying(wait);
    }

    boolean hasIdleChanged() {
        return idle.anyChanged();
    }

    /** Returns the active partitions, including the idle ones that have changed. */
    synchronized List<FetchPartition> activateChanged() {
        idle.activateChanged();
        return new ArrayList<>(partitions.values());
    }

    /** The id of the follower that owns the session, or -1. */
    int broker() {
        return owner.broker();
    }

    /** Unregisters from the idle partitions. */
    synchronized void close() {
        closed = true;
        while (idle.size() > 0) {
            idle.activateOldest();
        }
    }

    /**
     * Remembers what is about to be sent; true when the response must carry the partition. One that had its turn goes to the end of the queue.
     *
     * @param favoured room was kept for it that others went without: that was its turn, even if the read failed or gave nothing
     */
    synchronized boolean remember(FetchPartition partition, PartitionResult result, boolean favoured) {
        boolean tell = partition.remember(result);
        if ((favoured || result.bytes() > 0) && partitions.remove(partition.key(), partition)) {
            partitions.put(partition.key(), partition);
        }
        return tell;
    }

    /** The partitions of a full request. */
    static Map<FetchPartition.Key, FetchPartition> partitionsOf(FetchRequestData request) {
        Map<FetchPartition.Key, FetchPartition> all = new LinkedHashMap<>();
        for (FetchRequestData.FetchTopic topic : request.topics()) {
            for (FetchRequestData.FetchPartition p : topic.partitions()) {
                all.computeIfAbsent(new FetchPartition.Key(topic.topicId(), topic.topic(), p.partition()), FetchPartition::new).update(p);
            }
        }
        return all;
    }
}
