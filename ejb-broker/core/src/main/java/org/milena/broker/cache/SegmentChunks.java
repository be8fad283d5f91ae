package org.milena.broker.cache;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.Records;
import org.milena.broker.log.CachedSegment;
import org.milena.broker.log.LogCache.Use;

/**
 * The index of the cached {@linkplain Chunk chunks} of one segment file, by file position. Chunks never overlap. Appended batches are added to the
 * last chunk until that chunk is sealed, which closes it to further batches.
 *
 * <p>Threading: the monitor is held to change the index and to copy an append, never while a store is used. Readers take no lock.
 */
final class SegmentChunks implements CachedSegment {

    /** Larger batches are not cached. */
    private static final int MAX_BATCH_BYTES = 2 << 20;
    private static final int MIN_CAPACITY = 512;

    private final SegmentCache cache;
    private final Uuid topicId;
    private final int partition;
    private final ConcurrentSkipListMap<Integer, Chunk> chunks = new ConcurrentSkipListMap<>();
    /** The chunk that takes appends and that most readers need, or null. */
    private volatile Chunk openChunk;
    /** The length of the previous chunk. The next one starts with twice this capacity, within the size limits, so that it rarely has to grow. */
    private int lastLength;
    private volatile long truncations;
    private boolean closed;

    SegmentChunks(SegmentCache cache, Uuid topicId, int partition) {
        this.cache = cache;
        this.topicId = topicId;
        this.partition = partition;
    }

    @Override
    public void appended(ByteBuffer batches, int position) {
        try {
            add(batches, position);
        } catch (RuntimeException | OutOfMemoryError e) { // If rethrown, the log would count the append as failed and take its directory offline.
            cache.logFailure(e);
        }
    }

    private synchronized void add(ByteBuffer batches, int position) {
        int chunkBytes = cache.maxChunkBytes();
        for (int at = batches.position(); at < batches.limit() && !closed;) {
            int size = Records.LOG_OVERHEAD + batches.getInt(at + Records.SIZE_OFFSET);
            if (makeRoom(position + at - batches.position(), batches.getLong(at), size, chunkBytes)) {
                openChunk.add(batches, at, size);
                if (openChunk.length() + size > chunkBytes) { // another batch of this size would not fit
                    seal(openChunk);
                }
            } else {
                cache.counters().recordSkipped(size);
            }
            at += size;
        }
    }

    /** Ensures that {@link #openChunk} ends at {@code position} and has room for the batch. Returns false if the batch cannot be cached. */
    private boolean makeRoom(int position, long offset, int size, int chunkBytes) {
        if (openChunk != null && (openChunk.end() != position || (long) openChunk.length() + size > chunkBytes)) {
            seal(openChunk);
        }
        if (openChunk == null) {
            int capacity = Math.max(size, Math.min(chunkBytes, Math.max(MIN_CAPACITY, 2 * lastLength)));
            byte[] heap = size > MAX_BATCH_BYTES ? null : cache.allocateHeap(capacity);
            if (heap == null) {
                return false;
            }
            openChunk = new Chunk(this, position, offset, heap);
            chunks.put(position, openChunk);
            cache.onChunkOpened(openChunk);
        } else if (openChunk.length() + size > openChunk.heapArray().length) {
            byte[] larger = cache.allocateHeap(Math.min(chunkBytes, 2 * (openChunk.length() + size)));
            if (larger == null) {
                return false;
            }
            cache.releaseHeap(openChunk.growInto(larger));
        }
        return true;
    }

    /** Seals the chunk and hands it to the cache's worker. Does nothing if the chunk is already sealed. */
    synchronized void seal(Chunk chunk) {
        if (chunk == openChunk) {
            openChunk = null;
            lastLength = chunk.length();
            chunk.seal(topicId, partition);
            cache.onChunkSealed(chunk);
        }
    }

    @Override
    public ByteBuffer bytesAt(int position) {
        Chunk chunk = openChunk;
        if (chunk == null || chunk.position() > position) {
            Map.Entry<Integer, Chunk> floor = chunks.floorEntry(position);
            if (floor == null) {
                return null;
            }
            chunk = floor.getValue();
        }
        int from = position - chunk.position();
        int length = chunk.length();
        byte[] bytes = from < length ? cache.readChunk(chunk) : null;
        return bytes == null ? null : ByteBuffer.wrap(bytes, from, length - from);
    }

    @Override
    public void recordHit(Use use, int bytes) {
        cache.counters().recordHit(use, bytes);
    }

    @Override
    public synchronized void truncated(int end) {
        truncations++;
        if (openChunk != null) {
            seal(openChunk);
        }
        for (Map.Entry<Integer, Chunk> last = chunks.lastEntry(); last != null && last.getValue().end() > end; last = chunks.lastEntry()) {
            removeFromIndex(last.getValue());
            cache.onChunkDropped(last.getValue());
        }
    }

    @Override
    public long truncations() {
        return truncations;
    }

    @Override
    public synchronized void close() {
        closed = true;
        truncated(0);
    }

    /**
     * Adds a chunk that another replica created to the index.
     *
     * @param expectedTruncations the value of {@link #truncations} from before the chunk was located in the file
     * @return the chunk, or null if the file may have changed since then or part of the range is already cached
     */
    synchronized Chunk adopt(ChunkKey key, int position, long expectedTruncations) {
        Map.Entry<Integer, Chunk> previous = chunks.lowerEntry(position + key.length());
        if (closed || expectedTruncations != truncations || previous != null && previous.getValue().end() > position) {
            return null;
        }
        Chunk chunk = new Chunk(this, position, key);
        chunks.put(position, chunk);
        return chunk;
    }

    void removeFromIndex(Chunk chunk) {
        chunk.markUnindexed();
        chunks.remove(chunk.position(), chunk);
    }
}
