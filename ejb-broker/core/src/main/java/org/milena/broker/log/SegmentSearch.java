package org.milena.broker.log;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;

/**
 * Finds ranges to read in a list of segments. Takes no lock but the tail cache's.
 *
 * <p>Where a large range ends, the index tells. To look into the log there, ahead of the transfer that follows, would make the kernel take
 * the consumer's reads for random ones: without its read-ahead a byte that comes from the disk costs half as much again.
 */
final class SegmentSearch {

    /** A range ends at most this fraction of it before it must. */
    private static final int PART_GIVEN_UP = 8;

    private final SegmentedLog log;
    private final NavigableMap<Long, LogSegment> segments;
    private final TailCache tail;

    SegmentSearch(SegmentedLog log, NavigableMap<Long, LogSegment> segments, TailCache tail) {
        this.log = log;
        this.segments = segments;
        this.tail = tail;
    }

    /** {@code upperBound} lies at or below the log end, {@code offset} below it. */
    SegmentRead read(long offset, int maxBytes, long upperBound, long logEnd, boolean minOneBatch) throws IOException {
        Map.Entry<Long, LogSegment> entry = segments.floorEntry(offset);
        if (entry == null) {
            entry = segments.ceilingEntry(offset);
        }
        while (entry != null && entry.getKey() < upperBound) {
            Map.Entry<Long, LogSegment> next = segments.higherEntry(entry.getKey());
            LogSegment segment = entry.getValue();
            DamagedRange damage = segment.damageFrom(offset);
            if (damage != null && damage.firstOffset() <= offset) {
                throw segment.knownDamage(damage);
            }
            BatchPosition start = first(segment, offset, damage == null ? segment.size() : damage.position());
            boolean isFound = start != null && start.size() > 0;
            if (entry.getKey() <= offset && (!isFound || start.baseOffset() > offset) && isMissing(segment, start, offset)) {
                throw segment.damaged(isFound ? start.position() : segment.size(), "no batch holds offset " + offset);
            }
            if (isFound) {
                ensurePossible(segment, start, offset, logEnd);
                return read(segment, next, damage, start, offset, maxBytes, upperBound, minOneBatch);
            }
            // Compaction took the segment's end.
            entry = next;
        }
        return new SegmentRead(offset, false);
    }

    /** A batch of an old format names only its last offset. A follower's log may have been truncated during the search. */
    private boolean isMissing(LogSegment segment, BatchPosition next, long offset) throws IOException {
        if (!log.gaps().isDense() || offset >= log.logEndOffset() || !log.has(segment)) {
            return false;
        }
        return next == null || next.size() > 0 && BatchHeader.magic(TimestampLookup.header(segment, next), 0) == 2;
    }

    /** Else a damaged header would let a consumer wait for ever for a batch that seems to reach above the bound. */
    private static void ensurePossible(LogSegment segment, BatchPosition batch, long offset, long logEnd) {
        if (batch.baseOffset() <= offset && batch.lastOffset() >= logEnd) {
            throw segment.damaged(batch.position(), "a batch claims offsets " + batch.baseOffset() + " to " + batch.lastOffset()
                    + ", but the log ends at " + logEnd);
        }
    }

    private SegmentRead read(LogSegment segment, Map.Entry<Long, LogSegment> next, DamagedRange damage, BatchPosition start, long offset,
                             int maxBytes, long upperBound, boolean minOneBatch) throws IOException {
        int size = damage == null ? segment.size() : damage.position();
        long endOffset = damage != null ? damage.firstOffset() : next != null ? next.getKey() : Long.MAX_VALUE;
        if (start.lastOffset() >= upperBound) {
            return new SegmentRead(offset, false);
        }
        if (start.size() > maxBytes && !minOneBatch) {
            return new SegmentRead(offset, true);
        }
        boolean whole = endOffset <= upperBound;
        int limit = whole ? size : endBefore(segment, start, maxBytes, upperBound, size);
        int end = limit;
        if (limit - start.position() > maxBytes) {
            end = Math.max(start.position() + start.size(), boundary(segment, start.position(), start.position() + maxBytes, limit));
        }
        long availableTo = whole ? endOffset : upperBound;
        return new SegmentRead(log.integrity(), segment, start.position(), end - start.position(), start.baseOffset(), limit, availableTo,
                end < limit || availableTo < upperBound);
    }

    private BatchPosition first(LogSegment segment, long offset, int size) throws IOException {
        BatchPosition cached = tail.find(segment.baseOffset(), offset);
        return cached != null ? cached : segment.walkToFetch(segment.floorPosition(offset), offset, size);
    }

    /** Position of the first batch that reaches {@code upperBound}, or of any before it that lies behind all that is to be read. */
    private int endBefore(LogSegment segment, BatchPosition start, int maxBytes, long upperBound, int size) throws IOException {
        int indexed = segment.floorPosition(upperBound);
        if (indexed - start.position() > Math.max(maxBytes, start.size())) {
            return indexed;
        }
        BatchPosition first = first(segment, upperBound, size);
        return first == null ? size : first.position();
    }

    /** The end of the last batch that ends at or before {@code target}, or a little less where the index tells it. */
    private static int boundary(LogSegment segment, int from, int target, int limit) throws IOException {
        int indexed = segment.offsets().floorValue(target);
        if (indexed > from && target - indexed <= (target - from) / PART_GIVEN_UP) {
            return indexed;
        }
        return segment.lastBoundary(Math.max(from, indexed), target, limit);
    }
}
