package org.milena.broker.cache;

import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;

/**
 * Whole batches that follow each other in a segment file. A chunk grows on the heap, is sealed, and then moves into a {@link ChunkStore}.
 *
 * <p>Threading: it grows and is sealed under the monitor of its segment. Readers take no lock: they read the length first, then the bytes.
 */
final class Chunk {

    /** What a chunk counts for at least, so that the limit of bytes also bounds the heap that their index takes. */
    private static final int LEAST_WEIGHT = 4096;
    private static final int EPOCH_AT = 12;
    private static final int CRC_AT = 17;
    private static final long MIX = 0x9E3779B97F4A7C15L;

    private final SegmentChunks segment;
    private final int position;
    private final long firstOffset;
    private long fingerprint;
    private volatile int length;
    /** Null once it is in a store, or given up. */
    private volatile byte[] heap;
    /** Null while it grows. */
    private volatile ChunkKey key;
    private volatile ChunkStore store;
    private volatile boolean isForgotten;
    /** By which the oldest is evicted first; the worker's. */
    private long age;
    /** Of the value in the store; the worker's. */
    private int storedBytes;

    /** An empty one, to which batches are added. */
    Chunk(SegmentChunks segment, int position, long firstOffset, byte[] heap) {
        this.segment = segment;
        this.position = position;
        this.firstOffset = firstOffset;
        this.heap = heap;
    }

    /** One that a store holds already. */
    Chunk(SegmentChunks segment, int position, ChunkKey key) {
        this.segment = segment;
        this.position = position;
        this.firstOffset = key.firstOffset();
        this.length = key.length();
        this.key = key;
    }

    /** Extends a fingerprint by the batch that begins at {@code at}. */
    static long fingerprint(long before, ByteBuffer batches, int at) {
        return (before ^ ((long) batches.getInt(at + EPOCH_AT) << Integer.SIZE | batches.getInt(at + CRC_AT) & 0xffffffffL)) * MIX + 1;
    }

    /** Returns the array that it had before. */
    byte[] growInto(byte[] larger) {
        byte[] before = heap;
        System.arraycopy(before, 0, larger, 0, length);
        heap = larger;
        return before;
    }

    void add(ByteBuffer batches, int at, int size) {
        batches.get(at, heap, length, size);
        fingerprint = fingerprint(fingerprint, batches, at);
        length += size;
    }

    void seal(Uuid topicId, int partition) {
        key = new ChunkKey(topicId, partition, firstOffset, length, fingerprint);
    }

    void movedTo(ChunkStore to, int bytes) {
        store = to;
        storedBytes = bytes;
    }

    void leaveHeap() {
        heap = null;
    }

    /** Its segment's index doesn't lead to it any more. */
    void forgotten() {
        isForgotten = true;
    }

    boolean isForgotten() {
        return isForgotten;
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

    int end() {
        return position + length;
    }

    byte[] heap() {
        return heap;
    }

    ChunkKey key() {
        return key;
    }

    /** Null when it is in none. */
    ChunkStore store() {
        return store;
    }

    int weight() {
        return Math.max(LEAST_WEIGHT, storedBytes);
    }

    long age() {
        return age;
    }

    void setAge(long age) {
        this.age = age;
    }
}
