package org.milena.broker.metadata;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * The ids of the topics whose objects are to be deleted from the bucket, as one resource of {@link MetadataKinds#REMOTE_STORAGE}. An id is stored
 * before its topic is deleted, so it counts only if the topic is gone.
 */
public final class RemoteDeletions {

    private static final String NAME = "deleted";

    private RemoteDeletions() {
    }

    private static Map<String, String> entries(MetadataImage image) {
        return image.get(MetadataKinds.REMOTE_STORAGE).getOrDefault(NAME, Map.of());
    }

    public static List<Uuid> of(MetadataImage image) {
        return entries(image).keySet().stream().sorted().map(Uuid::fromString).toList();
    }

    /** Stores an id, and returns the next image for the caller to publish. */
    public static MetadataImage add(MetadataStore store, MetadataImage image, Uuid topicId) {
        Map<String, String> next = new HashMap<>(entries(image));
        next.put(topicId.toString(), "true");
        return MetadataKinds.REMOTE_STORAGE.write(store, image, NAME, next, List.of(topicId.toString()));
    }

    /** Removes ids, and returns the next image for the caller to publish. */
    public static MetadataImage remove(MetadataStore store, MetadataImage image, Collection<Uuid> topicIds) {
        Map<String, String> next = new HashMap<>(entries(image));
        topicIds.forEach(id -> next.remove(id.toString()));
        return MetadataKinds.REMOTE_STORAGE.write(store, image, NAME, next, List.of());
    }
}
