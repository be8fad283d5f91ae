package org.milena.broker.log;

/**
 * A range of one segment, ready to be sent. Holds a reference on the segment's file until {@link #release()}:
 * retention and roll can't close it meanwhile. Not thread-safe; owned by whoever received it.
 */
public interface LogRead extends org.apache.kafka.common.record.internal.BaseRecords {

    /** Offset of the first batch in the range (it may lie before the offset that was asked for). */
    long startOffset();

    /**
     * The first offset behind the range, at most {@code bound}; exact where it can be had. May block on the disk.
     *
     * @param bound what the read was bounded by
     */
    default long endOffset(long bound) throws java.io.IOException {
        return bound;
    }

    /** True when there is more to be read below the bound than fitted into this. */
    boolean more();

    /** Copies {@code length} bytes starting {@code position} bytes into this range. Positional; blocks on the disk. */
    int read(java.nio.ByteBuffer into, long position) throws java.io.IOException;

    /** Sends up to {@code length} bytes starting {@code position} bytes into this range, zero-copy where the channel can. */
    long transferTo(long position, long length, java.nio.channels.WritableByteChannel target) throws java.io.IOException;

    /**
     * Reads the whole range and checks its batches: their CRCs, offsets and leader epochs.
     * Must be called before the records are parsed or stored.
     * Remote records were checked when they were downloaded.
     *
     * @throws DamagedLogException the scrub then checks the segment at once
     */
    default void verify() {
    }

    /** As {@link #verify()}, for whole batches within the range. The first must hold {@code offset}, unless compaction may have removed it. */
    default void verify(int position, int length, long offset) {
    }

    /**
     * As {@link #verify()}, and compares the batches with the segment's checksum, which shows a valid batch that is not the written one. Must be
     * called before a copy gets a checksum of its own. It may read the whole segment.
     */
    default void verifyForCopy() {
        verify();
    }

    /** Whether {@link #verifyForCopy} has little to read besides this range. If not, the scrub reads the segment soon, and then it has. */
    default boolean prepareCopy() {
        return true;
    }

    /** Whether the records are old enough to come from the disk, rather than from the page cache that they were written to. No I/O. */
    default boolean isCold() {
        return false;
    }

    /** Gives the file reference back. Idempotent. */
    void release();
}
