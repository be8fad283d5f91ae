package org.milena.broker.controller.partition;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotControllerException;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.Reassignment;
import org.milena.broker.metadata.Reconciliation;

/**
 * Collects new states of partitions, writes them to the metadata store in one transaction, and publishes them in one image. It also maintains the
 * eligible replicas (KIP-966), and completes a reassignment as soon as a change allows that. Used only on the
 * {@linkplain AdminContext#serial serial executor}.
 */
final class PartitionBatch {

    private static final System.Logger LOG = System.getLogger(PartitionBatch.class.getName());

    private final AdminContext context;
    private final Failover failover;
    /** The changed topics. Their lists of partitions are mutable, so that a topic is copied once and not for each of its partitions. */
    private final Map<Uuid, TopicImage> topics = new HashMap<>();
    /** Caches {@code min.insync.replicas}: parsing a topic's configs for each of its partitions would dominate a failover. */
    private final Map<Uuid, Integer> minIsrByTopic = new HashMap<>();
    private final List<PartitionUpdate> updates = new ArrayList<>();
    private final Level logLevel;
    private final ChangeReason reason;
    private final List<StateChangeLog.Change> logEntries = new ArrayList<>();
    /** The final replicas of each partition whose reassignment this batch completes. */
    private final Map<TopicPartition, List<Integer>> completedReassignments = new LinkedHashMap<>();

    /** @param failover determines which brokers can lead */
    PartitionBatch(AdminContext context, Failover failover, ChangeReason reason) {
        this(context, failover, Level.INFO, reason);
    }

    /** @param logLevel the level at which the changes are logged once they are stored */
    PartitionBatch(AdminContext context, Failover failover, Level logLevel, ChangeReason reason) {
        this.logLevel = logLevel;
        this.reason = reason;
        this.context = context;
        this.failover = failover;
    }

    /** Returns the topic including the changes of this batch, or null if it does not exist. */
    TopicImage topic(Uuid id) {
        return topics.getOrDefault(id, context.image().topic(id));
    }

    /**
     * Adds a new state of a partition to the batch, unless it equals the current state. If the new ISR completes a reassignment, the old replicas
     * are removed in the same change, and the first remaining replica that is in the ISR and can lead becomes the leader.
     *
     * @param completeReplicas the replicas that have all committed records. Those outside the ISR stay eligible while the ISR is smaller than
     *                         {@code min.insync.replicas}, because no new record can be committed then
     * @return the new state of the partition
     */
    PartitionImage change(TopicImage topic, PartitionImage current, int leader, int epoch, List<Integer> replicas, List<Integer> isr,
            List<Integer> completeReplicas) {
        return change(topic, current, leader, epoch, replicas, current.reassignment(), isr, completeReplicas);
    }

    /** Like the other overload, but also replaces the partition's reassignment. */
    PartitionImage change(TopicImage topic, PartitionImage current, int leader, int epoch, List<Integer> replicas, Reassignment reassignment,
            List<Integer> isr, List<Integer> completeReplicas) {
        return change(topic, current, leader, epoch, replicas, reassignment, isr, completeReplicas, current.reconciliation());
    }

    /** Elects a replica that may lack committed records. If the topic is tiered, it has to look for them in the bucket before it serves. */
    PartitionImage electIncomplete(TopicImage topic, PartitionImage current, int leader, int epoch, List<Integer> isr, List<Integer> electable) {
        return change(topic, current, leader, epoch, current.replicas(), current.reassignment(), isr, electable,
                current.reconciliation().dueIn(topic.configs()));
    }

