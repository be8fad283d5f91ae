package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica;

/** Looks into all replicas of a simulated cluster, and tells the history of each partition what it finds. */
final class ClusterHistory {

    final TransactionHistory transactions = new TransactionHistory();
    final OwnershipHistory owners = new OwnershipHistory();

    private final SimCluster cluster;
    private final Map<TopicPartition, PartitionHistory> partitions = new LinkedHashMap<>();
    /** How far each log has been compared. A broker that starts again has new ones, which are read from their beginning. */
    private final Map<PartitionLog, Long> compared = new IdentityHashMap<>();
    private final List<Runnable> told = new ArrayList<>();

    ClusterHistory(SimCluster cluster, List<TopicPartition> all) {
        this.cluster = cluster;
        all.forEach(partition -> partitions.put(partition, new PartitionHistory(partition, transactions)));
    }

    PartitionHistory of(TopicPartition partition) {
        return partitions.get(partition);
    }

    /** Whether the replica's partition keeps all its records, so that its history is followed here. */
    boolean covers(ReadableReplica replica) {
        return partitions.containsKey(replica.topicPartition());
    }

    /** Keeps the check of what a client was told until the replicas have been looked into. It must not fail inside a broker's callback. */
    void checkLater(Runnable check) {
        told.add(check);
    }

    /** Notes what a broker has committed at the moment of an answer: by the end of the step it may have lost its leadership, and nobody knows. */
    void answers(SimNode node) {
        try {
            node.replicas.partitions().stream().filter(this::covers).forEach(this::compare);
        } catch (AssertionError broken) {
            checkLater(() -> {
                throw broken;
            });
        }
    }

    /** Checks all invariants. */
    void check() {
        for (SimNode node : cluster.nodes) {
            if (node.running()) {
                node.replicas.followed().stream().filter(this::covers)
                        .forEach(follower -> compare(follower.log(), follower.leaderEpoch(), follower.highWatermark()));
                node.replicas.partitions().stream().filter(this::covers).forEach(leader -> check(node, leader));
            }
        }
        told.forEach(Runnable::run);
        told.clear();
    }

    private void check(SimNode node, Partition leader) {
        PartitionHistory history = of(leader.topicPartition());
        compare(leader);
        history.leads(node.topics.incarnation(), leader.leaderEpoch(), leader.log().logEndOffset());
        if (leader.knowsCommitted()) {
            history.tells(leader.leaderEpoch(), leader.highWatermark(), leader.lastStableOffset());
        }
    }

    private void compare(Partition leader) {
        compare(leader.log(), leader.leaderEpoch(), leader.highWatermark());
    }

    private void compare(PartitionLog log, int epoch, long highWatermark) {
        PartitionHistory history = of(log.topicPartition());
        history.reached(epoch);
        long from = compared.getOrDefault(log, 0L);
        history.ends(from, log.logEndOffset());
        if (highWatermark > from) {
            LogEntry.read(log, from, highWatermark).forEach(history::committed);
            compared.put(log, highWatermark);
        }
    }

    /** Reads all replicas again from their beginning. */
    void checkAll() {
        compared.clear();
        check();
    }
}
