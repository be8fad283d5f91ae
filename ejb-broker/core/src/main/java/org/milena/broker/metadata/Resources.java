package org.milena.broker.metadata;

import java.util.HashMap;
import java.util.Map;

/** The immutable part of an image that holds the keys and values of every {@link ResourceKind}. */
public final class Resources {

    static final Resources NONE = new Resources(Map.of());

    /** Has no empty maps, so that equal contents are equal. */
    private final Map<ResourceKind<?, ?>, Map<?, ?>> byKind;

    private Resources(Map<ResourceKind<?, ?>, Map<?, ?>> byKind) {
        this.byKind = byKind;
    }

    /** @param stored the resources of all types, as the store returns them */
    static Resources decode(Map<String, Map<String, Map<String, String>>> stored) {
        Resources resources = NONE;
        for (ResourceKind<?, ?> kind : MetadataKinds.resources()) {
            resources = resources.withStored(kind, stored);
        }
        return resources;
    }

    @SuppressWarnings("unchecked") // Only with() adds a map, and it has the types of its kind.
    <K, V> Map<K, V> get(ResourceKind<K, V> kind) {
        return (Map<K, V>) byKind.getOrDefault(kind, Map.of());
    }

    <K, V> Resources withStored(ResourceKind<K, V> kind, Map<String, Map<String, Map<String, String>>> stored) {
        return with(kind, kind.decode(stored));
    }

    /** Replaces all resources of one kind. */
    <K, V> Resources with(ResourceKind<K, V> kind, Map<K, V> resources) {
        Map<ResourceKind<?, ?>, Map<?, ?>> next = new HashMap<>(byKind);
        if (resources.isEmpty()) {
            next.remove(kind);
        } else {
            next.put(kind, Map.copyOf(resources));
        }
        return next.isEmpty() ? NONE : new Resources(Map.copyOf(next));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Resources resources && byKind.equals(resources.byKind);
    }

    @Override
    public int hashCode() {
        return byKind.hashCode();
    }

    /** Names the kinds only, since values may be secret. */
    @Override
    public String toString() {
        return "Resources" + byKind.keySet();
    }
}
