package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.log.SalvagedTransactions.Marker;

/**
 * Removes the damaged batches from the files of a log that is not open, because an operator has accepted their loss. Their offsets become gaps, as
 * after a compaction, and are never assigned again. The log is then {@linkplain LogIntegrity#isSuspect suspect}, because another replica may still
 * have them. Every step can be repeated, and the operator's request is deleted last.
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
    private SalvagedTransactions transactions;
    /** The offset after the last sound batch that has been read. */
    private long end;
    private long firstLost = Long.MAX_VALUE;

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
        } else {
            loadEpochsIfSound();
        }
        NavigableMap<Long, Integer> sizes = sizes(manifest);
        long knownEnd = Math.max(directory.checkpoints().recoveryPoint(partition), manifest.map(LogManifest::endOffset).orElse(0L));
        boolean isDense = disk.exists(path.resolve(LogRecovery.UNCOMPACTED));
        transactions = new SalvagedTransactions(disk, path, partition, sizes.isEmpty() ? 0 : sizes.firstKey());
        for (long base : sizes.keySet()) {
            Long next = sizes.higherKey(base);
            salvage(new SegmentCheck.Rules(base, next == null ? Long.MAX_VALUE : next, isDense, epochs), sizes.get(base), knownEnd,
                    manifest.flatMap(found -> found.segments().stream().filter(segment -> segment.baseOffset() == base).findAny()));
        }
        if (sizes.isEmpty() && knownEnd > 0) {
            disk.open(LogSegment.file(path, knownEnd, LogSegment.LOG), Disk.Mode.CREATE).close();
        }
        disk.delete(path.resolve(LogRecovery.UNCOMPACTED));
        disk.delete(path.resolve(OffsetGaps.NAME));
        keepOldFilesForGood();
        disk.delete(path.resolve(LogIntegrity.SUSPECT));
        if (firstLost < Long.MAX_VALUE) {
            disk.replace(path.resolve(LogIntegrity.SUSPECT), Long.toString(firstLost).getBytes(StandardCharsets.UTF_8), true);
        }
        ManifestFile.forget(disk, path);
        disk.delete(path.resolve(REQUEST));
        disk.syncDirectory(path);
    }

    /** The batches that replace lost ones need their epochs. Nothing has checked the file, so it judges no batch. */
    private void loadEpochsIfSound() {
        try {
            epochs.load();
            epochs.setExactFrom(Long.MAX_VALUE);
        } catch (IOException | NegativeArraySizeException e) {
            LOG.log(Level.DEBUG, "The leader epochs of " + partition + " are not known", e);
        }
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

    /** @param listed the segment's entry in the manifest */
    private void salvage(SegmentCheck.Rules rules, int size, long knownEnd, Optional<LogManifest.Segment> listed) throws IOException {
        Path file = LogSegment.file(path, rules.baseOffset(), LogSegment.LOG);
        AbortedTransactions index = new AbortedTransactions(new LogFile(directory.files(),
                LogSegment.file(path, rules.baseOffset(), LogSegment.TXN_INDEX)));
        index.expect(listed.map(segment -> segment.checksums().transactionIndex()).orElse(null));
        boolean isIndexSound = index.matchesFile();
        List<DamagedRange> damage = findDamage(rules, size, knownEnd);
        if (!damage.isEmpty()) {
            long endOffset = rules.endOffset() == Long.MAX_VALUE ? Math.max(knownEnd, end) : rules.endOffset();
            NavigableMap<Long, Marker> markers = transactions.lostMarkers(visitor -> check(rules, size, visitor), damage,
                    isIndexSound ? Optional.of(index.readableEntries()) : Optional.empty(), endOffset);
            rewrite(rules.baseOffset(), size, damage, markers);
            damage.forEach(this::report);
        }
        SegmentCheck.Rules withGaps = new SegmentCheck.Rules(rules.baseOffset(), rules.endOffset(), false, epochs);
        List<AbortedTransactions.Entry> aborted = transactions.replay(visitor -> check(withGaps, (int) disk.size(file), visitor));
        if (!isIndexSound) {
            index.replace(aborted, Long.MAX_VALUE);
        }
    }

    private List<DamagedRange> check(SegmentCheck.Rules rules, int size, SegmentScanner.Visitor soundBatches) throws IOException {
        SegmentCheck check = new SegmentCheck(rules, size, soundBatches);
        try (Disk.Handle file = disk.open(LogSegment.file(path, rules.baseOffset(), LogSegment.LOG), Disk.Mode.CREATE)) {
            check.advance(file, Long.MAX_VALUE);
        }
        return check.damage();
    }

    private List<DamagedRange> findDamage(SegmentCheck.Rules rules, int size, long knownEnd) throws IOException {
        end = rules.baseOffset();
        List<DamagedRange> found = new ArrayList<>(check(rules, size, (buffer, at, position, bytes) -> end = BatchHeader.lastOffset(buffer, at) + 1));
        boolean isLast = rules.endOffset() == Long.MAX_VALUE;
        if (isLast && found.stream().noneMatch(range -> range.endOffset() == Long.MAX_VALUE)) {
            found.add(new DamagedRange(rules.baseOffset(), size, size, end, Long.MAX_VALUE, "the log ends at offset " + end));
        }
        return found.stream().map(range -> endingBy(knownEnd, range))
                .filter(range -> range.position() < range.endPosition() || range.firstOffset() < range.endOffset()).toList();
    }

    private void report(DamagedRange range) {
        firstLost = Math.min(firstLost, range.firstOffset());
        LOG.log(Level.WARNING, "Partition {0} has lost {1} at the request of an operator: {2}", partition, range.offsets(), range.cause());
    }

    /** The last segment has no successor that says where it ends. */
    private static DamagedRange endingBy(long knownEnd, DamagedRange range) {
        long endOffset = range.endOffset() == Long.MAX_VALUE ? Math.max(knownEnd, range.firstOffset()) : range.endOffset();
        return new DamagedRange(range.segment(), range.position(), range.endPosition(), range.firstOffset(), endOffset, range.cause());
    }

    private void rewrite(long baseOffset, int size, List<DamagedRange> damage, NavigableMap<Long, Marker> markers) throws IOException {
        Path file = LogSegment.file(path, baseOffset, LogSegment.LOG);
        Path rewritten = file.resolveSibling(file.getFileName() + LogNames.CLEANED);
        try (Disk.Handle source = disk.open(file, Disk.Mode.READ); Disk.Handle target = disk.open(rewritten, Disk.Mode.CREATE)) {
            target.truncate(0);
            int position = 0;
            for (DamagedRange range : damage) {
                append(source, position, range.position(), target);
                fill(range, markers.subMap(range.firstOffset(), range.endOffset()), target);
                position = range.endPosition();
            }
            append(source, position, size, target);
            target.force();
        }
        disk.delete(LogSegment.file(path, baseOffset, LogSegment.INDEX));
        disk.delete(LogSegment.file(path, baseOffset, LogSegment.TIME_INDEX));
        disk.syncDirectory(path);
        disk.rename(rewritten, file);
    }

    private static void append(Disk.Handle source, int from, int to, Disk.Handle target) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Math.min(to - from, BUFFER_BYTES));
        for (long position = from; position < to; position += buffer.capacity()) {
            source.read(buffer.clear().limit((int) Math.min(buffer.capacity(), to - position)), position);
            target.write(buffer.flip(), target.size());
        }
    }

    /** An empty batch at the last lost offset, as compaction leaves one, lets a consumer pass a gap at the end of the log. */
    private void fill(DamagedRange range, Map<Long, Marker> markers, Disk.Handle target) throws IOException {
        for (Map.Entry<Long, Marker> entry : markers.entrySet()) {
            Marker marker = entry.getValue();
            EndTransactionMarker content = new EndTransactionMarker(marker.isCommit() ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0);
            target.write(MemoryRecords.withEndTransactionMarker(entry.getKey(), 0, epochOf(entry.getKey()), marker.producerId(),
                    marker.producerEpoch(), content).buffer(), target.size());
        }
        long last = range.endOffset() - 1;
        if (last >= range.firstOffset() && !markers.containsKey(last)) {
            ByteBuffer empty = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
            DefaultRecordBatch.writeEmptyHeader(empty, RecordBatch.MAGIC_VALUE_V2, RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH,
                    RecordBatch.NO_SEQUENCE, last, last, epochOf(last), TimestampType.CREATE_TIME, RecordBatch.NO_TIMESTAMP, false, false);
            target.write(empty.flip(), target.size());
        }
    }

    private int epochOf(long offset) {
        return epochs.epochFor(offset).orElse(RecordBatch.NO_PARTITION_LEADER_EPOCH);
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
