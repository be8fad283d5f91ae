package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.replication.FollowedPartition;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica;

/** Inspects all replicas of a simulated cluster and passes their state to each {@link PartitionHistory}, which checks the invariants. */
final class ClusterHistory {

    final TransactionHistory transactions = new TransactionHistory();
    final OwnershipHistory owners = new OwnershipHistory();

    private final SimCluster cluster;
    private final Map<TopicPartition, PartitionHistory> partitions = new LinkedHashMap<>();
    /** The offset up to which each log has been compared. A restarted broker has new log objects, which are read from the beginning. */
    private final Map<PartitionLog, Long> compared = new IdentityHashMap<>();
    /** The end offset of each log when it was first seen, and so at least that with which its broker has started. */
    private final Map<PartitionLog, Long> recoveredEnds = new IdentityHashMap<>();
    private final Map<PartitionLog, Integer> epochsOfStepsBack = new IdentityHashMap<>();
    private final List<Runnable> deferredChecks = new ArrayList<>();

    ClusterHistory(SimCluster cluster, List<TopicPartition> topicPartitions) {
        this.cluster = cluster;
        topicPartitions.forEach(partition -> partitions.put(partition, new PartitionHistory(partition, transactions)));
    }

    PartitionHistory of(TopicPartition partition) {
        return partitions.get(partition);
    }

    /** Whether this history tracks the replica's partition. Compacted partitions are not tracked. */
    boolean covers(ReadableReplica replica) {
        return partitions.containsKey(replica.topicPartition());
    }

    /** Defers the check of a client's response until the replicas have been inspected. A check must not throw inside a broker's callback. */
    void checkLater(Runnable check) {
        deferredChecks.add(check);
    }

    /**
     * Records what a broker has committed at the moment when it responds. By the end of the step it may have lost its leadership, and no replica
     * would show that high watermark any more.
     */
    void onResponse(SimNode node) {
        try {
            node.replicas.partitions().stream().filter(this::covers).forEach(this::compare);
        } catch (AssertionError violation) {
            checkLater(() -> {
                throw violation;
            });
        }
    }

    /** Checks all invariants. */
    void check() {
        for (SimNode node : cluster.nodes) {
            if (node.running()) {
                node.replicas.followed().stream().filter(this::covers).forEach(this::check);
                node.replicas.partitions().stream().filter(this::covers).forEach(leader -> check(node, leader));
            }
        }
        deferredChecks.forEach(Runnable::run);
        deferredChecks.clear();
    }

    /** A tiered replica that cannot be elected fetches its last batch again, once in an epoch, if that is in a transaction. */
    private void check(FollowedPartition follower) {
        PartitionLog log = follower.log();
        if (log.logEndOffset() < compared.getOrDefault(log, 0L) && !follower.isElectable() && log.config().remote().isEnabled()
                && !Objects.equals(epochsOfStepsBack.put(log, follower.leaderEpoch()), follower.leaderEpoch())) {
            compared.put(log, log.logEndOffset());
        }
        compare(log, follower.leaderEpoch(), follower.highWatermark());
    }

    private void check(SimNode node, Partition leader) {
        PartitionHistory history = of(leader.topicPartition());
        compare(leader);
        history.onLeader(node.topics.incarnation(), leader.leaderEpoch(), leader.log().logEndOffset());
        if (leader.knowsCommitted()) {
            history.onLeaderOffsets(leader.leaderEpoch(), leader.highWatermark(), leader.lastStableOffset());
        }
    }

    private void compare(Partition leader) {
        PartitionLog log = leader.log();
        compare(log, leader.leaderEpoch(), leader.highWatermark());
        long from = Math.max(of(log.topicPartition()).committed().size(), log.localStartOffset());
        LogEntry.read(log, from, Math.min(recoveredEnds.get(log), log.logEndOffset())).stream().filter(LogEntry::isMarker)
                .forEach(marker -> transactions.onRecoveredMarker(log.topicPartition(), marker));
    }

    private void compare(PartitionLog log, int epoch, long highWatermark) {
        PartitionHistory history = of(log.topicPartition());
        history.onLeaderEpoch(epoch);
        recoveredEnds.putIfAbsent(log, log.logEndOffset());
        long from = compared.getOrDefault(log, 0L);
        history.onLogEndOffset(from, log.logEndOffset());
        if (highWatermark > from) {
            LogEntry.read(log, Math.max(from, log.localStartOffset()), highWatermark).forEach(history::onCommitted);
            compared.put(log, highWatermark);
        }
    }

    /** Checks all invariants, and reads every replica again from its beginning. */
    void checkAll() {
        compared.clear();
        check();
    }
}
