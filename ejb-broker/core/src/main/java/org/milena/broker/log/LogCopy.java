package org.milena.broker.log;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.errors.KafkaStorageException;

/**
 * A byte-for-byte copy of a live log in another log directory. It reads without the log's locks. Whatever retention, compaction or a truncation
 * changes meanwhile is found by the next call and copied again, so the copy is exact only after {@link #complete}, which runs under those locks.
 *
 * <p>One thread uses it, except for {@link #truncated} and the progress. An {@link IOException} always concerns the target; a failure of the source
 * is thrown as {@link KafkaStorageException}.
 */
final class LogCopy {

    private static final int BUFFER_BYTES = 256 << 10;
    /** Bounds the dirty pages, so that the final fsync is short and does not delay the other logs of the target. */
    private static final int MAX_UNFORCED_BYTES = 32 << 20;
    private static final List<String> SEGMENT_FILES = List.of(LogSegment.LOG, LogSegment.INDEX, LogSegment.TIME_INDEX, LogSegment.TXN_INDEX);
    private static final List<String> STATE_FILES = List.of(TopicConfigsFile.NAME, LogRecovery.UNCOMPACTED, OffsetGaps.NAME, ReplicaCopy.NAME,
            RemoteMarker.NAME, LogIntegrity.SUSPECT);

    /** A read from the source. */
    private interface Read<T> {
        T get() throws IOException;
    }

    /** The progress of one segment. */
    private static final class Copied {
        private final LogSegment source;
        private int position;
        private int forced = -1;
        /** The segment is sealed, and the target has its records and indexes on disk. */
        private boolean isFinished;

        Copied(LogSegment source) {
            this.source = source;
        }
    }

    private final SegmentedLog log;
    private final Disk disk;
    private final Path path;
    private final NavigableMap<Long, Copied> segments = new TreeMap<>();
    private final Set<Long> snapshots = new HashSet<>();
    private final AtomicLong truncatedTo = new AtomicLong(Long.MAX_VALUE);
    private ByteBuffer buffer;
    private long transferred;
    private volatile long size;
    private volatile long endOffset;

    LogCopy(SegmentedLog log, Disk disk, Path path) {
        this.log = log;
        this.disk = disk;
        this.path = path;
    }

    long size() {
        return size;
    }

    /** The offset that the copy has reached; within a segment it is interpolated from the bytes. */
    long endOffset() {
        return endOffset;
    }

    /** The bytes of records that were written so far, including those that were discarded again. */
    long transferred() {
        return transferred;
    }

    void truncated(long retainedEnd) {
        truncatedTo.accumulateAndGet(retainedEnd, Math::min);
    }

    /** Discards what the log no longer has, and returns the number of bytes that remain to be copied. */
    long remaining() throws IOException {
        long truncation = truncatedTo.getAndSet(Long.MAX_VALUE);
        Long cut = truncation == Long.MAX_VALUE ? null : segments.lowerKey(truncation);
        long staleFrom = cut == null ? truncation : cut;
        for (Copied copied : List.copyOf(segments.values())) {
            long base = copied.source.baseOffset();
            if (base >= staleFrom || !log.has(copied.source)) {
                for (String suffix : SEGMENT_FILES) {
                    disk.delete(LogSegment.file(path, base, suffix));
                }
                segments.remove(base);
                size -= copied.position;
            }
        }
        for (long offset : snapshots.stream().filter(each -> each >= truncation).toList()) {
            deleteSnapshot(offset);
        }
        return Math.max(0, log.size() - size);
    }

    /** Copies at most {@code maxBytes} of records, and returns whether the copy has reached the end that the log had when the call began. */
    boolean advance(long maxBytes) throws IOException {
        long begin = transferred;
        List<LogSegment> all = List.copyOf(log.segments());
        for (int i = 0; i < all.size(); i++) {
            LogSegment segment = all.get(i);
            Copied copied = segments.computeIfAbsent(segment.baseOffset(), base -> new Copied(segment));
            if (copied.source != segment) {
                return false;
            }
            boolean isSealed = i + 1 < all.size();
            long nextOffset = isSealed ? all.get(i + 1).baseOffset() : log.logEndOffset();
            int end = segment.size();
            copyRecords(copied, (int) (copied.position + Math.min(end - copied.position, maxBytes - (transferred - begin))));
            if (copied.position < end) {
                endOffset = segment.baseOffset() + (long) ((nextOffset - segment.baseOffset()) * ((double) copied.position / end));
                return false;
            }
            if (isSealed && !copied.isFinished && !finish(copied)) {
                return false;
            }
            endOffset = nextOffset;
        }
        return !all.isEmpty();
    }

