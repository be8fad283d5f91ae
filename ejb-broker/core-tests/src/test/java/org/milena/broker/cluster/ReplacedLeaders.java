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
 * Checks that a leader whom another has replaced a while ago takes nothing more, unless a follower that is as cut off as itself confirms it. One that
 * hung may do so for a moment, by requests that have waited for it: what it takes then is not committed.
 */
final class ReplacedLeaders {

    /** By then a leader that was replaced has found out, if its followers have left it: the last request of one may wait there for half a second. */
    private static final long REPLACED_NANOS = TimeUnit.MILLISECONDS.toNanos(Membership.SESSION_MS + 900);

    private record Election(int leader, int epoch, long sinceNanos) {
    }

    private final SimCluster cluster;
    /** By partition: the latest that any broker knows. */
    private final Map<Integer, Election> elections = new HashMap<>();
    /** Leaders whom nobody follows in their epoch, and since when. */
    private final Map<Partition, Long> abandoned = new HashMap<>();

    ReplacedLeaders(SimCluster cluster) {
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

    void tookRecords(SimNode node, Partition leader) {
        Election last = elections.get(leader.topicPartition().partition());
        Long abandonedNanos = abandoned.get(leader);
        if (last != null && last.epoch > leader.leaderEpoch() && last.leader >= 0 && last.leader != node.id && abandonedNanos != null) {
            long sinceNanos = LongStream.of(last.sinceNanos, node.wokeNanos, abandonedNanos, cluster.lastLateNanos()).max().orElseThrow();
            Invariant.ONE_LEADER.check(cluster.world.nanoTime() - sinceNanos <= REPLACED_NANOS,
                    () -> "broker " + node.id + " still takes records in epoch " + leader.leaderEpoch() + " after " + last);
        }
    }
}
