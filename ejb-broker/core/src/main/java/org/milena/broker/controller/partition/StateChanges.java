package org.milena.broker.controller.partition;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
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

/** New states of partitions, stored in one transaction and shown in one image. Used on the serial executor. */
final class StateChanges {

    private static final System.Logger LOG = System.getLogger(StateChanges.class.getName());

    private final AdminContext context;
    private final Failover failover;
    /** The changed topics. Their lists of partitions are mutable, so that a topic is copied once and not for each of its partitions. */
    private final Map<Uuid, TopicImage> topics = new HashMap<>();
    /** Parsing a topic's configs for each of its partitions would dominate a failover. */
    private final Map<Uuid, Integer> minInSync = new HashMap<>();
    private final List<PartitionUpdate> updates = new ArrayList<>();
    private final Level level;
    private final ChangeReason reason;
    private final List<StateChangeLog.Change> logged = new ArrayList<>();

    /** @param failover knows who can lead */
    StateChanges(AdminContext context, Failover failover, ChangeReason reason) {
        this(context, failover, Level.INFO, reason);
    }

    /** @param level at which the changes are logged once they are stored */
    StateChanges(AdminContext context, Failover failover, Level level, ChangeReason reason) {
        this.level = level;
        this.reason = reason;
        this.context = context;
        this.failover = failover;
    }

    /** With what has been decided here; null where there is no such topic. */
    TopicImage topic(Uuid id) {
        return topics.getOrDefault(id, context.image().topic(id));
    }

    /**
     * Decides on a partition. Nothing happens if that is what it is already. Where it lets a reassignment end, the replicas that were to leave do so.
     *
     * @param trusted have all that is committed: those that are not in sync any more stay eligible while too few are for anything new to be committed
     * @return its state
     */
    PartitionImage change(TopicImage topic, PartitionImage now, int leader, int epoch, List<Integer> replicas, List<Integer> isr,
            List<Integer> trusted) {
        return change(topic, now, leader, epoch, replicas, now.reassignment(), isr, trusted);
    }

    /** The same with another reassignment. */
    PartitionImage change(TopicImage topic, PartitionImage now, int leader, int epoch, List<Integer> replicas, Reassignment reassignment,
            List<Integer> isr, List<Integer> trusted) {
        int minInSync = minInSync(topic);
        boolean canEnd = leader >= 0 && reassignment.isUnderway() && reassignment.canEnd(replicas, isr, minInSync);
        List<Integer> left = canEnd ? reassignment.after(replicas) : replicas;
        int next = canEnd ? leader(topic, now, leader, left, isr) : -1;
        if (next < 0) {
            return put(topic, now, new PartitionImage(now.index(), leader, epoch, List.copyOf(replicas), List.copyOf(isr),
                    eligible(replicas, isr, trusted, minInSync), now.version(), reassignment));
        }
        LOG.log(Level.INFO, "The reassignment of partition {0}-{1} is complete. Its replicas are {2}",
                topic.name(), String.valueOf(now.index()), left);
        List<Integer> inSync = isr.stream().filter(left::contains).toList();
        return put(topic, now, new PartitionImage(now.index(), next, Math.max(epoch, now.leaderEpoch() + 1), left, inSync,
                eligible(left, inSync, trusted, minInSync), now.version(), Reassignment.NONE));
    }

    int minInSync(TopicImage topic) {
        return minInSync.computeIfAbsent(topic.id(),
                id -> LogConfigs.of(context.config().get(), topic.configs(), topic.configsHeld()).minInsyncReplicas());
    }

    private static List<Integer> eligible(List<Integer> replicas, List<Integer> isr, List<Integer> trusted, int minInSync) {
        return isr.size() >= Math.min(minInSync, replicas.size()) ? List.of()
                : trusted.stream().filter(member -> replicas.contains(member) && !isr.contains(member)).toList();
    }

    /**
     * The first of {@code replicas} that is in sync and can lead; or -1.
     *
     * @param leader does so now, or is just elected
     */
    int leader(TopicImage topic, PartitionImage partition, int leader, List<Integer> replicas, List<Integer> isr) {
        return replicas.stream().filter(replica -> isr.contains(replica)
                && (replica == leader || failover.canLead(replica, topic.id(), partition.index()))).findFirst().orElse(-1);
    }

    private PartitionImage put(TopicImage topic, PartitionImage now, PartitionImage decided) {
        if (decided.equals(now)) {
            return now;
        }
        PartitionRow row = new PartitionRow(now.index(), decided.leader(), decided.leaderEpoch(), decided.replicas(), decided.isr(),
                decided.eligible(), now.version() + 1, decided.reassignment());
        updates.add(new PartitionUpdate(topic.id(), row, now.version()));
        PartitionImage next = MetadataImages.partition(row);
        logged.add(new StateChangeLog.Change(new TopicPartition(topic.name(), now.index()), now, next, level, reason.of(topic.id(), now, next)));
        topics.computeIfAbsent(topic.id(), this::mutableCopy).partitions().set(now.index(), next);
        return next;
    }

    private TopicImage mutableCopy(Uuid id) {
        TopicImage topic = context.image().topic(id);
        return new TopicImage(id, topic.name(), topic.internal(), new ArrayList<>(topic.partitions()), topic.configs(), topic.configsHeld());
    }

    /** All or none; then everybody is shown it. @throws NotControllerException another controller has decided meanwhile */
    void store() {
        if (updates.isEmpty()) {
            return;
        }
        if (!context.store().updatePartitions(updates)) {
            throw new NotControllerException("The partition states in the metadata database differ from those of this controller");
        }
        logged.forEach(failover.log()::add);
        context.cache().publish(MetadataImages.with(context.image(),
                topics.values().stream().map(topic -> MetadataImages.withPartitions(topic, topic.partitions())).toList()));
    }
}
