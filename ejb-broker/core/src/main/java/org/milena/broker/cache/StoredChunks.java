package org.milena.broker.cache;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The chunks that are in stores, and the order in which they leave: the oldest first, however often it is read. So one reader of old records can't
 * push out the hot end that all others need. Belongs to the cache's worker; only {@link #bytes} may be asked by others.
 */
final class StoredChunks {

    private static final Comparator<Chunk> OLDEST_FIRST = Comparator.comparingLong(Chunk::age);

    private final Map<ChunkStore, NavigableSet<Chunk>> byStore = new IdentityHashMap<>();
    private long youngest;
    private long oldest;
    private volatile long bytes;

    long bytes() {
        return bytes;
    }

    /** Puts a chunk that is in no store, as the youngest. Returns false where the store has no room even without its other chunks. */
    boolean putNew(Chunk chunk, ChunkStore store, byte[] value) {
        chunk.setAge(++youngest);
        return put(chunk, store, value);
    }

    private boolean put(Chunk chunk, ChunkStore store, byte[] value) {
        while (!store.put(chunk.key(), value)) {
            if (!byStore.containsKey(store)) {
                return false;
            }
            evict(byStore.get(store).first());
        }
        account(chunk, store, value.length);
        return true;
    }

    /** Takes note of a chunk that the store holds already, as the oldest. */
    void adopt(Chunk chunk, ChunkStore store, int valueBytes) {
        chunk.setAge(--oldest);
        account(chunk, store, valueBytes);
    }

    private void account(Chunk chunk, ChunkStore store, int valueBytes) {
        chunk.movedTo(store, valueBytes);
        byStore.computeIfAbsent(store, any -> new TreeSet<>(OLDEST_FIRST)).add(chunk);
        bytes += chunk.weight();
    }

    /** Brings a chunk into another store; it keeps its age. */
    void move(Chunk chunk, ChunkStore to) {
        byte[] value = chunk.store().get(chunk.key());
        remove(chunk);
        if (value == null || !put(chunk, to, value)) {
            chunk.segment().forget(chunk);
        }
    }

    void evictDownTo(long limit) {
        while (bytes > limit) {
            evict(byStore.values().stream().map(NavigableSet::first).min(OLDEST_FIRST).orElseThrow());
        }
    }

    /** Harmless for one that is in no store. */
    void evict(Chunk chunk) {
        chunk.segment().forget(chunk);
        if (chunk.store() != null) {
            remove(chunk);
        }
    }

    private void remove(Chunk chunk) {
        ChunkStore store = chunk.store();
        NavigableSet<Chunk> others = byStore.get(store);
        others.remove(chunk);
        if (others.isEmpty()) {
            byStore.remove(store);
        }
        bytes -= chunk.weight();
        chunk.movedTo(null, 0);
        store.remove(chunk.key());
    }

    List<Chunk> in(ChunkStore store) {
        return byStore.containsKey(store) ? List.copyOf(byStore.get(store)) : List.of();
    }

    List<Chunk> all() {
        return byStore.values().stream().flatMap(NavigableSet::stream).sorted(OLDEST_FIRST).toList();
    }
}
