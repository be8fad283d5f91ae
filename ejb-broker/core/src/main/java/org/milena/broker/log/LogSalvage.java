package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Removes the damaged batches from the files of a log that is not open, because an operator has accepted their loss. Their offsets become gaps, as
 * after a compaction, and are never assigned again. Every step can be repeated, and the operator's request is deleted last.
 */
final class LogSalvage {

    /** The file by which an operator accepts the loss. */
    static final String REQUEST = "milena-accept-loss";

    private static final System.Logger LOG = System.getLogger(LogSalvage.class.getName());
    private static final int BUFFER_BYTES = 1 << 20;

    private final FileLogDirectory directory;
    private final Disk disk;
    private final TopicPartition partition;
    private final Path path;
    private final LeaderEpochs epochs;

    LogSalvage(FileLogDirectory directory, TopicPartition partition, Path path) {
        this.directory = directory;
        this.disk = directory.disk();
        this.partition = partition;
        this.path = path;
        this.epochs = new LeaderEpochs(disk, path);
    }

    void run() throws IOException {
        Optional<LogManifest> manifest = ManifestFile.read(disk, path, partition);
        if (manifest.isPresent()) {
            epochs.load(manifest.get(), manifest.get().logStartOffset());
            epochs.write(true);
        }
        NavigableMap<Long, Integer> sizes = sizes(manifest);
        long knownEnd = Math.max(directory.checkpoints().recoveryPoint(partition), manifest.map(LogManifest::endOffset).orElse(0L));
        boolean isDense = disk.exists(path.resolve(LogRecovery.UNCOMPACTED));
        long end = 0;
        for (long base : sizes.keySet()) {
            Long next = sizes.higherKey(base);
            end = salvage(new SegmentCheck.Rules(base, next == null ? Long.MAX_VALUE : next, isDense, epochs), sizes.get(base), knownEnd);
        }
        if (end < knownEnd) {
            disk.open(LogSegment.file(path, knownEnd, LogSegment.LOG), Disk.Mode.CREATE).close();
        }
        disk.delete(path.resolve(LogRecovery.UNCOMPACTED));
        disk.delete(path.resolve(OffsetGaps.NAME));
        keepOldFilesForGood();
        ManifestFile.delete(disk, path);
        disk.delete(path.resolve(REQUEST));
        disk.syncDirectory(path);
    }

    /** By base offset, including the segments whose files are missing. */
    private NavigableMap<Long, Integer> sizes(Optional<LogManifest> manifest) throws IOException {
        NavigableMap<Long, Integer> sizes = new TreeMap<>();
        manifest.ifPresent(found -> found.segments().forEach(segment -> sizes.put(segment.baseOffset(), 0)));
        for (long base : LogSegment.baseOffsets(disk.list(path))) {
            sizes.put(base, (int) Math.min(Integer.MAX_VALUE, disk.size(LogSegment.file(path, base, LogSegment.LOG))));
        }
        return sizes;
    }

    /** Returns the offset after the segment's last sound batch. */
    private long salvage(SegmentCheck.Rules rules, int size, long knownEnd) throws IOException {
        Path file = LogSegment.file(path, rules.baseOffset(), LogSegment.LOG);
        long[] end = {rules.baseOffset()};
        SegmentCheck check = new SegmentCheck(rules, size, (buffer, at, position, bytes) -> end[0] = BatchHeader.lastOffset(buffer, at) + 1);
        List<DamagedRange> damage = new ArrayList<>();
        Path rewritten = file.resolveSibling(file.getFileName() + LogNames.CLEANED);
        try (Disk.Handle source = disk.open(file, Disk.Mode.CREATE)) {
            check.advance(source, Long.MAX_VALUE);
            check.damage().stream().map(range -> endingBy(knownEnd, range))
                    .filter(range -> range.position() < range.endPosition() || range.firstOffset() < range.endOffset()).forEach(damage::add);
            if (damage.isEmpty()) {
                return end[0];
            }
            rewrite(source, size, damage, rewritten);
        }
        disk.delete(LogSegment.file(path, rules.baseOffset(), LogSegment.INDEX));
        disk.delete(LogSegment.file(path, rules.baseOffset(), LogSegment.TIME_INDEX));
        disk.syncDirectory(path);
        disk.rename(rewritten, file);
        damage.forEach(range -> LOG.log(Level.WARNING, "Partition {0} has lost {1} at the request of an operator: {2}", partition,
                range.offsets(), range.cause()));
        return end[0];
    }

    /** The last segment has no successor that says where it ends. */
    private static DamagedRange endingBy(long knownEnd, DamagedRange range) {
        long endOffset = range.endOffset() == Long.MAX_VALUE ? Math.max(knownEnd, range.firstOffset()) : range.endOffset();
        return new DamagedRange(range.segment(), range.position(), range.endPosition(), range.firstOffset(), endOffset, range.cause());
    }

    private void rewrite(Disk.Handle source, int size, List<DamagedRange> damage, Path file) throws IOException {
        try (Disk.Handle target = disk.open(file, Disk.Mode.CREATE)) {
            target.truncate(0);
            int position = 0;
            for (DamagedRange range : damage) {
                append(source, position, range.position(), target);
                appendAbortMarkers(range, target);
                position = range.endPosition();
            }
            append(source, position, size, target);
            target.force();
        }
    }

    private static void append(Disk.Handle source, int from, int to, Disk.Handle target) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Math.min(to - from, BUFFER_BYTES));
        for (long position = from; position < to; position += buffer.capacity()) {
            source.read(buffer.clear().limit((int) Math.min(buffer.capacity(), to - position)), position);
            target.write(buffer.flip(), target.size());
        }
    }

    /** Without its marker, a consumer would take the producer's later transactions for part of the aborted one. */
    private void appendAbortMarkers(DamagedRange range, Disk.Handle target) throws IOException {
        LogFile index = new LogFile(directory.files(), LogSegment.file(path, range.segment(), LogSegment.TXN_INDEX));
        for (AbortedTransactions.Entry entry : new AbortedTransactions(index).readableEntries()) {
            long offset = entry.lastOffset();
            if (offset >= range.firstOffset() && offset < range.endOffset()) {
                int leaderEpoch = epochs.epochFor(offset).orElse(RecordBatch.NO_PARTITION_LEADER_EPOCH);
                target.write(MemoryRecords.withEndTransactionMarker(offset, 0, leaderEpoch, entry.producerId(), (short) 0,
                        new EndTransactionMarker(ControlRecordType.ABORT, 0)).buffer(), target.size());
            }
        }
    }

    /** A copy that cannot finish is accepted as it is. Only an operator deletes the files that it was to replace. */
    private void keepOldFilesForGood() throws IOException {
        for (Path file : disk.list(path)) {
            if (file.getFileName().toString().endsWith(LogIntegrity.KEPT)) {
                disk.rename(file, file.resolveSibling(file.getFileName() + ".old"));
            }
        }
    }
}
