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
 * again, and once no replica is behind, catching up is over until the next start.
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
            LOG.log(Level.INFO, "Broker {0} has caught up after its start", String.valueOf(replicas.broker()));
        }
        behind.sort(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        return behind;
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
