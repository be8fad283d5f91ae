package org.milena.broker.log;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.PolicyViolationException;

/**
 * What is taken from a log while it lives: old segments by retention, records by DeleteRecords, the sources of a compaction. Shares the
 * log's two locks, see {@link SegmentedLog}.
 */
final class LogRemovals {

    private static final System.Logger LOG = System.getLogger(LogRemovals.class.getName());

    private final SegmentedLog log;
    private final ConcurrentSkipListMap<Long, LogSegment> segments;
    private final Object maintenance;
    private final Object lock;
    private final RetentionHold hold;
    private final AtomicReference<DeletionHistory> history = new AtomicReference<>(DeletionHistory.EMPTY);

    LogRemovals(SegmentedLog log, ConcurrentSkipListMap<Long, LogSegment> segments, Object maintenance, Object lock) {
        this.log = log;
        this.segments = segments;
        this.maintenance = maintenance;
        this.lock = lock;
        this.hold = new RetentionHold(log, lock);
    }

    RetentionHold hold() {
        return hold;
    }

    DeletionHistory history() {
        return history.get();
    }

    void missed(DeletionHistory.MissedFetch fetch) {
        history.updateAndGet(before -> before.with(fetch));
    }

    /** Holds {@code maintenance}. The history comes first, so that whoever sees the new start also finds its move. */
    private void moveStart(long newStart) {
        if (newStart > log.logStartOffset()) {
            DeletionHistory.Move move = new DeletionHistory.Move(log.nowMs(), log.logStartOffset());
            history.updateAndGet(before -> before.with(move));
        }
        log.moveStart(Math.max(log.logStartOffset(), newStart));
    }

    void advanceLogStart(long newStart) {
        synchronized (maintenance) {
            log.ensureOpen();
            if (log.config().held()) {
                throw new PolicyViolationException("The configuration of topic " + log.topicPartition().topic()
                        + " is unknown: its records are kept until it has been set");
            }
            if (newStart > log.highWatermark()) {
                throw new OffsetOutOfRangeException("Cannot delete records of " + log.topicPartition() + " before offset " + newStart
                        + ": its high watermark is " + log.highWatermark());
            }
            if (newStart > log.firstUnstableOffset()) {
                throw new OffsetOutOfRangeException("Cannot delete records of " + log.topicPartition() + " before offset " + newStart
                        + ": those from offset " + log.firstUnstableOffset() + " on are held back by an open transaction");
            }
            if (newStart > log.logStartOffset()) {
                moveStart(newStart);
            }
        }
    }

    /** If retention waits for groups, this deletes only what is below the log start, and leaves the rest to {@link RetentionHold}. */
    int enforceRetention(long nowMs, long upperBound) {
        LogConfig now = log.config();
        if (now.retentionGroups().isEmpty()) {
            return enforceRetention(now, nowMs, upperBound);
        }
        hold.requestRetention();
        return enforceRetention(now, nowMs, Math.min(upperBound, log.logStartOffset()));
    }

    /** Deletes nothing unless {@code now} is still the log's config. */
    int enforceRetention(LogConfig now, long nowMs, long upperBound) {
        synchronized (maintenance) {
            log.ensureOpen();
            if (now.held()) {
                return 0;
            }
            try {
                long bound = log.tier().ownsRetention(now) ? Math.min(upperBound, log.logStartOffset()) : upperBound;
                return removeDue(now, nowMs, Math.min(bound, log.stableOffset()));
            } catch (IOException e) {
                throw log.directory().failed("the deletion of old segments of " + log.topicPartition(), e);
            }
        }
    }

    /** Takes segments from the front of the log. Holds {@code maintenance}. */
    private int removeDue(LogConfig config, long nowMs, long bound) throws IOException {
        long oldStart = log.logStartOffset();
        if (!log.tier().hasRemoteOnlyRecords() && log.tier().localFrom() > 0) {
            log.manifest().changeSegments(log.tier()::forget);
        }
        List<LogSegment> due;
        synchronized (lock) {
            // Chosen and removed at once: a record that came in between would go with its segment.
            due = Retention.due(segments, log, config, nowMs, Math.min(bound, log.directory().keptFrom(log)));
            if (due.isEmpty() || !config.equals(log.config())) { // a group may have been named meanwhile
                return 0;
            }
            if (due.contains(log.active())) {
                log.directory().reserve().runWithReserve(() -> {
                    log.roll(log.logEndOffset(), nowMs);
                    return null;
                });
            }
            // First the start: a reader that finds it unmoved has missed nothing.
            moveStart(segments.higherKey(due.get(due.size() - 1).baseOffset()));
            detach(due);
        }
        log.manifest().changeSegments(() -> discardFront(due, nowMs));
        logDeletion(due.size(), oldStart, config);
        return due.size();
    }

    /** See {@link RemoteTier#deleteUploaded}. The marker is written without {@code lock}, so that no append waits for it. */
    void removeUploaded(LongSupplier uploadedEnd, boolean mayRoll) {
        synchronized (maintenance) {
            log.ensureOpen();
            if (log.config().held() || log.config().remote().mode() != RemoteLogConfig.Mode.COPY) {
                return;
            }
            try {
                long nowMs = log.nowMs();
                LogSegment active = log.active();
                List<LogSegment> due = Retention.dueLocally(log, nowMs, log.stableOffset());
                long bound = Math.max(log.logStartOffset(), uploadedEnd.getAsLong());
                List<LogSegment> uploaded = due.stream().filter(segment -> endsBy(segment, bound)).toList();
                if (!uploaded.isEmpty()) {
                    log.manifest().changeSegments(() -> removeUploaded(uploaded, nowMs));
                }
                if (mayRoll && due.contains(active)) {
                    rollIfOnly(active, nowMs);
                }
            } catch (IOException e) {
                throw log.directory().failed("the deletion of uploaded segments of " + log.topicPartition(), e);
            }
        }
    }

