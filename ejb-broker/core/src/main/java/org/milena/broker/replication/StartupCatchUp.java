package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Tracks whether the replicas that this broker had when it joined the cluster are back in the ISR. A replica that has caught up once is not looked at
 * again, and once no replica is behind, catching up is over until the next start. A broker that the cluster took for offline, after a pause of its
 * process for example, {@linkplain #rejoined joins again} in the same way.
 *
 * <p>Replicas that a reassignment is adding do not count. Neither do partitions without a leader: they may wait for a broker that an orchestrator
 * starts only after this one is ready.
 *
 * <p>Thread-safe; nothing blocks.
 */
public final class StartupCatchUp {

    private static final System.Logger LOG = System.getLogger(StartupCatchUp.class.getName());

    private final ReplicaManager replicas;
    /** Null until this broker is active in the cluster; empty once catching up is over. */
    private Set<TopicIdPartition> pending;

    public StartupCatchUp(ReplicaManager replicas) {
        this.replicas = replicas;
    }

    /** Returns the replicas that are still behind, sorted by topic and partition. There are none before this broker is active in the cluster. */
    public synchronized List<TopicPartition> update() {
        MetadataImage image = replicas.metadata();
        if (pending == null && image.brokers().stream().noneMatch(broker -> broker.id() == replicas.broker())) {
            return List.of();
        }
        if (pending == null) {
            pending = assigned(image);
        }
        if (pending.isEmpty()) {
            return List.of();
        }
        List<TopicPartition> behind = new ArrayList<>();
        for (Iterator<TopicIdPartition> all = pending.iterator(); all.hasNext();) {
            TopicIdPartition replica = all.next();
            TopicImage topic = image.topic(replica.topicId());
            PartitionImage state = topic == null || replica.partition() >= topic.partitions().size() ? null
                    : topic.partitions().get(replica.partition());
            if (state == null || !isAssigned(state) || isInSync(replica.topicPartition(), state)) {
                all.remove();
            } else if (state.leader() >= 0) {
                behind.add(replica.topicPartition());
            }
        }
        if (behind.isEmpty()) {
            pending = Set.of();
            LOG.log(Level.INFO, "Broker {0} has caught up", String.valueOf(replicas.broker()));
        }
        behind.sort(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        return behind;
    }

    /**
     * Heartbeats succeed again after a session without one, and the metadata is current. Waits for the replicas that have left the ISR meanwhile.
     *
     * @param before the metadata before that heartbeat
     */
    public synchronized void rejoined(MetadataImage before) {
        if (pending == null) {
            return;
        }
        MetadataImage image = replicas.metadata();
        Set<TopicIdPartition> removed = assigned(image);
        removed.removeIf(replica -> !isInIsr(before, replica) || isInIsr(image, replica));
        if (!pending.containsAll(removed)) {
            LOG.log(Level.WARNING, "Broker {0} missed its heartbeats, and {1} of its replicas have left the ISR. It is not ready until they have "
                    + "caught up. Look for a pause of the process, or a lost connection to the metadata database", String.valueOf(replicas.broker()),
                    String.valueOf(removed.size()));
            removed.addAll(pending);
            pending = removed;
        }
    }

    private boolean isInIsr(MetadataImage image, TopicIdPartition replica) {
        TopicImage topic = image.topic(replica.topicId());
        return topic != null && replica.partition() < topic.partitions().size()
                && topic.partitions().get(replica.partition()).isr().contains(replicas.broker());
    }

    private Set<TopicIdPartition> assigned(MetadataImage image) {
        Set<TopicIdPartition> assigned = new HashSet<>();
        image.topicsById().values().forEach(topic -> topic.partitions().stream().filter(this::isAssigned)
                .forEach(state -> assigned.add(new TopicIdPartition(topic.id(), state.index(), topic.name()))));
        return assigned;
    }

    private boolean isAssigned(PartitionImage state) {
        return state.replicas().contains(replicas.broker()) && !state.reassignment().adding().contains(replicas.broker());
    }

    /** After a quick restart the ISR may still name the previous incarnation, so a follower must also have fetched all committed records. */
    private boolean isInSync(TopicPartition partition, PartitionImage state) {
        if (state.leader() == replicas.broker()) {
            return true;
        }
        return state.leader() >= 0 && state.isr().contains(replicas.broker()) && replicas.followsWithAllCommitted(partition);
    }
}
