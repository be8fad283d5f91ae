package org.milena.broker.metadata;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImage.Underway;
import org.milena.broker.metadata.MetadataStore.Changes;

/**
 * The {@link MetadataKind} for topics with their partitions and configs: it applies the metadata store's topic changes to the image. Unlike a
 * {@link ResourceKind}, topics have database tables of their own, are read incrementally and are changed by compare-and-set. Logs are deleted only
 * after an explicit deletion, never because the store merely lacks a topic.
 */
final class TopicKind implements MetadataKind {

    @Override
    public String type() {
        return "topic";
    }

    /**
     * Returns the image with the changes applied. The image's {@link Underway} part lists the work that brokers still have to do. Its planned
     * partitions have never had a leader, and are hidden from clients while their logs are created. Its deleted topics have logs to be removed.
     */
    @Override
    public MetadataImage apply(MetadataImage image, Changes changes) {
        Set<Uuid> removedIds = removedTopicIds(image, changes);
        boolean hasTopicChanges = !changes.topics().isEmpty() || !removedIds.isEmpty();
        Map<String, TopicImage> byName = hasTopicChanges ? new HashMap<>(image.topicsByName()) : image.topicsByName();
        Map<Uuid, TopicImage> byId = hasTopicChanges ? new HashMap<>(image.topicsById()) : image.topicsById();
        Map<Uuid, TopicImage> planned = new HashMap<>(image.underway().planned());
        Map<Uuid, TopicImage> deleted = new HashMap<>();
        for (Uuid id : removedIds) {
            TopicImage removed = byId.remove(id);
            TopicImage removedPlanned = planned.remove(id);
            if (removed != null) {
                byName.remove(removed.name(), removed);
            }
            // A full snapshot (whole) may lack a topic that was never deleted. The store has lost that topic, and its logs must be kept.
            boolean isDeleted = !changes.whole() || changes.deleted().contains(id);
            if (isDeleted && (removed != null || removedPlanned != null)) {
                deleted.put(id, removed == null ? removedPlanned : removed);
            }
        }
        changes.topics().stream().map(MetadataImages::topic).forEach(topic -> {
            List<PartitionImage> visible = new ArrayList<>(topic.partitions());
            List<PartitionImage> neverLed = topic.partitions().stream().filter(partition -> partition.leaderEpoch() < 0).toList();
            visible.removeAll(neverLed);
            if (!visible.isEmpty()) {
                TopicImage next = MetadataImages.withPartitions(topic, visible);
                byId.put(next.id(), next);
                byName.put(next.name(), next);
            }
            if (neverLed.isEmpty()) {
                planned.remove(topic.id());
            } else {
                planned.put(topic.id(), MetadataImages.withPartitions(topic, neverLed));
            }
        });
        Underway underway = planned.equals(image.underway().planned()) && deleted.equals(image.underway().deleted()) ? image.underway()
                : new Underway(Map.copyOf(planned), Map.copyOf(deleted));
        return new MetadataImage(image.version(), image.clusterId(), image.controllerId(), image.brokers(), byName, byId, underway,
                image.resources());
    }

    private static Set<Uuid> removedTopicIds(MetadataImage image, Changes changes) {
        if (!changes.whole()) {
            return changes.gone();
        }
        Set<Uuid> removed = new HashSet<>(image.topicsById().keySet());
        removed.addAll(image.underway().planned().keySet());
        changes.topics().forEach(topic -> removed.remove(topic.id()));
        return removed;
    }

    @Override
    public String writeBack(WriteBack writeBack) {
        return new TopicWriteBack(writeBack).run();
    }

    @Override
    public String toString() {
        return type();
    }
}
