package org.milena.broker.log;

import java.nio.ByteBuffer;

/**
 * The checksums of a segment's four files. That of an index is null while it is not known, as in a log of an earlier release.
 *
 * @param batches the sum of {@link #ofBatch} over all batches, or {@link #UNKNOWN}. It covers the offsets, which no batch's own CRC does
 */
public record SegmentChecksums(long batches, FileChecksum offsetIndex, FileChecksum timeIndex, FileChecksum transactionIndex) {

    static final long UNKNOWN = -1;

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** Returns 32 bits, so that no sum is negative. */
    public static long ofBatch(long lastOffset, int crc) {
        return ((lastOffset * GOLDEN_RATIO + crc) * GOLDEN_RATIO) >>> Integer.SIZE;
    }

    static long ofBatch(ByteBuffer buffer, int at) {
        int field = BatchHeader.magic(buffer, at) < 2 ? BatchHeader.OLD_CRC : BatchHeader.CRC;
        return ofBatch(BatchHeader.lastOffset(buffer, at), buffer.getInt(at + field));
    }
}
