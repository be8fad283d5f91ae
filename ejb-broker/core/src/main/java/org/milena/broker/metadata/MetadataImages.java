package org.milena.broker.metadata;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImage.Underway;
import org.milena.broker.metadata.MetadataStore.Changes;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.Snapshot;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/** Makes the next {@link MetadataImage} out of one and a change. */
public final class MetadataImages {

    private MetadataImages() {
    }

    /** Before anything is loaded. */
    public static MetadataImage empty(String clusterId) {
        return new MetadataImage(0, clusterId, -1, List.of(), Map.of(), Map.of(), Underway.NOTHING, Resources.NONE);
    }

    /** The next image of a broker that has read these changes from the store. */
    public static MetadataImage apply(MetadataImage image, Changes changes, int controllerId, List<BrokerImage> brokers) {
        MetadataImage next = image;
        for (MetadataKind kind : MetadataKinds.all()) {
            next = kind.apply(next, changes);
        }
        return withBrokers(AclMetadata.apply(next, next.version(), changes.acls()), controllerId, brokers);
    }

    /** The image from which a broker starts: all resources of the snapshot, and no topics until they are reconciled with the logs. */
    public static MetadataImage withoutTopics(Snapshot snapshot, long version, String clusterId, int controllerId, List<BrokerImage> brokers) {
        Resources resources = Resources.decode(snapshot.configs());
        return new MetadataImage(version, clusterId, controllerId, List.copyOf(brokers), Map.of(), Map.of(), Underway.NOTHING, resources);
    }

    public static TopicImage topic(TopicRow row) {
        return new TopicImage(row.id(), row.name(), row.internal(), row.partitions().stream().map(MetadataImages::partition).toList(),
                Map.copyOf(row.configs()), row.configsHeld());
    }

    public static PartitionImage partition(PartitionRow row) {
        return new PartitionImage(row.index(), row.leader(), row.leaderEpoch(), List.copyOf(row.replicas()), List.copyOf(row.isr()),
                List.copyOf(row.eligible()), row.version(), row.reassignment(), row.reconciliation());
    }

    /** Replaces topics by id, or adds them. */
    public static MetadataImage with(MetadataImage image, Collection<TopicImage> topics) {
        Map<String, TopicImage> byName = new HashMap<>(image.topicsByName());
        Map<Uuid, TopicImage> byId = new HashMap<>(image.topicsById());
        for (TopicImage topic : topics) {
            byName.put(topic.name(), topic);
            byId.put(topic.id(), topic);
        }
        return withTopics(image, byName, byId);
    }

    public static MetadataImage without(MetadataImage image, Collection<TopicImage> topics) {
        Map<String, TopicImage> byName = new HashMap<>(image.topicsByName());
        Map<Uuid, TopicImage> byId = new HashMap<>(image.topicsById());
        for (TopicImage topic : topics) {
            byName.remove(topic.name());
            byId.remove(topic.id());
        }
        return withTopics(image, byName, byId);
    }

    private static MetadataImage withTopics(MetadataImage image, Map<String, TopicImage> byName, Map<Uuid, TopicImage> byId) {
        return new MetadataImage(image.version() + 1, image.clusterId(), image.controllerId(), image.brokers(),
                Collections.unmodifiableMap(byName), Collections.unmodifiableMap(byId), image.underway(), image.resources());
    }

    /** Clients see nothing of it. */
    public static MetadataImage withUnderway(MetadataImage image, Map<Uuid, TopicImage> planned, Map<Uuid, TopicImage> deleted) {
        return new MetadataImage(image.version() + 1, image.clusterId(), image.controllerId(), image.brokers(), image.topicsByName(),
                image.topicsById(), new Underway(Map.copyOf(planned), Map.copyOf(deleted)), image.resources());
    }

    public static MetadataImage withBrokers(MetadataImage image, int controllerId, List<BrokerImage> brokers) {
        return new MetadataImage(image.version() + 1, image.clusterId(), controllerId, List.copyOf(brokers), image.topicsByName(),
                image.topicsById(), image.underway(), image.resources());
    }

    static MetadataImage withResources(MetadataImage image, long version, Resources resources) {
        return new MetadataImage(version, image.clusterId(), image.controllerId(), image.brokers(), image.topicsByName(), image.topicsById(),
                image.underway(), resources);
    }

    public static TopicImage withPartitions(TopicImage topic, List<PartitionImage> partitions) {
        return new TopicImage(topic.id(), topic.name(), topic.internal(), List.copyOf(partitions), topic.configs(), topic.configsHeld());
    }

    public static TopicImage withConfigs(TopicImage topic, Map<String, String> configs, boolean held) {
        return new TopicImage(topic.id(), topic.name(), topic.internal(), topic.partitions(), Map.copyOf(configs), held);
    }
}
