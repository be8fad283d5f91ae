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
 * Elects preferred leaders, on an operator's request or for {@code auto.leader.rebalance.enable}. Elections after a failure are held by
 * {@link Failover}. Called only on the controller's {@linkplain AdminContext#serial serial executor}.
 */
public final class PreferredElections {

    private final AdminContext context;
    private final Failover failover;

    public PreferredElections(AdminContext context, Failover failover) {
        this.context = context;
        this.failover = failover;
    }

    /**
     * Elects the first replica of each requested partition, if that replica is in the ISR, is live and can serve it. A partition is skipped if its
     * ISR may be outdated after a restore from a backup; see {@link Failover#isOlderThanLogs}.
     *
     * @return the partitions whose leader has changed
     */
    public Set<TopicPartition> elect(Predicate<TopicPartition> requested) {
        PartitionBatch changes = new PartitionBatch(context, failover, ChangeReason.PREFERRED);
        Set<TopicPartition> changed = new HashSet<>();
        for (TopicImage topic : context.image().topicsById().values()) {
            for (PartitionImage partition : topic.partitions()) {
                int preferred = partition.replicas().get(0);
                TopicPartition tp = new TopicPartition(topic.name(), partition.index());
                if (partition.leader() != preferred && requested.test(tp) && partition.isr().contains(preferred)
                        && failover.canAcceptWrites(preferred, topic.id(), partition.index()) && !failover.isOlderThanLogs(topic.id(), partition)
                        && !failover.lacksTieredStorage(preferred, topic)) {
                    changes.change(topic, partition, preferred, partition.leaderEpoch() + 1, partition.replicas(), partition.isr(),
                            isrAndEligible(partition));
                    changed.add(tp);
                }
            }
        }
        changes.commit();
        return changed;
    }

    /** The replicas that have all committed records. */
    private static List<Integer> isrAndEligible(PartitionImage partition) {
        List<Integer> members = new ArrayList<>(partition.isr());
        members.addAll(partition.eligible());
        return members;
    }
}
