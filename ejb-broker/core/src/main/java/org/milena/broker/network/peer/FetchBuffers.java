package org.milena.broker.network.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Pooled direct memory for the responses to a follower's fetches. On the heap, every replicated byte would be zeroed, copied once more on its way to
 * the file, and collected. A response that does not fit the pool's limit goes to the heap, so replication never waits for memory. Thread-safe.
 */
final class FetchBuffers {

    /** A smaller response is cheaper on the heap. */
    static final int MIN_POOLED_BYTES = 4 << 10;

    private static final int PAGE_BYTES = 8 << 10;
    /** Chunks of 16 MiB hold the default {@code replica.fetch.response.max.bytes}. */
    private static final int CHUNK_ORDER = 11;

    private static final System.Logger LOG = System.getLogger(FetchBuffers.class.getName());

    private final PooledByteBufAllocator pool;
    private final AtomicLong usedBytes = new AtomicLong();
    private volatile long maxBytes;

    /** The pool has one direct arena and no thread caches, because one thread allocates a buffer and another releases it. */
    FetchBuffers(long maxBytes) {
        this(maxBytes, new PooledByteBufAllocator(true, 0, 1, PAGE_BYTES, CHUNK_ORDER, 0, 0, false));
    }

    FetchBuffers(long maxBytes, PooledByteBufAllocator pool) {
        this.maxBytes = maxBytes;
        this.pool = pool;
    }

    /** Returns an empty buffer of exactly this size, which is valid until {@code consumed} completes. */
    ByteBuffer allocate(int bytes, CompletionStage<?> consumed) {
        if (bytes < MIN_POOLED_BYTES || bytes > PAGE_BYTES << CHUNK_ORDER) {
            return ByteBuffer.allocate(bytes);
        }
        ByteBuf pooled = usedBytes.addAndGet(bytes) <= maxBytes ? tryAllocate(bytes) : null;
        if (pooled == null) {
            usedBytes.addAndGet(-bytes);
            return ByteBuffer.allocate(bytes);
        }
        consumed.whenComplete((result, error) -> {
            pooled.release();
            usedBytes.addAndGet(-bytes);
        });
        return pooled.nioBuffer(0, bytes);
    }

    /** Returns null if other applications of the server have used up the JVM's direct memory. */
    private ByteBuf tryAllocate(int bytes) {
        try {
            return pool.directBuffer(bytes, bytes);
        } catch (OutOfMemoryError e) {
            maxBytes = Math.min(maxBytes, pool.metric().usedDirectMemory()) / 2; // each failed attempt costs a garbage collection
            LOG.log(Level.WARNING, "The JVM has run out of direct memory. Until the broker restarts, replication uses at most {0,number,#} bytes of "
                    + "it and otherwise the heap, which costs more CPU. Raise -XX:MaxDirectMemorySize", maxBytes);
            return null;
        }
    }

    long usedBytes() {
        return usedBytes.get();
    }
}
