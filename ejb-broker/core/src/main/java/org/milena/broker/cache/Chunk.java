package org.milena.broker.cache;

import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;

/**
 * The unit of the {@link SegmentCache}: whole, consecutive batches of one segment file. A chunk grows in an array on the heap, is sealed (closed to
 * further batches and given its key), and is then moved into a {@link ChunkStore}.
 *
 * <p>Threading: a chunk grows and is sealed under the monitor of its segment. Readers take no lock: they read the length first, then the bytes.
 */
final class Chunk {

    /** A chunk counts for at least this many bytes, so that the cache's size limit also bounds the heap used by the index of chunks. */
    private static final int MIN_WEIGHT = 4096;
    private static final int LEADER_EPOCH_OFFSET = 12;
    private static final int CRC_OFFSET = 17;
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final SegmentChunks segment;
    /** The position of the first batch in the segment file. */
    private final int position;
    private final long firstOffset;
    /** A running hash of the batches added so far, which becomes part of the {@link ChunkKey}. */
    private long fingerprint;
    private volatile int length;
    /** The batches, followed by unused capacity. Null once the chunk has been moved into a store or discarded. */
    private volatile byte[] heapArray;
    /** Null until the chunk is sealed. */
    private volatile ChunkKey key;
    private volatile ChunkStore store;
    private volatile boolean isUnindexed;
    /** The eviction order: the chunk with the lowest value is evicted first. Used only by the cache's worker thread. */
    private long evictionOrder;
    /** The size of the value in the store, including padding. Used only by the cache's worker thread. */
    private int storedBytes;

    /** Creates an empty chunk, to which batches will be added. */
    Chunk(SegmentChunks segment, int position, long firstOffset, byte[] heap) {
        this.segment = segment;
        this.position = position;
        this.firstOffset = firstOffset;
        this.heapArray = heap;
    }

    /** Creates a chunk for a value that is already in a store. */
    Chunk(SegmentChunks segment, int position, ChunkKey key) {
        this.segment = segment;
        this.position = position;
        this.firstOffset = key.firstOffset();
        this.length = key.length();
        this.key = key;
    }

    /** Extends a fingerprint with the leader epoch and the CRC of the batch at {@code batchPosition}. */
    static long fingerprint(long previous, ByteBuffer batches, int batchPosition) {
        return (previous ^ ((long) batches.getInt(batchPosition + LEADER_EPOCH_OFFSET) << Integer.SIZE
                | batches.getInt(batchPosition + CRC_OFFSET) & 0xffffffffL)) * HASH_MULTIPLIER + 1;
    }

    /** Copies the content into a larger array, and returns the previous array. */
    byte[] growInto(byte[] larger) {
        byte[] previous = heapArray;
        System.arraycopy(previous, 0, larger, 0, length);
        heapArray = larger;
        return previous;
    }

    /** Appends the batch at {@code batchPosition}. The caller must have made room for its {@code size} bytes in the heap array. */
    void add(ByteBuffer batches, int batchPosition, int size) {
        batches.get(batchPosition, heapArray, length, size);
        fingerprint = fingerprint(fingerprint, batches, batchPosition);
        length += size;
    }

    /** Gives the chunk its key. No batch may be added afterwards. */
    void seal(Uuid topicId, int partition) {
        key = new ChunkKey(topicId, partition, firstOffset, length, fingerprint);
    }

    /** Records which store holds the chunk and the size of the value there; null and 0 if the chunk has left its store. */
    void setStore(ChunkStore newStore, int bytes) {
        store = newStore;
        storedBytes = bytes;
    }

    void clearHeap() {
        heapArray = null;
    }

    /** Records that the chunk has been removed from its segment's index. */
    void markUnindexed() {
        isUnindexed = true;
    }

    boolean isUnindexed() {
        return isUnindexed;
    }

    SegmentChunks segment() {
        return segment;
    }

    int position() {
        return position;
    }

    int length() {
        return length;
    }

    /** Returns the position in the segment file after the last batch. */
    int end() {
        return position + length;
    }

    byte[] heapArray() {
        return heapArray;
    }

    ChunkKey key() {
        return key;
    }

    /** Returns the store that holds the chunk, or null if there is none. */
    ChunkStore store() {
        return store;
    }

    /** Returns the bytes that this chunk counts toward the cache's size limit. */
    int weight() {
        return Math.max(MIN_WEIGHT, storedBytes);
    }

    long evictionOrder() {
        return evictionOrder;
    }

    void setEvictionOrder(long evictionOrder) {
        this.evictionOrder = evictionOrder;
    }
}
