package org.milena.connect.converter;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that evicts its least recently used entry. Not thread-safe. */
final class Cache<K, V> extends LinkedHashMap<K, V> {

    private static final long serialVersionUID = 1L;
    private static final int MAX_ENTRIES = 1000;

    Cache() {
        super(16, 0.75f, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > MAX_ENTRIES;
    }
}
