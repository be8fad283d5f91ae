package org.milena.broker.cache;

import java.util.List;

/**
 * An in-memory store of {@linkplain Chunk chunks}, which are runs of cached record batches. A store may lose any chunk at any time. A store that is
 * shared with other brokers may also receive the chunks of those brokers.
 *
 * <p>One thread modifies a store, and any thread may read it. No method waits for the network or a disk.
 */
public interface ChunkStore {

    /** Stores a chunk. Returns false if the store has no room for it. */
    boolean put(ChunkKey key, byte[] bytes);

    /** Returns the chunk's bytes, or null if the chunk is missing for any reason. */
    byte[] get(ChunkKey key);

    void remove(ChunkKey key);

    List<ChunkKey> keys();
}
