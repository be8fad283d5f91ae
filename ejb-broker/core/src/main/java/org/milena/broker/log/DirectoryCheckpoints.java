package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;

/**
 * The offset checkpoints of one directory. Entries of partitions that did not open are carried on unchanged: once repaired, they
 * must find their recovery point again. A line that a deleted partition left must never be taken for one of its successor's, since
 * the file knows no topic ids: {@link #forget} rewrites the files before a partition is created whose name they hold.
 */
final class DirectoryCheckpoints {

    private interface Reader {
        /** The offset to be kept for a log, or null for none. */
        Long read(SegmentedLog log) throws IOException;
    }

    /** One file, and what it is going to hold. Guarded by {@code writing}. */
    private final class Checkpoint {
        private final String name;
        private final Reader reader;
        private final Map<TopicPartition, Long> offsets = new HashMap<>();
        private final Set<TopicPartition> written = new HashSet<>();
        /** The file may have other offsets than {@link #offsets}, because a write has failed or is under way. */
        private boolean isDirty;

        Checkpoint(String name, Reader reader) {
            this.name = name;
            this.reader = reader;
        }

        void load() throws IOException {
            try {
                offsets.putAll(OffsetCheckpoint.read(directory.disk(), file()));
            } catch (OffsetCheckpoint.DamagedException e) { // The manifests have what a start needs.
                directory.disk().delete(file());
                directory.damage().onFileRebuilt(file());
            }
            written.addAll(offsets.keySet());
        }

        void collect() throws IOException {
            isDirty = true;
            for (SegmentedLog log : logs.values()) {
                Long offset = reader.read(log);
                if (offset == null) {
                    offsets.remove(log.topicPartition());
                } else {
                    offsets.put(log.topicPartition(), offset);
                }
            }
        }

        void store(TopicPartition partition, Long offset) throws IOException {
            if (offset != null) {
                offsets.put(partition, offset);
            } else {
                offsets.remove(partition);
            }
            if (offset != null || written.contains(partition)) {
                isDirty = true;
                write();
            }
        }

        void lower(TopicPartition partition, long offset) {
            if (offsets.getOrDefault(partition, 0L) > offset) {
                offsets.put(partition, offset);
                isDirty = true;
            }
        }

        void write() throws IOException {
            OffsetCheckpoint.write(directory.disk(), file(), offsets);
            isDirty = false;
            written.clear();
            written.addAll(offsets.keySet());
        }

        private Path file() {
            return directory.path().resolve(name);
        }
    }

    private final FileLogDirectory directory;
    private final Map<TopicPartition, SegmentedLog> logs = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Long> expectedTruncations = new ConcurrentHashMap<>();
    private final Object writing = new Object();
    private final Checkpoint recoveryPoints = new Checkpoint(LogNames.RECOVERY_POINTS, DirectoryCheckpoints::recoveryPoint);
    private final Checkpoint logStarts = new Checkpoint(LogNames.LOG_STARTS, DirectoryCheckpoints::logStart);
    private final Checkpoint highWatermarks = new Checkpoint(LogNames.HIGH_WATERMARKS, SegmentedLog::highWatermark);
    private final List<Checkpoint> all = List.of(recoveryPoints, logStarts, highWatermarks);

    DirectoryCheckpoints(FileLogDirectory directory) {
        this.directory = directory;
    }

    /** What a recovery point vouches for is made durable before it: the epoch history lies in no batch that will be scanned. */
    private static Long recoveryPoint(SegmentedLog log) throws IOException {
        long point = Math.min(log.recoveryPoint(), log.manifest().describedEnd());
        log.epochs().write(true);
        return point;
    }

    /** As Kafka does, only where the first segment does not say the same. */
    private static Long logStart(SegmentedLog log) {
        long start = log.logStartOffset();
        long firstBaseOffset = log.segments().stream().mapToLong(LogSegment::baseOffset).findFirst().orElse(start);
        return log.tier().localFrom() > 0 || start > firstBaseOffset ? start : null;
    }

    /** @param found the partitions that have a directory: what the files say of any other is over */
    void load(Set<TopicPartition> found) throws IOException {
        synchronized (writing) {
            for (Checkpoint checkpoint : all) {
                checkpoint.load();
                checkpoint.offsets.keySet().retainAll(found);
            }
        }
    }

    /** 0 when there is none. */
    long recoveryPoint(TopicPartition partition) {
        return offset(recoveryPoints, partition);
    }

