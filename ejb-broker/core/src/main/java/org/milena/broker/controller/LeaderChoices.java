package org.milena.broker.controller;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Changes of leaders that somebody wants, in place of those that a failure asks for, which are {@link Failover}'s. Called on the serial
 * executor of the controller only.
 */
final class LeaderChoices {

    private static final System.Logger LOG = System.getLogger(LeaderChoices.class.getName());

    /** A partition's next state, or the same. */
    private interface Choice {
        PartitionImage of(StateChanges changes, TopicImage topic, PartitionImage partition);
    }

    private final AdminContext context;
    private final Failover failover;

    LeaderChoices(AdminContext context, Failover failover) {
        this.context = context;
        this.failover = failover;
    }

    /**
     * Gives partitions back to the first of their replicas, where that is in sync.
     *
     * @return those that have another leader now
     */
    Set<TopicPartition> prefer(Predicate<TopicPartition> asked) {
        return choose(asked, (changes, topic, partition) -> {
            int first = partition.replicas().get(0);
            return partition.leader() == first || !partition.isr().contains(first) || !failover.canTakeRecords(first, topic.id(), partition.index())
                    ? partition
                    : changes.change(topic, partition, first, partition.leaderEpoch() + 1, partition.replicas(), partition.isr(),
                            trusted(partition));
        });
    }

    /**
     * Has partitions without a leader led by a living replica that was not in sync: records that were committed may be lost.
     *
     * @return those that have a leader now
     */
    Set<TopicPartition> leadByAnybody(Predicate<TopicPartition> asked) {
        return choose(asked, (changes, topic, partition) -> {
            int leader = partition.leader() >= 0 ? -1
                    : partition.replicas().stream().filter(replica -> failover.canLead(replica, topic.id(), partition.index())).findFirst()
                            .orElse(-1);
            if (leader < 0) {
                return partition;
            }
            LOG.log(Level.WARNING,
                    "Partition {0}-{1} is led by broker {2}, which was not in sync, as an operator wants it: committed records may be lost",
                    topic.name(), partition.index(), leader);
            return changes.change(topic, partition, leader, partition.leaderEpoch() + 1, partition.replicas(), List.of(leader), List.of(leader));
        });
    }

    /** Those that have all committed records. */
    private static List<Integer> trusted(PartitionImage partition) {
        List<Integer> trusted = new ArrayList<>(partition.isr());
        trusted.addAll(partition.eligible());
        return trusted;
    }

    private Set<TopicPartition> choose(Predicate<TopicPartition> asked, Choice choice) {
        StateChanges changes = new StateChanges(context, failover);
        Set<TopicPartition> changed = new HashSet<>();
        for (TopicImage topic : context.image().topicsById().values()) {
            for (PartitionImage partition : topic.partitions()) {
                TopicPartition tp = new TopicPartition(topic.name(), partition.index());
                if (asked.test(tp) && choice.of(changes, topic, partition) != partition) {
                    changed.add(tp);
                }
            }
        }
        changes.store();
        return changed;
    }
}
