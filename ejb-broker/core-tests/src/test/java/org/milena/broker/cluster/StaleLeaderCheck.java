package org.milena.broker.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.Partition;

/**
 * Checks that a replaced leader stops accepting records within a bounded time, unless a follower with equally stale metadata still fetches from it.
 * A leader that was paused may accept records briefly, because fetch requests that queued up during the pause renew its lease. Those records are
 * not committed.
 */
final class StaleLeaderCheck {

    /** The time in which a replaced leader without followers must stop. A follower's last fetch may wait at the leader for 500 ms. */
    private static final long MAX_STALE_NANOS = TimeUnit.MILLISECONDS.toNanos(Membership.MIN_SESSION_TIMEOUT_MS + 900);

    private record Election(int leader, int epoch, long sinceNanos) {
    }

    private final SimCluster cluster;
    /** The latest election that any broker knows, by partition. */
    private final Map<Integer, Election> elections = new HashMap<>();
    /** The leaders that have no follower in their leader epoch, and since when. */
    private final Map<Partition, Long> abandoned = new HashMap<>();

    StaleLeaderCheck(SimCluster cluster) {
        this.cluster = cluster;
    }

    void observe() {
        long now = cluster.world.nanoTime();
        for (SimNode node : cluster.nodes) {
            TopicImage topic = node.running() ? node.image().topic(ReplicationSimulation.TOPIC) : null;
            for (PartitionImage state : topic == null ? List.<PartitionImage>of() : topic.partitions()) {
                elections.merge(state.index(), new Election(state.leader(), state.leaderEpoch(), now),
                        (known, seen) -> seen.epoch > known.epoch ? seen : known);
                Partition leader = node.replicas.led(topic.name(), state.index());
                if (leader == null || isFollowed(node, leader)) {
                    abandoned.remove(leader);
                } else {
                    abandoned.putIfAbsent(leader, now);
                }
            }
        }
    }

    private boolean isFollowed(SimNode node, Partition leader) {
        return cluster.nodes.stream().filter(SimNode::running).flatMap(each -> each.replicas.followed().stream())
                .anyMatch(each -> each.topicPartition().equals(leader.topicPartition()) && each.leader() == node.id
                        && each.leaderEpoch() == leader.leaderEpoch());
    }

    void onAppend(SimNode node, Partition leader) {
        Election last = elections.get(leader.topicPartition().partition());
        Long abandonedNanos = abandoned.get(leader);
        if (last != null && last.epoch > leader.leaderEpoch() && last.leader >= 0 && last.leader != node.id && abandonedNanos != null) {
            long sinceNanos = LongStream.of(last.sinceNanos, node.resumedNanos, abandonedNanos, cluster.lastDelayedDeliveryNanos()).max()
                    .orElseThrow();
            Invariant.ONE_LEADER.check(cluster.world.nanoTime() - sinceNanos <= MAX_STALE_NANOS,
                    () -> "broker " + node.id + " still accepts records in epoch " + leader.leaderEpoch() + " after " + last);
        }
    }
}