    /** 0 when there is none. */
    long logStart(TopicPartition partition) {
        return offset(logStarts, partition);
    }

    /** 0 when there is none. */
    long highWatermark(TopicPartition partition) {
        return offset(highWatermarks, partition);
    }

    private long offset(Checkpoint checkpoint, TopicPartition partition) {
        synchronized (writing) {
            return checkpoint.offsets.getOrDefault(partition, 0L);
        }
    }

    int logs() {
        return logs.size();
    }

    boolean has(SegmentedLog log) {
        return logs.get(log.topicPartition()) == log;
    }

    void add(SegmentedLog log) {
        logs.put(log.topicPartition(), log);
    }

    /** The partition is not served any more, but there: its lines are carried on. */
    void stepAside(TopicPartition partition) {
        logs.remove(partition);
    }

    /**
     * As {@link #stepAside}, and waits for a checkpoint that may be writing into the log's directory. The current log start offset is carried on,
     * because DeleteRecords may be about to store it. The log's locks are held.
     */
    void suspend(SegmentedLog log) {
        synchronized (writing) {
            logStarts.offsets.compute(log.topicPartition(), (partition, stored) -> logStart(log));
            logs.remove(log.topicPartition());
        }
    }

    /** Stores the offsets of a log whose complete copy is on this disk, before the copy replaces it. The log's locks are held. */
    void expect(SegmentedLog log) throws IOException {
        synchronized (writing) {
            recoveryPoints.store(log.topicPartition(), log.logEndOffset());
            logStarts.store(log.topicPartition(), logStart(log));
            highWatermarks.store(log.topicPartition(), log.highWatermark());
        }
    }

    /** The partition is deleted. Its lines stay in the files until these are written again. */
    void remove(TopicPartition partition) {
        synchronized (writing) {
            logs.remove(partition);
            expectedTruncations.remove(partition);
            all.forEach(checkpoint -> checkpoint.offsets.remove(partition));
        }
    }

    /** Makes sure that no file holds a line of an earlier partition of this name. Blocks on the disk only when one does. */
    void forget(TopicPartition partition) throws IOException {
        synchronized (writing) {
            for (Checkpoint checkpoint : all) {
                checkpoint.offsets.remove(partition);
                if (checkpoint.written.contains(partition)) {
                    checkpoint.write();
                }
            }
        }
    }

    /** See {@link LogDirectory#expectTruncation}. */
    void expectTruncation(TopicPartition partition, long offset) {
        expectedTruncations.merge(partition, offset, Math::min);
    }

    /**
     * Makes sure that the stored recovery point is not above the log's. A write also covers the expected truncations. It raises no recovery point,
     * because that takes two fsyncs for each log with a new leader epoch.
     */
    void lowerRecoveryPoint(SegmentedLog log) {
        lowerRecoveryPoint(log.topicPartition(), log.recoveryPoint());
    }

    void lowerRecoveryPoint(TopicPartition lowered, long offset) {
        directory.ensureOnline();
        synchronized (writing) {
            expectedTruncations.remove(lowered);
            recoveryPoints.lower(lowered, offset);
            if (!recoveryPoints.isDirty) {
                return;
            }
            for (TopicPartition partition : List.copyOf(expectedTruncations.keySet())) {
                recoveryPoints.lower(partition, expectedTruncations.remove(partition));
            }
            try {
                recoveryPoints.write();
            } catch (IOException e) {
                throw directory.failed("writing " + recoveryPoints.name, e);
            }
        }
    }

    void logStarts() {
        write(logStarts);
    }

    /**
     * Writes all that can be written.
     *
     * @throws NoSpaceException some of it could not: the next time will make up for it
     */
    void write() {
        List<Runnable> steps = new ArrayList<>();
        for (SegmentedLog log : logs.values()) { // not below: a mark waits for what may wait for us, and who keeps log starts must not wait long
            steps.add(log.flushes()::mark);
            steps.add(log.flushes()::keepEpochs);
        }
        all.forEach(checkpoint -> steps.add(() -> write(checkpoint)));
        NoSpaceException failure = null;
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (NoSpaceException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void write(Checkpoint checkpoint) {
        directory.ensureOnline();
        synchronized (writing) {
            try {
                checkpoint.collect();
                checkpoint.write();
            } catch (IOException e) {
                throw directory.failed("writing " + checkpoint.name, e);
            }
        }
    }
}
