package org.milena.broker.cache;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.milena.broker.log.LentBytes;

/**
 * An in-memory store of {@linkplain Chunk chunks}, which are runs of cached record batches, and of the pieces of {@link RemoteChunks}. A store
 * may lose any chunk at any time. A store that is shared with other brokers may also receive the chunks of those brokers.
 *
 * <p>One thread modifies a store, and any thread may read it. No method waits for the network or a disk.
 */
public interface ChunkStore {

    /** No key's length is less than this, so a store may use a shorter value as a marker. */
    int MIN_CHUNK_BYTES = 2;

    /** Stores a chunk. Returns false if the store has no room for it. */
    boolean put(ChunkKey key, byte[] bytes);

    /** Stores the key's length in bytes from position {@code from} of {@code source}. Returns false if the store has no room for them. */
    default boolean put(ChunkKey key, byte[] source, int from) {
        return put(key, Arrays.copyOfRange(source, from, from + key.length()));
    }

    /** Returns the chunk's bytes, or null if the chunk is missing for any reason. */
    byte[] get(ChunkKey key);

    /** Copies a part of a chunk into {@code target}. Returns false if the chunk is missing for any reason. */
    default boolean copy(ChunkKey key, int from, byte[] target, int targetFrom, int length) {
        byte[] bytes = get(key);
        if (bytes != null) {
            System.arraycopy(bytes, from, target, targetFrom, length);
        }
        return bytes != null;
    }

    /** Returns the chunk's bytes, without a copy if the store can, or null if the chunk is missing. They outlive its removal. */
    default LentBytes lend(ChunkKey key) {
        byte[] bytes = get(key);
        return bytes == null ? null : LentBytes.of(ByteBuffer.wrap(bytes, 0, key.length()));
    }

    /** The most bytes that the store takes, whatever the cache's size limit. */
    default long capacity() {
        return Long.MAX_VALUE;
    }

    void remove(ChunkKey key);

    List<ChunkKey> keys();
}
