package org.milena.broker.log;

import java.io.IOException;
import org.apache.kafka.common.TopicPartition;

/**
 * The durable half of a log: what is known to be on disk, and what brings more of it there. Shares the log's two locks, see
 * {@link SegmentedLog}.
 */
final class LogFlushes {

    private final SegmentedLog log;
    private final TopicPartition partition;
    private final ProducerStates producers;
    private final Object maintenance;
    private final Object lock;
    private volatile long recoveryPoint;
    private volatile long lastFlushMs;
    /** Base offset of the first segment that {@link #flush} has not finished with. Guarded by {@code maintenance}. */
    private long flushFrom;
    /** The last flush found no space for some index. */
    private volatile boolean unfinished;
    /** Guarded by {@code lock}. */
    private long lastSnapshotOffset;
    /** Log end and size of the active segment at the last {@link #mark}. Guarded by {@code maintenance}. */
    private long lastMark = -1;
    private long markedSize;

    LogFlushes(SegmentedLog log, ProducerStates producers, Object maintenance, Object lock,
               long lastSnapshotOffset, long recoveryPoint, long flushFrom, long nowMs) {
        this.log = log;
        this.partition = log.topicPartition();
        this.producers = producers;
        this.maintenance = maintenance;
        this.lock = lock;
        this.lastSnapshotOffset = lastSnapshotOffset;
        this.recoveryPoint = recoveryPoint;
        this.flushFrom = flushFrom;
        this.lastFlushMs = nowMs;
    }

    long recoveryPoint() {
        return recoveryPoint;
    }

    void flush() {
        synchronized (maintenance) {
            log.ensureOpen();
            long end = log.logEndOffset();
            LogSegment last = log.active();
            boolean finished = true;
            try {
                for (LogSegment segment : log.segmentsFrom(flushFrom)) {
                    boolean sealed = segment.baseOffset() < last.baseOffset();
                    finished &= segment.flush(sealed);
                    if (finished) {
                        flushFrom = segment.baseOffset();
                    }
                    if (segment == last) {
                        break;
                    }
                }
                if (!finished) {
                    log.directory().reserve().release("no space for an index of " + partition);
                }
            } catch (IOException e) {
                throw log.directory().fail("a flush of " + partition, e);
            }
            unfinished = !finished;
            requestCheckIfPending();
            if (finished) { // else a start would take the indexes for complete
                recoveryPoint = Math.max(recoveryPoint, end);
            }
            lastFlushMs = log.nowMs();
        }
    }

    /** Everything to disk, a producer snapshot at the end, all files closed. */
    void close() throws IOException {
        flush();
        synchronized (maintenance) {
            synchronized (lock) {
                finish();
                writeSnapshot(log.logEndOffset());
                log.epochs().write(true);
                LogSegment active = log.active();
                if (active.size() > 0) {
                    active.notePrefix(log.logEndOffset());
                    active.seal();
                    active.offsets().persist(true, false);
                    active.times().persist(true, false);
                }
                log.manifest().close();
                log.closeFiles();
            }
        }
    }

    /**
     * The last flush, of what came while the one before was under way. Nobody appends any more.
     *
     * @throws Disk.FullException not all that a start needs is on disk
     */
    private void finish() throws IOException {
        flush();
        if (unfinished) {
            throw new Disk.FullException("no space for the indexes of " + partition, null);
        }
    }

    /**
     * Lets a start after a crash begin here instead of at the beginning of the active segment, which may be gigabytes away: brings
     * the log to disk and keeps its indexes and producers beside it. Does nothing until a sixteenth of a segment has been appended
     * since, so that it costs less than the rolls do.
     */
    void mark() {
        synchronized (maintenance) {
            long marked = lastMark >= log.active().baseOffset() ? markedSize : 0;
            if (!log.isOpen() || log.directory().full() || log.active().size() - marked < log.config().segmentBytes() / 16) {
                return;
            }
            LogSegment segment;
            byte[] snapshot;
            long end;
            long size;
            synchronized (lock) {
                segment = log.active();
                end = log.logEndOffset();
                size = segment.size();
                segment.notePrefix(end);
                snapshot = producers.snapshot();
            }
            try {
                segment.mark();
                writeSnapshot(end, snapshot);
                if (lastMark >= 0 && lastMark < end && !log.hasSegment(lastMark)) {
                    log.directory().disk().delete(ProducerSnapshots.file(log.path(), lastMark));
                }
            } catch (IOException e) {
                throw log.directory().failed("marking the recovery point of " + partition, e);
            }
            lastMark = end;
            markedSize = size;
            flush();
        }
    }

    /** Must follow each change that can make this log {@link #due}, because the periodic check runs only on request. */
    void requestCheckIfPending() {
        if (unfinished || log.config().flushMs() != Long.MAX_VALUE && recoveryPoint < log.logEndOffset()) {
            log.directory().requestFlushCheck();
        }
    }

    boolean due(long nowMs) {
        return recoveryPoint < log.logEndOffset() && nowMs - lastFlushMs >= log.config().flushMs() || unfinished && !log.directory().full();
    }

    /** Puts the leader epochs and the manifest on disk, if they have changed. */
    void keepEpochs() {
        synchronized (maintenance) {
            if (log.isOpen()) {
                try {
                    log.integrity().onCheckpoint();
                    log.epochs().write(true);
                    log.manifest().update();
                } catch (IOException e) {
                    throw log.directory().failed("writing the leader epochs of " + log.topicPartition(), e);
                }
            }
        }
    }

    /** Keeps the producers as of {@code offset}, the log end. Holds {@code lock}. */
    void writeSnapshot(long offset) throws IOException {
        if (offset > lastSnapshotOffset) {
            writeSnapshot(offset, producers.snapshot());
            lastSnapshotOffset = offset;
        }
    }

    /** The producers as of the log end. Holds {@code lock}. */
    byte[] producerSnapshot() {
        return producers.snapshot();
    }

    /** One at a time: a mark and the roll behind it may write the same file, by way of the same temporary one. */
    private synchronized void writeSnapshot(long offset, byte[] snapshot) throws IOException {
        log.directory().disk().replace(ProducerSnapshots.file(log.path(), offset), snapshot, false);
    }

    // ---- the log's segments changed; {@code maintenance} is held

    void frontRemoved(long firstBaseOffset) {
        flushFrom = Math.max(flushFrom, firstBaseOffset);
    }

    void replaced(long baseOffsetAtFlush) {
        flushFrom = baseOffsetAtFlush;
    }

    /** The log's files were replaced by copies that are completely on disk. */
    void moved() {
        recoveryPoint = log.logEndOffset();
        flushFrom = log.active().baseOffset();
        unfinished = false;
    }

    long flushFrom() {
        return flushFrom;
    }

    /** Before a truncation: nothing above is known to be on disk any more. */
    void truncating(long offset) {
        recoveryPoint = Math.min(recoveryPoint, offset);
    }

    void truncated(long offset, long activeBaseOffset) {
        flushFrom = Math.min(flushFrom, activeBaseOffset);
        lastSnapshotOffset = Math.min(lastSnapshotOffset, offset);
        lastMark = -1;
    }
}
