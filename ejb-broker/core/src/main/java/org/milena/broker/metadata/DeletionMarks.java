package org.milena.broker.metadata;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * The topics that a controller is about to delete, as one resource of {@link MetadataKinds#DELETION_MARKS}. Each entry has a topic's id and the id
 * of the broker that marked it. No XA branch with records in a marked topic is prepared (rules 23).
 */
public final class DeletionMarks {

    private static final String NAME = "topics";

    private DeletionMarks() {
    }

    private static Map<String, String> entries(MetadataImage image) {
        return image.get(MetadataKinds.DELETION_MARKS).getOrDefault(NAME, Map.of());
    }

    public static List<Uuid> of(MetadataImage image) {
        return entries(image).keySet().stream().map(Uuid::fromString).toList();
    }

    public static boolean isMarked(MetadataImage image, Uuid topicId) {
        Map<String, String> marks = entries(image);
        return !marks.isEmpty() && marks.containsKey(topicId.toString());
    }

    public static boolean isMarkedBy(MetadataImage image, Uuid topicId, int broker) {
        return String.valueOf(broker).equals(entries(image).get(topicId.toString()));
    }

    /** Stores a mark, and returns the next image for the caller to publish. */
    public static MetadataImage add(MetadataStore store, MetadataImage image, Uuid topicId, int broker) {
        Map<String, String> next = new HashMap<>(entries(image));
        next.put(topicId.toString(), String.valueOf(broker));
        return MetadataKinds.DELETION_MARKS.write(store, image, NAME, next, Set.of(topicId.toString()));
    }

    /** Removes marks from the store, even those that the image lacks, and returns the next image for the caller to publish. */
    public static MetadataImage remove(MetadataStore store, MetadataImage image, Collection<Uuid> topicIds) {
        List<String> keys = topicIds.stream().map(Uuid::toString).toList();
        Map<String, String> next = new HashMap<>(entries(image));
        keys.forEach(next::remove);
        return MetadataKinds.DELETION_MARKS.write(store, image, NAME, next, keys);
    }
}