    private boolean endsBy(LogSegment segment, long offset) {
        Long end = segments.higherKey(segment.baseOffset());
        return end != null && end <= offset;
    }

    private void removeUploaded(List<LogSegment> uploaded, long nowMs) throws IOException {
        long localStart = segments.higherKey(uploaded.get(uploaded.size() - 1).baseOffset());
        log.directory().reserve().runWithReserve(() -> {
            // The producers cannot be rebuilt without the segments.
            log.directory().disk().replace(ProducerSnapshots.file(log.path(), localStart), log.producersAt(localStart), true);
            log.tier().commit(log.logStartOffset(), localStart);
            return null;
        });
        synchronized (lock) {
            detach(uploaded);
        }
        discardFront(uploaded, nowMs);
        LOG.log(System.Logger.Level.INFO, "Deleted {0,number,#} uploaded segment(s) of {1} from the disk. The local start offset is now {2,number,#}",
                uploaded.size(), log.topicPartition(), localStart);
    }

    /** A quiet partition would otherwise keep its last records on the disk until {@code segment.ms}. While uploads lag, a roll would not help. */
    private void rollIfOnly(LogSegment active, long nowMs) throws IOException {
        synchronized (lock) {
            if (segments.size() == 1 && log.active() == active && !log.directory().full()) {
                log.roll(log.logEndOffset(), nowMs);
            }
        }
    }

    /** Takes segments from the front of the log. Holds both locks. */
    void detach(List<LogSegment> front) {
        front.forEach(segment -> segments.remove(segment.baseOffset()));
        log.recountClosedBytes();
        hold.removed(front.stream().mapToLong(LogSegment::size).sum());
    }

    /** Deletes the files of segments after {@link #detach}. Holds {@code maintenance}. */
    void discardFront(List<LogSegment> front, long nowMs) throws IOException {
        log.flushes().frontRemoved(segments.firstKey());
        discard(front, nowMs);
        deleteSnapshots(0, segments.firstKey());
    }

    /** Segments that are no longer part of the log; their files go after {@code file.delete.delay.ms}. */
    void discard(List<LogSegment> removed, long nowMs) throws IOException {
        for (LogSegment segment : removed) {
            segment.discard(log.directory().trash(), nowMs + log.config().fileDeleteDelayMs());
        }
    }

    private void logDeletion(int count, long oldStart, LogConfig config) {
        long start = log.logStartOffset();
        String reason = start == oldStart ? "below the log start offset " + start
                : "by retention (retention.ms=" + config.retentionMs() + ", retention.bytes=" + config.retentionBytes()
                        + "). The log start offset moved from " + oldStart + " to " + start;
        LOG.log(System.Logger.Level.INFO, "Deleted " + count + " segment(s) of " + log.topicPartition() + " " + reason);
    }

    /** Producer snapshots from {@code from} on, below {@code to}: where no segment begins any more, no start needs one. */
    private void deleteSnapshots(long from, long to) throws IOException {
        Disk disk = log.directory().disk();
        for (long offset : ProducerLoader.snapshots(disk, log.path())) {
            if (offset >= from && offset < to) {
                disk.delete(ProducerSnapshots.file(log.path(), offset));
            }
        }
    }

    /**
     * Puts a compacted segment in place of its sources. Readers see the sources until it is there.
     *
     * @return false when a source is no longer part of the log, or it is not to be compacted any more; nothing has changed then
     */
    boolean replace(List<LogSegment> sources, CleanedSegment compacted) {
        // What made a record superfluous must outlive a power cut as surely as its removal: a newer value, or the marker that commits it.
        long flushedBase = log.active().baseOffset();
        log.flush();
        if (log.logStartOffset() > sources.get(0).baseOffset()) { // below it a value may outlive its tombstone, and must not come back in a crash
            log.directory().keepLogStarts();
        }
        synchronized (maintenance) {
            log.ensureOpen();
            if (!log.config().cleanupCompact() || sources.stream().anyMatch(source -> segments.get(source.baseOffset()) != source)) {
                return false;
            }
            try {
                log.gaps().beforeCompaction(flushedBase);
            } catch (IOException e) {
                throw log.directory().failed("a compaction of " + log.topicPartition(), e);
            }
            try {
                log.manifest().changeSegments(() -> swap(sources, compacted));
                return true;
            } catch (IOException e) {
                throw log.directory().fail("the swap of compacted segments of " + log.topicPartition(), e);
            }
        }
    }

    private void swap(List<LogSegment> sources, CleanedSegment compacted) throws IOException {
        LogSegment segment = LogCompaction.swap(log.directory(), log.path(), sources, compacted, log.nowMs(), log.config().fileDeleteDelayMs());
        synchronized (lock) {
            segments.put(segment.baseOffset(), segment);
            sources.subList(1, sources.size()).forEach(source -> segments.remove(source.baseOffset()));
            log.recountClosedBytes();
        }
        log.flushes().replaced(segments.floorKey(log.flushes().flushFrom()));
        deleteSnapshots(segment.baseOffset() + 1, segments.higherKey(segment.baseOffset()));
    }
}
