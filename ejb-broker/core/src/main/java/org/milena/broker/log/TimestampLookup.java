package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.log.PartitionLog.TimestampedOffset;

/**
 * ListOffsets by time: finds the batch by the time indexes, the record by reading that batch. Without locks. It takes the memory of the batch as it
 * is stored, and none for what its records decompress to.
 */
final class TimestampLookup {

    /** The most markers and aborted batches that are skipped to find the time of a record. */
    private static final int MOST_PASSED = 1_000;
    /** Of the records inside a larger batch the first one's time is told. */
    private static final int MOST_BYTES = 64 << 10;

    private final NavigableMap<Long, LogSegment> segments;

    TimestampLookup(NavigableMap<Long, LogSegment> segments) {
        this.segments = segments;
    }

    /** The first record from {@code from} on and below {@code bound} whose timestamp is at least {@code timestamp}. */
    Optional<TimestampedOffset> atOrAfter(long timestamp, long from, long bound) throws IOException {
        for (Map.Entry<Long, LogSegment> entry : segments.entrySet()) {
            LogSegment segment = entry.getValue();
            Map.Entry<Long, LogSegment> next = segments.higherEntry(entry.getKey());
            boolean behind = next != null && next.getKey() <= from;
            if (behind || segment.maxTimestamp() < timestamp) {
                continue;
            }
            int relative = segment.times().valueAtFloor(timestamp - 1);
            long start = Math.max(from, segment.baseOffset() + Math.max(0, relative));
            Optional<TimestampedOffset> found = scan(segment, start, from, bound, timestamp);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<TimestampedOffset> scan(LogSegment segment, long start, long from, long bound, long timestamp) throws IOException {
        int position = segment.floorPosition(start);
        int size = segment.size();
        BatchPosition batch = segment.walkTo(position, start, size);
        while (batch != null && batch.baseOffset() < bound) {
            TimestampedOffset found = first(segment, batch, timestamp, from, bound);
            if (found != null) {
                return Optional.of(found);
            }
            batch = segment.walkTo(batch.position() + batch.size(), start, size);
        }
        return Optional.empty();
    }

    /**
     * The timestamp of the first record in [from, bound) that is neither a marker nor aborted; empty if there is none, and -1 if too many batches
     * precede it. Reads batch headers, and one small batch at most.
     *
     * @param aborted the aborted transactions that overlap the range
     */
    OptionalLong ofFirst(long from, long bound, List<AbortedTransactions.Entry> aborted) throws IOException {
        Long floor = segments.floorKey(from);
        int passed = 0;
        for (LogSegment segment : segments.tailMap(floor == null ? from : floor, true).values()) {
            int size = segment.size();
            BatchPosition batch = segment.walkTo(segment.floorPosition(from), from, size);
            while (batch != null && batch.baseOffset() < bound) {
                OptionalLong found = passed++ == MOST_PASSED ? OptionalLong.of(RecordBatch.NO_TIMESTAMP)
                        : ofFirst(segment, batch, from, bound, aborted);
                if (found.isPresent()) {
                    return found;
                }
                batch = segment.walkTo(batch.position() + batch.size(), from, size);
            }
        }
        return OptionalLong.empty();
    }

    private static OptionalLong ofFirst(LogSegment segment, BatchPosition batch, long from, long bound, List<AbortedTransactions.Entry> aborted)
            throws IOException {
        ByteBuffer header = header(segment, batch);
        if (BatchHeader.magic(header, 0) == 2
                && (BatchHeader.control(header, 0) || BatchHeader.recordCount(header, 0) == 0 || isAborted(header, aborted))) {
            return OptionalLong.empty();
        }
        if (from <= batch.baseOffset() || batch.size() > MOST_BYTES) {
            return OptionalLong.of(BatchHeader.firstTimestamp(header, 0));
        }
        TimestampedOffset found = first(segment, batch, Long.MIN_VALUE, from, bound);
        return found == null ? OptionalLong.empty() : OptionalLong.of(found.timestamp());
    }

    private static boolean isAborted(ByteBuffer header, List<AbortedTransactions.Entry> aborted) {
        long offset = BatchHeader.baseOffset(header, 0);
        return BatchHeader.transactional(header, 0) && aborted.stream().anyMatch(transaction ->
                transaction.producerId() == BatchHeader.producerId(header, 0) && transaction.firstOffset() <= offset
                        && offset <= transaction.lastOffset());
    }

    static ByteBuffer header(LogSegment segment, BatchPosition batch) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(Math.min(BatchHeader.SIZE, batch.size()));
        Disk.Handle handle = segment.log().acquire();
        try {
            segment.content().read(handle, header, batch.position(), LogCache.Use.LOOKUP);
        } finally {
            segment.log().release();
        }
        return header;
    }

    /** The first record with the largest timestamp in [from, bound). */
    Optional<TimestampedOffset> largest(long from, long bound) throws IOException {
        TimestampedOffset best = null;
        for (Map.Entry<Long, LogSegment> entry : segments.headMap(bound).entrySet()) {
            LogSegment segment = entry.getValue();
            Map.Entry<Long, LogSegment> next = segments.higherEntry(entry.getKey());
            boolean behind = next != null && next.getKey() <= from;
            long timestamp = segment.maxTimestamp();
            if (behind || timestamp < 0 || best != null && timestamp <= best.timestamp()) {
                continue;
            }
            long offset = segment.offsetOfMaxTimestamp();
            TimestampedOffset here = offset >= from && offset < bound ? indexed(segment, offset, timestamp, from, bound) : null;
            if (here == null) {
                here = inRange(segment, from, bound);
            }
            if (here != null && (best == null || here.timestamp() > best.timestamp())) {
                best = here;
            }
        }
        return Optional.ofNullable(best);
    }

    /**
     * The record that the time index tells of. Null where it tells of none that exists: Kafka's compaction counts batches that
     * have lost all their records, and so did that of earlier versions.
     */
    private static TimestampedOffset indexed(LogSegment segment, long offset, long timestamp, long from, long bound) throws IOException {
        BatchPosition batch = segment.walkTo(segment.floorPosition(offset), offset, segment.size());
        return batch == null ? null : first(segment, batch, timestamp, from, bound);
    }

    /** What the index tells of can't be seen, or is no more: look at every batch. */
    private static TimestampedOffset inRange(LogSegment segment, long from, long bound) throws IOException {
        int size = segment.size();
        TimestampedOffset best = null;
        BatchPosition batch = segment.walkTo(segment.floorPosition(from), from, size);
        while (batch != null && batch.baseOffset() < bound) {
            best = later(segment, batch, best, from, bound);
            batch = segment.walkTo(batch.position() + batch.size(), from, size);
        }
        return best;
    }

    /** The first record of the batch in [from, bound) that is as late as {@code timestamp}, or null. */
    private static TimestampedOffset first(LogSegment segment, BatchPosition position, long timestamp, long from, long bound) throws IOException {
        MutableRecordBatch batch = read(segment, position, timestamp);
        return batch == null ? null : RecordTimestamps.first(batch, timestamp, from, bound);
    }

    /** The first with the largest timestamp of the batch's records in [from, bound), if it is later than {@code best}; else that one. */
    private static TimestampedOffset later(LogSegment segment, BatchPosition position, TimestampedOffset best, long from, long bound)
            throws IOException {
        MutableRecordBatch batch = read(segment, position, best == null ? 0 : best.timestamp() + 1);
        return batch == null ? best : RecordTimestamps.later(batch, best, from, bound);
    }

    /** The batch as it is stored, or null when none of its records is as late as {@code timestamp}. */
    private static MutableRecordBatch read(LogSegment segment, BatchPosition batch, long timestamp) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(Math.min(BatchHeader.SIZE, batch.size()));
        ByteBuffer bytes;
        Disk.Handle handle = segment.log().acquire();
        try {
            segment.content().read(handle, header, batch.position(), LogCache.Use.LOOKUP);
            if (BatchHeader.largestRecordTimestamp(header, 0) < timestamp) {
                return null;
            }
            bytes = ByteBuffer.allocate(batch.size());
            segment.content().read(handle, bytes, batch.position(), LogCache.Use.LOOKUP);
        } finally {
            segment.log().release();
        }
        MutableRecordBatch read = MemoryRecords.readableRecords(bytes.flip()).batches().iterator().next();
        if (!read.isValid()) {
            throw segment.damaged(batch.position(), "a batch of " + batch.size() + " bytes whose CRC does not match");
        }
        return read;
    }
}