    private PartitionImage change(TopicImage topic, PartitionImage current, int leader, int epoch, List<Integer> replicas, Reassignment reassignment,
            List<Integer> isr, List<Integer> completeReplicas, Reconciliation reconciliation) {
        int minIsr = minIsr(topic);
        boolean canComplete = leader >= 0 && reassignment.isUnderway() && reassignment.canComplete(replicas, isr, minIsr);
        List<Integer> remaining = canComplete ? reassignment.targetReplicas(replicas) : replicas;
        int nextLeader = canComplete ? chooseLeader(topic, current, leader, remaining, isr) : -1;
        if (nextLeader < 0) {
            return add(topic, current, new PartitionImage(current.index(), leader, epoch, List.copyOf(replicas), List.copyOf(isr),
                    eligible(replicas, isr, completeReplicas, minIsr), current.version(), reassignment, reconciliation));
        }
        completedReassignments.put(new TopicPartition(topic.name(), current.index()), remaining);
        List<Integer> remainingIsr = isr.stream().filter(remaining::contains).toList();
        return add(topic, current, new PartitionImage(current.index(), nextLeader, Math.max(epoch, current.leaderEpoch() + 1), remaining,
                remainingIsr, eligible(remaining, remainingIsr, completeReplicas, minIsr), current.version(), Reassignment.NONE, reconciliation));
    }

    int minIsr(TopicImage topic) {
        return minIsrByTopic.computeIfAbsent(topic.id(),
                id -> LogConfigs.of(context.config().get(), topic.configs(), topic.configsHeld()).minInsyncReplicas());
    }

    private static List<Integer> eligible(List<Integer> replicas, List<Integer> isr, List<Integer> completeReplicas, int minIsr) {
        return isr.size() >= Math.min(minIsr, replicas.size()) ? List.of()
                : completeReplicas.stream().filter(member -> replicas.contains(member) && !isr.contains(member)).toList();
    }

    /**
     * Returns the first of {@code replicas} that is in the ISR and can lead, or -1. For a tiered topic, brokers without tiered storage come last.
     *
     * @param leader the current or newly elected leader, which is known to be able to lead; or -1
     */
    int chooseLeader(TopicImage topic, PartitionImage partition, int leader, List<Integer> replicas, List<Integer> isr) {
        return replicas.stream().filter(replica -> isr.contains(replica)
                && (replica == leader || failover.canLead(replica, topic.id(), partition.index())))
                .min(Comparator.comparing(replica -> failover.lacksTieredStorage(replica, topic))).orElse(-1);
    }

    private PartitionImage add(TopicImage topic, PartitionImage current, PartitionImage target) {
        return target.equals(current) ? current : store(topic, current, target);
    }

    /** Writes a state even if the image has it already. */
    PartitionImage store(TopicImage topic, PartitionImage current, PartitionImage target) {
        PartitionRow row = new PartitionRow(current.index(), target.leader(), target.leaderEpoch(), target.replicas(), target.isr(),
                target.eligible(), current.version() + 1, target.reassignment(), target.reconciliation());
        updates.add(new PartitionUpdate(topic.id(), row, current.version()));
        PartitionImage next = MetadataImages.partition(row);
        logEntries.add(new StateChangeLog.Change(new TopicPartition(topic.name(), current.index()), current, next, logLevel,
                reason.of(topic.id(), current, next)));
        topics.computeIfAbsent(topic.id(), this::mutableCopy).partitions().set(current.index(), next);
        return next;
    }

    private TopicImage mutableCopy(Uuid id) {
        TopicImage topic = context.image().topic(id);
        return new TopicImage(id, topic.name(), topic.internal(), new ArrayList<>(topic.partitions()), topic.configs(), topic.configsHeld());
    }

    /**
     * Writes all changes in one transaction, and then publishes the image.
     *
     * @throws NotControllerException if another controller has changed one of the partitions; nothing is written then
     */
    void commit() {
        if (updates.isEmpty()) {
            return;
        }
        if (!context.store().updatePartitions(updates)) {
            throw new NotControllerException("The partition states in the metadata database differ from those of this controller");
        }
        logEntries.forEach(failover.changeLog()::add);
        completedReassignments.forEach((partition, replicas) ->
                LOG.log(Level.INFO, "The reassignment of partition {0} is complete. Its replicas are {1}", partition, replicas));
        context.cache().publish(MetadataImages.with(context.image(),
                topics.values().stream().map(topic -> MetadataImages.withPartitions(topic, topic.partitions())).toList()));
    }
}