    private void copyRecords(Copied copied, int end) throws IOException {
        if (copied.position >= end) {
            return;
        }
        if (buffer == null) {
            buffer = ByteBuffer.allocate(BUFFER_BYTES);
        }
        try (Disk.Handle target = open(copied)) {
            while (copied.position < end) {
                buffer.clear().limit(Math.min(BUFFER_BYTES, end - copied.position));
                Integer read = fromSource(copied.source, () -> readRecords(copied));
                if (read == null) {
                    return;
                }
                target.write(buffer.flip(), copied.position);
                copied.position += read;
                transferred += read;
                size += read;
            }
        }
        if (copied.position - copied.forced > MAX_UNFORCED_BYTES) {
            force(copied);
        }
    }

    private int readRecords(Copied copied) throws IOException {
        LogFile file = copied.source.log();
        Disk.Handle handle = file.acquire();
        try {
            int read = handle.read(buffer, copied.position);
            if (read == 0) {
                throw new FileNotFoundException(file + " ends at position " + copied.position);
            }
            return read;
        } finally {
            file.release();
        }
    }

    /** Returns null if the read failed because the segment was deleted or truncated meanwhile. */
    private <T> T fromSource(LogSegment segment, Read<T> read) {
        try {
            return read.get();
        } catch (IOException e) {
            if (log.exclusively(() -> log.closed() || segment != null && !log.has(segment) || truncatedTo.get() != Long.MAX_VALUE)) {
                return null;
            }
            throw e instanceof FileNotFoundException ? new KafkaStorageException("Its log is damaged: " + e.getMessage(), e)
                    : log.directory().fail("a read of " + log.topicPartition(), e);
        }
    }

    private Disk.Handle open(Copied copied) throws IOException {
        return disk.open(LogSegment.file(path, copied.source.baseOffset(), LogSegment.LOG), Disk.Mode.CREATE);
    }

    private void force(Copied copied) throws IOException {
        if (copied.forced < copied.position) {
            try (Disk.Handle target = open(copied)) {
                target.force();
            }
            copied.forced = copied.position;
        }
    }

    /** Indexes that are in memory are written from there: the source may have had no space for them. */
    private boolean finish(Copied copied) throws IOException {
        LogSegment segment = copied.source;
        List<byte[]> indexes = fromSource(segment, () -> List.of(segment.offsets().bytes(), segment.times().bytes(), segment.aborted().bytes()));
        if (indexes == null) {
            return false;
        }
        force(copied);
        disk.put(LogSegment.file(path, segment.baseOffset(), LogSegment.INDEX), indexes.get(0), true);
        disk.put(LogSegment.file(path, segment.baseOffset(), LogSegment.TIME_INDEX), indexes.get(1), true);
        if (indexes.get(2).length > 0) {
            disk.put(LogSegment.file(path, segment.baseOffset(), LogSegment.TXN_INDEX), indexes.get(2), true);
        }
        copied.isFinished = true;
        return true;
    }

    /** Does as much of {@link #complete} as is possible without the log's locks. */
    void prepare() throws IOException {
        PartitionMetadataFile.put(disk, path, log.topicId());
        copySnapshots();
        for (Copied copied : segments.values()) {
            force(copied);
        }
        disk.syncDirectory(path);
    }

    /** The older producer snapshots serve truncations. They have a CRC, and are not flushed in the source either. */
    private void copySnapshots() throws IOException {
        Disk source = log.directory().disk();
        List<Long> found = fromSource(null, () -> ProducerLoader.snapshots(source, log.path()));
        Set<Long> current = found == null ? Set.of() : Set.copyOf(found);
        for (long offset : snapshots.stream().filter(each -> !current.contains(each)).toList()) {
            deleteSnapshot(offset);
        }
        for (long offset : current.stream().filter(each -> !snapshots.contains(each)).sorted().toList()) {
            byte[] bytes = readIfPresent(ProducerSnapshots.file(log.path(), offset));
            if (bytes != null) {
                disk.put(ProducerSnapshots.file(path, offset), bytes, false);
                snapshots.add(offset);
            }
        }
    }

    private void deleteSnapshot(long offset) throws IOException {
        disk.delete(ProducerSnapshots.file(path, offset));
        snapshots.remove(offset);
    }

    private byte[] readIfPresent(Path file) {
        Disk source = log.directory().disk();
        return fromSource(null, () -> {
            try {
                return source.readAll(file);
            } catch (IOException e) {
                if (source.exists(file)) {
                    throw e;
                }
                return null;
            }
        });
    }

    /** Makes the copy equal to the log; the caller syncs its directory. The log's locks are held, and {@link #remaining} was called under them. */
    void complete() throws IOException {
        if (!advance(Long.MAX_VALUE) || !finish(segments.lastEntry().getValue())) {
            throw new KafkaStorageException("Its log could not be read to the end");
        }
        copySnapshots();
        disk.put(ProducerSnapshots.file(path, log.logEndOffset()), log.flushes().producerSnapshot(), true);
        disk.put(path.resolve(LeaderEpochs.FILE), log.epochs().bytes(), true);
        for (String name : STATE_FILES) {
            byte[] bytes = readIfPresent(log.path().resolve(name));
            if (bytes != null) {
                disk.put(path.resolve(name), bytes, true);
            }
        }
    }
}
