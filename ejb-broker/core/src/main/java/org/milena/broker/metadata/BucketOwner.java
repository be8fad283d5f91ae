package org.milena.broker.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the cluster knows about its ownership of the bucket of tiered storage, as one resource of {@link MetadataKinds#REMOTE_STORAGE}.
 *
 * @param number       of the last owner object that this cluster has created; 0 before the first
 * @param token        the content of that object
 * @param generation   the number with which this cluster first took the bucket, or last claimed it
 * @param pendingToken stored before the next object is created; empty if there is none
 * @param foreign      the highest number in the bucket if that object is not this cluster's, 0 if the bucket has none although it should, or -1
 * @param claimed      the value of {@code milena.remote.claim} that has been used, or -1
 */
public record BucketOwner(long number, String token, long generation, String pendingToken, long foreign, long claimed) {

    public static final BucketOwner NONE = new BucketOwner(0, "", 0, "", -1, -1);

    private static final String NAME = "owner";

    public static BucketOwner of(MetadataImage image) {
        Map<String, String> stored = image.get(MetadataKinds.REMOTE_STORAGE).get(NAME);
        return stored == null ? NONE : new BucketOwner(Long.parseLong(stored.get("number")), stored.getOrDefault("token", ""),
                Long.parseLong(stored.get("generation")), stored.getOrDefault("pending", ""), Long.parseLong(stored.get("foreign")),
                Long.parseLong(stored.get("claimed")));
    }

    public boolean isForeign() {
        return foreign >= 0;
    }

    public BucketOwner withForeign(long highest) {
        return new BucketOwner(number, token, generation, pendingToken, highest, claimed);
    }

    /** Stores this, and returns the next image for the caller to publish. */
    public MetadataImage write(MetadataStore store, MetadataImage image) {
        Map<String, String> entries = new HashMap<>(Map.of("number", String.valueOf(number), "token", token, "generation",
                String.valueOf(generation), "pending", pendingToken, "foreign", String.valueOf(foreign), "claimed", String.valueOf(claimed)));
        List<String> all = List.copyOf(entries.keySet());
        entries.values().removeIf(String::isEmpty);
        return MetadataKinds.REMOTE_STORAGE.write(store, image, NAME, entries, all);
    }
}
