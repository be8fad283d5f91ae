package org.milena.broker.share;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.milena.broker.group.share.state.ShareKey;
import org.milena.broker.replication.Partition;

/**
 * The share-partitions that this broker has loaded. One is loaded by its first fetch, by a listing or by the {@link ExpirySweep}. It removes
 * itself when its leader epoch or state epoch ends, or when no record waits in it and it has been unused for some minutes. Thread-safe; no method
 * blocks.
 */
public final class SharePartitions implements AutoCloseable {

    private final ShareEnvironment environment;
    private final WaitingBudget budget;
    private final Map<ShareKey, SharePartition> loaded = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public SharePartitions(ShareEnvironment environment) {
        this.environment = environment;
        this.budget = new WaitingBudget(environment);
    }

    /** Returns the share-partition of this leader epoch, and begins to load it if necessary. */
    public SharePartition open(String groupId, Partition partition) {
        ShareKey key = key(groupId, partition);
        SharePartition created = new SharePartition(environment, budget, key, partition, ended -> loaded.remove(key, ended));
        SharePartition[] replaced = new SharePartition[1];
        SharePartition current = loaded.compute(key, (same, existing) -> {
            if (existing != null && !existing.isClosed() && (existing.partition() == partition || !partition.online())) {
                return existing;
            }
            replaced[0] = existing;
            return created;
        });
        if (replaced[0] != null) {
            replaced[0].close(new NotLeaderOrFollowerException("The leader epoch of " + partition.topicPartition() + " has ended"));
        }
        if (closed) {
            current.close(stopped());
        } else if (current == created) {
            created.start();
        }
        return current;
    }

    /**
     * Returns the share-partition in which a member may hold locks.
     *
     * @throws org.apache.kafka.common.errors.InvalidRecordStateException if it is not loaded, so that there are no locks
     */
    public SharePartition withLocks(String groupId, Partition partition) {
        SharePartition found = find(groupId, partition);
        if (found == null) {
            throw closed ? stopped() : ShareErrors.noLocks();
        }
        return found;
    }

    /** Null if it is not loaded for this leader epoch. */
    SharePartition find(String groupId, Partition partition) {
        SharePartition found = loaded.get(key(groupId, partition));
        return found == null || found.partition() != partition ? null : found;
    }

    ShareEnvironment environment() {
        return environment;
    }

    private static ShareKey key(String groupId, Partition partition) {
        return new ShareKey(groupId, partition.topicId(), partition.topicPartition().partition());
    }

    /** Called once a second, so that the statistics do not depend on a fetch. */
    public synchronized void readWaitingRecords() {
        loaded.values().forEach(partition -> partition.reader.readWaitingRecords());
    }

    public GroupConfigCache configOf(String groupId) {
        return new GroupConfigCache(environment, groupId);
    }

    public List<SharePartitionStatistics> statistics() {
        return loaded.values().stream().flatMap(partition -> partition.statistics().stream()).toList();
    }

    private static ApiException stopped() {
        return new NotLeaderOrFollowerException("The broker is shutting down");
    }

    @Override
    public void close() {
        closed = true;
        loaded.values().forEach(partition -> partition.close(stopped()));
    }
}
