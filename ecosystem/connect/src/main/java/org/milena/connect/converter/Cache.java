package org.milena.connect.converter;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that evicts its least recently used entry. Not thread-safe. */
final class Cache<K, V> extends LinkedHashMap<K, V> {

    private static final long serialVersionUID = 1L;
    private static final int MAX_ENTRIES = 1000;
    private static final int MAX_LENGTH = 4_000_000;

    private long length;

    Cache() {
        super(16, 0.75f, true);
    }

    /** Adds an entry whose memory grows with the length of its schema. The cache starts anew when the added schemas are too long together. */
    void put(K key, V value, long schemaLength) {
        length += schemaLength;
        if (length > MAX_LENGTH) {
            clear();
            length = schemaLength;
        }
        put(key, value);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > MAX_ENTRIES;
    }
}
