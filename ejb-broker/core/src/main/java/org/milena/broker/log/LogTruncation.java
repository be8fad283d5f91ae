package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.utils.Utils;

/**
 * Truncates a log's tail or the whole log, as a follower does with records that its leader does not have. Each operation takes the maintenance lock
 * of the {@link SegmentedLog} first, and then the log's main lock. An I/O error takes the log directory offline.
 */
final class LogTruncation {

    private interface Step {
        void run() throws IOException;
    }

    private final SegmentedLog log;
    private final ConcurrentSkipListMap<Long, LogSegment> segments;
    private final Object maintenanceLock;
    private final Object lock;

    LogTruncation(SegmentedLog log, ConcurrentSkipListMap<Long, LogSegment> segments, Object maintenanceLock, Object lock) {
        this.log = log;
        this.segments = segments;
        this.maintenanceLock = maintenanceLock;
        this.lock = lock;
    }

    /**
     * Removes all records from {@code offset} on; does nothing if the log ends at or before it. If the offset is inside a batch, the whole batch is
     * removed. If the offset is below the log start offset, the log becomes empty and starts at that offset. If it is among the remote records,
     * the log becomes empty at its start offset, because the producers as of that offset are unknown.
     */
    void truncateTo(long offset) {
        synchronized (maintenanceLock) {
            synchronized (lock) {
                log.ensureOpen();
                if (offset >= log.logEndOffset()) {
                    return;
                }
                long end = endAfterTruncation(offset);
                long start = Math.min(log.logStartOffset(), offset);
                if (end < start || offset < log.tier().localFrom()) {
                    runTruncation(0, () -> clearAndStartAt(start));
                } else {
                    runTruncation(end, () -> truncate(offset, end));
                }
            }
        }
    }

    /**
     * Returns the log end offset after a truncation to {@code offset}. The result is below {@code offset} if that offset is inside a batch, or in a
     * gap between the offsets of two batches. A log end offset beyond the last stored batch would look like corruption after a crash.
     */
    private long endAfterTruncation(long offset) {
        Long floor = segments.lowerKey(offset);
        try {
            return floor == null ? offset : segments.get(floor).endAfterTruncation(offset);
        } catch (IOException e) {
            throw log.directory().fail("a truncation of " + log.topicPartition(), e);
        }
    }

    /** Deletes all records and producer snapshots. The empty log then starts at {@code offset}. */
    void restartAt(long offset) {
        synchronized (maintenanceLock) {
            synchronized (lock) {
                log.ensureOpen();
                runTruncation(0, () -> clearAndStartAt(offset));
            }
        }
    }

    /** See {@link RemoteTier#skipTo}. */
    boolean skipTo(ReplicaStart start, long expectedEnd) {
        synchronized (maintenanceLock) {
            synchronized (lock) {
                log.ensureOpen();
                if (log.logEndOffset() != expectedEnd || start.offset() <= expectedEnd) {
                    return false;
                }
                commitSkip(start);
                try {
                    List<LogSegment> removed = List.copyOf(segments.values());
                    LogSegment first = new LogSegment(log.directory().files(), log.path(), start.offset(), true, log.nowMs());
                    first.create();
                    segments.put(start.offset(), first);
                    log.removals().detach(removed);
                    log.endAt(start.logStartOffset(), start.offset());
                    log.removals().discardFront(removed, log.nowMs());
                    return true;
                } catch (IOException e) {
                    throw log.directory().fail("moving " + log.topicPartition() + " to the end of its remote records", e);
                }
            }
        }
    }

    /** Until the marker is written, recovery ignores the snapshot and the epochs, because they lie beyond the end of the log. */
    private void commitSkip(ReplicaStart start) {
        EpochHistory before = log.epochs().snapshot();
        Path snapshot = ProducerSnapshots.file(log.path(), start.offset());
        try {
            log.directory().disk().replace(snapshot, start.producerSnapshot().hasRemaining() ? Utils.toArray(start.producerSnapshot())
                    : ProducerSnapshots.encode(List.of()), true);
            log.epochs().replace(start.epochs());
            log.tier().commit(start.logStartOffset(), start.offset());
        } catch (IOException e) {
            log.epochs().replace(before);
            throw log.directory().failed("storing where the remote records of " + log.topicPartition() + " end", e);
        }
    }

    /** @param retainedEnd the offset below which records are kept, or 0 if none are. The recovery point and cleaner checkpoint are lowered to it */
    private void runTruncation(long retainedEnd, Step step) {
        FileLogDirectory directory = log.directory();
        log.flushes().truncating(retainedEnd); // lowers the recovery point in memory
        directory.checkpoints().lowerRecoveryPoint(log); // must come first, or the next start would find records missing below the recovery point
        try {
            step.run();
            directory.truncated(log.topicPartition(), retainedEnd); // lowers the cleaner checkpoint
        } catch (IOException e) {
            throw directory.fail("a truncation of " + log.topicPartition(), e);
        } finally {
            log.location().truncated(retainedEnd);
        }
    }

    /** Removes the records from {@code offset} on, and sets the log end offset to {@code end}, the result of {@link #endAfterTruncation}. */
    private void truncate(long offset, long end) throws IOException {
        Long floor = segments.lowerKey(offset);
        if (floor == null) {
            replaceAllSegments(offset);
            log.endAt(Math.min(log.logStartOffset(), offset), offset);
            return;
        }
        List<LogSegment> removed = new ArrayList<>(segments.tailMap(floor, false).values());
        removed.forEach(segment -> segments.remove(segment.baseOffset()));
        log.removals().discard(removed, log.nowMs());
        segments.get(floor).truncateTo(offset, log.config().indexIntervalBytes());
        log.endAt(log.logStartOffset(), end);
    }

    private void clearAndStartAt(long offset) throws IOException {
        replaceAllSegments(offset);
        Disk disk = log.directory().disk();
        for (long snapshot : ProducerLoader.snapshots(disk, log.path())) {
            disk.delete(ProducerSnapshots.file(log.path(), snapshot));
        }
        log.tier().forget();
        log.endAt(offset, offset); // sets the log start offset and the log end offset
        log.gaps().restarted(); // tells the tracker of offset gaps that the log is empty
    }

    /** Replaces all segments with one empty segment that starts at {@code offset}. */
    private void replaceAllSegments(long offset) throws IOException {
        // After a crash, a tiered log takes whatever precedes its first segment to be in remote storage. So that segment goes last.
        List<LogSegment> removed = new ArrayList<>(log.tier().localFrom() > 0 ? segments.descendingMap().values() : segments.values());
        segments.clear();
        LogSegment first = new LogSegment(log.directory().files(), log.path(), offset, true, log.nowMs());
        log.removals().discard(removed, log.nowMs());
        first.create();
        segments.put(offset, first);
    }
}
