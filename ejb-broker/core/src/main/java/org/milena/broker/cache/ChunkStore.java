package org.milena.broker.cache;

import java.util.List;

/**
 * Memory for chunks. It may lose any of them at any time, and one that is shared with other brokers may come to hold theirs. One thread changes it,
 * any thread reads; no method waits for a network or a disk.
 */
public interface ChunkStore {

    /** @return false when there is no room for it */
    boolean put(ChunkKey key, byte[] bytes);

    /** Null when it is not there, for whatever reason. */
    byte[] get(ChunkKey key);

    void remove(ChunkKey key);

    List<ChunkKey> keys();
}
