package org.milena.broker.metadata;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.milena.broker.metadata.MetadataStore.Changes;

/**
 * A kind of metadata that maps keys to immutable values. The store holds each key as a resource name and each value as that resource's entries,
 * which are pairs of strings; a resource without entries does not exist. The two codecs are all that a kind has to provide: reading, writing,
 * comparing and writing back follow from them.
 *
 * <p>After a rollback the image prevails entirely: a resource or entry that only the store has is deleted again.
 *
 * @param <K> the key in the image
 * @param <V> the value in the image
 */
public final class ResourceKind<K, V> implements MetadataKind {

    /** Converts between the form in the image and the stored form. Each function must be the inverse of the other. */
    record Codec<T, S>(Function<T, S> encode, Function<S, T> decode) {

        static <T> Codec<T, T> identity() {
            return new Codec<>(Function.identity(), Function.identity());
        }
    }

    /** What restores the kind if the database was replaced or rolled back while no broker was running. */
    public enum Backup {
        /** A plain-text copy in each log directory. */
        LOG_DIRS,
        /** Nothing: the database prevails. For secrets, which must not be copied to the log directories. */
        NONE
    }

    private final String type;
    private final Codec<K, String> keys;
    private final Codec<V, Map<String, String>> values;
    private final Backup backup;

    ResourceKind(String type, Codec<K, String> keys, Codec<V, Map<String, String>> values, Backup backup) {
        this.type = type;
        this.keys = keys;
        this.values = values;
        this.backup = backup;
    }

    @Override
    public String type() {
        return type;
    }

    public Backup backup() {
        return backup;
    }

    /** @param stored the resources of all types, as the store returns them: type → name → entries */
    public Map<K, V> decode(Map<String, Map<String, Map<String, String>>> stored) {
        return stored.getOrDefault(type, Map.of()).entrySet().stream().filter(resource -> !resource.getValue().isEmpty())
                .collect(Collectors.toUnmodifiableMap(resource -> keys.decode.apply(resource.getKey()),
                        resource -> values.decode.apply(Map.copyOf(resource.getValue()))));
    }

    /** The image's resources of this kind in their stored form: name → entries. */
    public Map<String, Map<String, String>> encode(MetadataImage image) {
        return image.get(this).entrySet().stream().collect(Collectors.toUnmodifiableMap(resource -> keys.encode.apply(resource.getKey()),
                resource -> values.encode.apply(resource.getValue())));
    }

    /**
     * Stores a value, and returns the next image for the caller to publish. A value without entries deletes the resource.
     *
     * @param requested the entries that the request names. They are written even if the image shows no difference, because the store may have an
     *                  earlier write whose outcome was unknown
     */
    public MetadataImage write(MetadataStore store, MetadataImage image, K key, V value, Collection<String> requested) {
        Map<K, V> resources = new HashMap<>(image.get(this));
        V current = resources.remove(key);
        Map<String, String> entries = values.encode.apply(value);
        Map<String, String> changes = difference(current == null ? Map.of() : values.encode.apply(current), entries);
        requested.forEach(entry -> changes.put(entry, entries.get(entry)));
        store.alterConfigs(type, keys.encode.apply(key), changes);
        if (!entries.isEmpty()) {
            resources.put(key, values.decode.apply(Map.copyOf(entries))); // Exactly what a follower will read.
        }
        return MetadataImages.withResources(image, image.version() + 1, image.resources().with(this, resources));
    }

    @Override
    public MetadataImage apply(MetadataImage image, Changes changes) {
        return changes.settings() == null ? image
                : MetadataImages.withResources(image, image.version(), image.resources().withStored(this, changes.settings()));
    }

    @Override
    public String writeBack(WriteBack writeBack) {
        Map<String, Map<String, String>> stored = writeBack.storedResources(type);
        Map<String, Map<String, String>> known = encode(writeBack.image());
        Set<String> names = new TreeSet<>(stored.keySet());
        names.addAll(known.keySet());
        int written = 0;
        for (String name : names) {
            Map<String, String> changes = difference(stored.getOrDefault(name, Map.of()), known.getOrDefault(name, Map.of()));
            if (!changes.isEmpty()) {
                writeBack.store().alterConfigs(type, name, changes);
                written++;
            }
        }
        return written == 0 ? "" : "Resources of type " + type + " that were changed: " + written + ".";
    }

    /** The argument of {@link MetadataStore#alterConfigs} that turns one set of entries into the other. */
    static Map<String, String> difference(Map<String, String> from, Map<String, String> to) {
        Map<String, String> changes = new HashMap<>();
        from.keySet().stream().filter(key -> !to.containsKey(key)).forEach(key -> changes.put(key, null));
        to.forEach((key, value) -> {
            if (!value.equals(from.get(key))) {
                changes.put(key, value);
            }
        });
        return changes;
    }

    @Override
    public String toString() {
        return type;
    }
}
