package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Writes another replica's batches over a {@link DamagedRange}. A batch that compaction has not touched has the same bytes on every replica, so it
 * fits exactly, and no index changes. A write that a crash tears leaves damage where damage was. The log's maintenance lock is held.
 */
record SegmentPatch(LogSegment segment, SegmentCheck.Rules rules, DamagedRange range) {

    /** What is left of a range that needs no more batches. */
    static DamagedRange done(DamagedRange range) {
        return new DamagedRange(range.segment(), range.endPosition(), range.endPosition(), range.endOffset(), range.endOffset(), range.cause());
    }

    /** See {@link LogIntegrity#patch}. */
    Optional<DamagedRange> apply(ByteBuffer fetched) throws IOException {
        ByteBuffer batches = fetched.slice();
        int length = 0;
        long nextOffset = range.firstOffset();
        while (nextOffset < range.endOffset() && isWhole(batches, length)) {
            if (!continuesAt(nextOffset, batches, length)) {
                return Optional.empty();
            }
            nextOffset = BatchHeader.lastOffset(batches, length) + 1;
            length += BatchHeader.size(batches, length);
        }
        long endPosition = (long) range.position() + length;
        boolean fillsRange = endPosition == range.endPosition() && nextOffset == range.endOffset();
        // In a log with gaps, this replica may have had fewer batches there. Only the size of the whole range shows that it had not.
        boolean fits = fillsRange || rules.isDense() && endPosition <= segment.size();
        if (length == 0 || !fits) {
            return Optional.empty();
        }
        segment.overwrite(batches.limit(length), range.position());
        if (nextOffset >= range.endOffset() || endPosition >= range.endPosition()) {
            return Optional.of(done(range));
        }
        return Optional.of(new DamagedRange(range.segment(), (int) endPosition, range.endPosition(), nextOffset, range.endOffset(), range.cause()));
    }

    private static boolean isWhole(ByteBuffer batches, int at) {
        int left = batches.limit() - at;
        return left >= BatchHeader.SIZE && BatchHeader.size(batches, at) >= BatchHeader.SIZE && BatchHeader.size(batches, at) <= left;
    }

    /** The checksum is left to the check of the whole segment, which follows every repair. */
    private boolean continuesAt(long offset, ByteBuffer batches, int at) {
        boolean isUncompacted = BatchHeader.magic(batches, at) == 2
                && BatchHeader.recordCount(batches, at) == BatchHeader.lastOffsetDelta(batches, at) + 1;
        return isUncompacted && BatchHeader.baseOffset(batches, at) == offset && rules.violation(batches, at) == null;
    }
}
