package org.milena.broker.cache.store;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.broker.cache.ChunkKey;
import org.milena.broker.cache.ChunkStore;

/**
 * Stores the segment cache's chunks of record batches in direct buffers of this JVM, and frees each buffer when its chunk is removed. Used by a
 * standalone broker, and for partitions whose cache is not shared with other brokers.
 */
public final class DirectStore implements ChunkStore {

    private final Map<ChunkKey, ByteBuf> buffers = new ConcurrentHashMap<>();
    private final long capacity;
    private long bytes;

    /** @param capacity the maximum size in bytes; the JVM's direct memory is limited, and the network layer needs it too */
    public DirectStore(long capacity) {
        this.capacity = capacity;
    }

    @Override
    public boolean put(ChunkKey key, byte[] value) {
        return put(key, value, 0, value.length);
    }

    @Override
    public boolean put(ChunkKey key, byte[] source, int from) {
        return put(key, source, from, key.length());
    }

    private boolean put(ChunkKey key, byte[] source, int from, int length) {
        remove(key);
        if (bytes + length > capacity) {
            return false;
        }
        buffers.put(key, Unpooled.directBuffer(length, length).writeBytes(source, from, length));
        bytes += length;
        return true;
    }

    @Override
    public byte[] get(ChunkKey key) {
        byte[][] copy = new byte[1][];
        buffers.computeIfPresent(key, (ignored, buffer) -> { // prevents remove() from freeing the buffer during the copy
            copy[0] = new byte[buffer.capacity()];
            buffer.getBytes(0, copy[0]);
            return buffer;
        });
        return copy[0];
    }

    @Override
    public boolean copy(ChunkKey key, int from, byte[] target, int targetFrom, int length) {
        return buffers.computeIfPresent(key, (ignored, buffer) -> buffer.getBytes(from, target, targetFrom, length)) != null;
    }

    @Override
    public long capacity() {
        return capacity;
    }

    @Override
    public void remove(ChunkKey key) {
        ByteBuf buffer = buffers.remove(key);
        if (buffer != null) {
            bytes -= buffer.capacity();
            buffer.release();
        }
    }

    @Override
    public List<ChunkKey> keys() {
        return List.copyOf(buffers.keySet());
    }
}
