package org.milena.broker.cache;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A chunk store on the heap that a test can clear and fill without notifying the cache. Not thread-safe. */
public final class MapStore implements ChunkStore {

    private final Map<ChunkKey, byte[]> chunks = new LinkedHashMap<>();

    public Map<ChunkKey, byte[]> chunks() {
        return chunks;
    }

    @Override
    public boolean put(ChunkKey key, byte[] bytes) {
        chunks.put(key, bytes);
        return true;
    }

    @Override
    public byte[] get(ChunkKey key) {
        return chunks.get(key);
    }

    @Override
    public void remove(ChunkKey key) {
        chunks.remove(key);
    }

    @Override
    public List<ChunkKey> keys() {
        return List.copyOf(chunks.keySet());
    }
}
