package org.milena.broker.cache;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tracks the {@linkplain Chunk chunks} that the {@link SegmentCache} has put into stores, and evicts the oldest first, regardless of how often a
 * chunk is read. One reader of old records therefore cannot evict the log tails that all other readers need.
 *
 * <p>Only the cache's worker thread uses this class, except for {@link #bytes}, which any thread may call.
 */
final class StoredChunks {

    private static final Comparator<Chunk> OLDEST_FIRST = Comparator.comparingLong(Chunk::evictionOrder);

    private final Map<ChunkStore, NavigableSet<Chunk>> byStore = new IdentityHashMap<>();
    private final Predicate<ChunkStore> takeRoom;
    private long newestOrder;
    private long oldestOrder;
    private volatile long bytes;

    /** @param takeRoom evicts something else than a tail from a full store, or returns false */
    StoredChunks(Predicate<ChunkStore> takeRoom) {
        this.takeRoom = takeRoom;
    }

    long bytes() {
        return bytes;
    }

    /** Stores a chunk as the newest. Returns false if the store has no room even after all its other chunks have been evicted. */
    boolean putNew(Chunk chunk, ChunkStore store, byte[] value) {
        chunk.setEvictionOrder(++newestOrder);
        return put(chunk, store, value);
    }

    private boolean put(Chunk chunk, ChunkStore store, byte[] value) {
        while (!store.put(chunk.key(), value)) {
            if (!takeRoom.test(store) && !evictOldestIn(store)) {
                return false;
            }
        }
        track(chunk, store, value.length);
        return true;
    }

    /** Tracks a chunk that the store has received from another replica. It counts as the oldest, so it is evicted first. */
    void adopt(Chunk chunk, ChunkStore store, int valueBytes) {
        chunk.setEvictionOrder(--oldestOrder);
        track(chunk, store, valueBytes);
    }

    private void track(Chunk chunk, ChunkStore store, int valueBytes) {
        chunk.setStore(store, valueBytes);
        byStore.computeIfAbsent(store, any -> new TreeSet<>(OLDEST_FIRST)).add(chunk);
        bytes += chunk.weight();
    }

    /** Moves a chunk to another store without changing its place in the eviction order. */
    void move(Chunk chunk, ChunkStore target) {
        byte[] value = chunk.store().get(chunk.key());
        remove(chunk);
        if (value == null || !put(chunk, target, value)) {
            chunk.segment().removeFromIndex(chunk);
        }
    }

    /** Returns false if the store holds no chunk. */
    boolean evictOldestIn(ChunkStore store) {
        NavigableSet<Chunk> chunks = byStore.get(store);
        if (chunks != null) {
            evict(chunks.first());
        }
        return chunks != null;
    }

    void evictDownTo(long limit) {
        while (bytes > Math.max(0, limit)) {
            evict(byStore.values().stream().map(NavigableSet::first).min(OLDEST_FIRST).orElseThrow());
        }
    }

    /** Removes a chunk from its segment's index, and from its store if it is in one. */
    void evict(Chunk chunk) {
        chunk.segment().removeFromIndex(chunk);
        if (chunk.store() != null) {
            remove(chunk);
        }
    }

    private void remove(Chunk chunk) {
        ChunkStore store = chunk.store();
        NavigableSet<Chunk> chunks = byStore.get(store);
        chunks.remove(chunk);
        if (chunks.isEmpty()) {
            byStore.remove(store);
        }
        bytes -= chunk.weight();
        chunk.setStore(null, 0);
        store.remove(chunk.key());
    }

    List<Chunk> chunksIn(ChunkStore store) {
        return byStore.containsKey(store) ? List.copyOf(byStore.get(store)) : List.of();
    }

    List<Chunk> all() {
        return byStore.values().stream().flatMap(NavigableSet::stream).sorted(OLDEST_FIRST).toList();
    }
}
