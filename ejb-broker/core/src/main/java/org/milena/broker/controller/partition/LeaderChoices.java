package org.milena.broker.controller.partition;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Changes of leaders that somebody wants, in place of those that a failure asks for, which are {@link Failover}'s. Called on the serial
 * executor of the controller only.
 */
public final class LeaderChoices {

    private final AdminContext context;
    private final Failover failover;

    public LeaderChoices(AdminContext context, Failover failover) {
        this.context = context;
        this.failover = failover;
    }

    /**
     * Gives partitions back to the first of their replicas, where that is in sync.
     *
     * @return those that have another leader now
     */
    public Set<TopicPartition> prefer(Predicate<TopicPartition> asked) {
        StateChanges changes = new StateChanges(context, failover, ChangeReason.PREFERRED);
        Set<TopicPartition> changed = new HashSet<>();
        for (TopicImage topic : context.image().topicsById().values()) {
            for (PartitionImage partition : topic.partitions()) {
                int first = partition.replicas().get(0);
                TopicPartition tp = new TopicPartition(topic.name(), partition.index());
                if (partition.leader() != first && asked.test(tp) && partition.isr().contains(first)
                        && failover.canTakeRecords(first, topic.id(), partition.index())) {
                    changes.change(topic, partition, first, partition.leaderEpoch() + 1, partition.replicas(), partition.isr(), trusted(partition));
                    changed.add(tp);
                }
            }
        }
        changes.store();
        return changed;
    }

    /** Those that have all committed records. */
    private static List<Integer> trusted(PartitionImage partition) {
        List<Integer> trusted = new ArrayList<>(partition.isr());
        trusted.addAll(partition.eligible());
        return trusted;
    }
}
