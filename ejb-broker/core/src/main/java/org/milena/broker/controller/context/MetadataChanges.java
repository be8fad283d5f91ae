package org.milena.broker.controller.context;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImage.Underway;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.Changes;

/** Makes the next image out of what the metadata store says has changed. */
public final class MetadataChanges {

    private MetadataChanges() {
    }

    /** Partitions that have never had a leader are planned, and topics that were deleted are there for their logs to be removed. */
    public static MetadataImage apply(MetadataImage image, Changes changes, int controller, List<BrokerImage> brokers) {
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
        var settings = changes.settings();
        return new MetadataImage(image.version() + 1, image.clusterId(), controller, brokers, byName, byId, underway,
                settings == null ? image.brokerConfigs() : copy(settings.getOrDefault("broker", Map.of())),
                settings == null ? image.groupConfigs() : copy(settings.getOrDefault("group", Map.of())));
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

    public static Map<String, Map<String, String>> copy(Map<String, Map<String, String>> configs) {
        return configs.entrySet().stream().filter(e -> !e.getValue().isEmpty())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, e -> Map.copyOf(e.getValue())));
    }
}
