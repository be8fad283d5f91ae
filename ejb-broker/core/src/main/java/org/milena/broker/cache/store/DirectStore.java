package org.milena.broker.cache.store;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.broker.cache.ChunkKey;
import org.milena.broker.cache.ChunkStore;
import org.milena.broker.log.LentBytes;

/**
 * Stores the segment cache's chunks of record batches in direct buffers of this JVM, and frees or reuses a removed chunk's buffer. Used by a
 * standalone broker, and for partitions whose cache is not shared with other brokers.
 */
public final class DirectStore implements ChunkStore {

    /** The pieces of one remote chunk. */
    private static final int MAX_SPARES = 32;

    private final Map<ChunkKey, ByteBuf> buffers = new ConcurrentHashMap<>();
    private final long capacity;
    /** Buffers of removed chunks, all of one size. A new buffer would be zeroed first. They and the chunks never exceed the capacity. */
    private final Deque<ByteBuf> spares = new ArrayDeque<>();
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
        if (!spares.isEmpty() && spares.peek().capacity() != length) {
            freeSpares();
        }
        ByteBuf buffer = spares.isEmpty() ? Unpooled.directBuffer(length, length) : spares.pop().clear();
        buffers.put(key, buffer.writeBytes(source, from, length));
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
    public LentBytes lend(ChunkKey key) {
        ByteBuf buffer = buffers.computeIfPresent(key, (ignored, present) -> present.retain());
        return buffer == null ? null : LentBytes.of(buffer.nioBuffer(), buffer::release);
    }

    @Override
    public long capacity() {
        return capacity;
    }

    @Override
    public void remove(ChunkKey key) {
        ByteBuf buffer = buffers.remove(key);
        if (buffer == null) {
            return;
        }
        bytes -= buffer.capacity();
        boolean isLent = buffer.refCnt() > 1;
        if (!isLent && spares.size() < MAX_SPARES && (spares.isEmpty() || spares.peek().capacity() == buffer.capacity())) {
            spares.push(buffer);
        } else {
            buffer.release();
        }
        if (buffers.isEmpty()) {
            freeSpares();
        }
    }

    private void freeSpares() {
        while (!spares.isEmpty()) {
            spares.pop().release();
        }
    }

    @Override
    public List<ChunkKey> keys() {
        return List.copyOf(buffers.keySet());
    }
}
