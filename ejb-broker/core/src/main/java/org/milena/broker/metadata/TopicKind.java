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
 * Topics with their partitions and configs. Unlike a {@link ResourceKind}, they have tables of their own, are read incrementally and are changed by
 * compare-and-set. Logs are deleted only after an explicit deletion, never because the store merely lacks a topic.
 */
final class TopicKind implements MetadataKind {

    @Override
    public String type() {
        return "topic";
    }

    /** Partitions that have never had a leader become planned. Deleted topics stay in the image until their logs are removed. */
    @Override
    public MetadataImage apply(MetadataImage image, Changes changes) {
        Set<Uuid> allGone = gone(image, changes);
        boolean otherTopics = !changes.topics().isEmpty() || !allGone.isEmpty();
        Map<String, TopicImage> byName = otherTopics ? new HashMap<>(image.topicsByName()) : image.topicsByName();
        Map<Uuid, TopicImage> byId = otherTopics ? new HashMap<>(image.topicsById()) : image.topicsById();
        Map<Uuid, TopicImage> planned = new HashMap<>(image.underway().planned());
        Map<Uuid, TopicImage> deleted = new HashMap<>();
        for (Uuid id : allGone) {
            TopicImage gone = byId.remove(id);
            TopicImage unseen = planned.remove(id);
            if (gone != null) {
                byName.remove(gone.name(), gone);
            }
            boolean isDeleted = !changes.whole() || changes.deleted().contains(id); // else the store has lost it, and its logs are to stay
            if (isDeleted && (gone != null || unseen != null)) {
                deleted.put(id, gone == null ? unseen : gone);
            }
        }
        changes.topics().stream().map(MetadataImages::topic).forEach(topic -> {
            List<PartitionImage> shown = new ArrayList<>(topic.partitions());
            List<PartitionImage> unled = topic.partitions().stream().filter(partition -> partition.leaderEpoch() < 0).toList();
            shown.removeAll(unled);
            if (!shown.isEmpty()) {
                TopicImage next = MetadataImages.withPartitions(topic, shown);
                byId.put(next.id(), next);
                byName.put(next.name(), next);
            }
            if (unled.isEmpty()) {
                planned.remove(topic.id());
            } else {
                planned.put(topic.id(), MetadataImages.withPartitions(topic, unled));
            }
        });
        Underway underway = planned.equals(image.underway().planned()) && deleted.equals(image.underway().deleted()) ? image.underway()
                : new Underway(Map.copyOf(planned), Map.copyOf(deleted));
        return new MetadataImage(image.version(), image.clusterId(), image.controllerId(), image.brokers(), byName, byId, underway,
                image.resources());
    }

    private static Set<Uuid> gone(MetadataImage image, Changes changes) {
        if (!changes.whole()) {
            return changes.gone();
        }
        Set<Uuid> gone = new HashSet<>(image.topicsById().keySet());
        gone.addAll(image.underway().planned().keySet());
        changes.topics().forEach(topic -> gone.remove(topic.id()));
        return gone;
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
