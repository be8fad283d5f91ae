package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;

/**
 * Opens the directory of one partition. After a clean stop nothing is scanned. After an unclean one the segments from the recovery
 * point on are, batch by batch, and what the crash tore off is cut: what lies above the recovery point was never promised to
 * survive a power cut, so the log goes back to before the first batch that did not reach the disk. Any other damage throws and
 * changes nothing: below the recovery point everything was on disk, and a batch that is whole but wrong was not torn by a crash
 * (see docs/decisions/0004-torn-tail.md).
 *
 * <p>Where a file contradicts the {@link LogManifest}, the manifest is right. A closed segment that it lists is opened even if its file is missing or
 * too short, and is left to the {@link LogIntegrity}.
 */
final class LogRecovery {

    /**
     * An empty file beside the segments of a log that holds every offset: only there a missing one tells of a torn tail. It is
     * deleted before the first gap, see {@link OffsetGaps}. Kafka ignores it.
     */
    static final String UNCOMPACTED = "milena-uncompacted";
    /** Files that were copied while a broker wrote them are of different moments. */
    private static final String RESTORED = ". If the log directory was restored from a backup, stop the broker and remove "
            + "recovery-point-offset-checkpoint and every milena-manifest* from it. "
            + "The broker then serves the records that the log still has";

    private static final System.Logger LOG = System.getLogger(LogRecovery.class.getName());

    private final FileLogDirectory directory;
    private final Disk disk;
    private final TopicPartition partition;
    private final Path path;
    private final boolean clean;
    private long recoveryPoint;
    private long checkpointedStart;
    /** Records below this offset are in remote storage; 0 if the log has no {@link RemoteMarker}. */
    private long localFrom;
    private final long nowMs;
    private final ConcurrentSkipListMap<Long, LogSegment> segments = new ConcurrentSkipListMap<>();
    private final LeaderEpochs epochs;
    private final ProducerStates producers;
    private final Map<String, Path> files = new HashMap<>();
    /** Null if the log has none. */
    private LogManifest manifest;
    /** The topic id of the log's {@link ManifestMarker}; null if it has none. */
    private Uuid markedTopicId;
    /** Null unless something speaks against the log, although no damage can be located. */
    private String suspicion;
    /** The segments of the manifest, by base offset. */
    private final Map<Long, LogManifest.Segment> listed = new HashMap<>();
    /** The last segment scanned ends in bytes that are no whole batch, for this reason. */
    private boolean torn;
    private String tornWhy;
    private boolean scanned;
    private LongConsumer onScanned = bytes -> { };
    /** From here on the disk had no space for the indexes: the log flushes them again. */
    private long unfinishedFrom = Long.MAX_VALUE;

    /**
     * @param clean             the broker stopped in order: all that is there is whole
     * @param recoveryPoint     below it everything was on disk; 0 when unknown
     * @param checkpointedStart the checkpointed log start offset, or 0
     */
    LogRecovery(FileLogDirectory directory, TopicPartition partition, Path path, boolean clean, long recoveryPoint,
                long checkpointedStart, long nowMs) {
        this.directory = directory;
        this.disk = directory.disk();
        this.partition = partition;
        this.path = path;
        this.clean = clean;
        this.recoveryPoint = recoveryPoint;
        this.checkpointedStart = checkpointedStart;
        this.nowMs = nowMs;
        this.epochs = new LeaderEpochs(disk, path);
        this.producers = new ProducerStates(partition, directory.deletedSequences());
    }

    LoadedLog load() throws IOException {
        SegmentSwap.recover(disk, path);
        disk.list(path).forEach(file -> files.put(file.getFileName().toString(), file));
        int notedEpoch = epochs.loadNote(files.keySet());
        files.values().stream().filter(this::isTrash).sorted().forEach(file -> directory.trash().add(file, nowMs));
        readManifest();
        boolean wasCheckpointed = recoveryPoint > 0;
        RemoteMarker marker = remoteMarker();
        if (marker != null) {
            localFrom = marker.localStartOffset();
            checkpointedStart = Math.max(checkpointedStart, marker.logStartOffset());
            recoveryPoint = Math.max(recoveryPoint, localFrom);
        }
        if (manifest == null) {
            epochs.load();
        } else if (!epochs.load(manifest, checkpointedStart)) {
            directory.damage().onFileRebuilt(path.resolve(LeaderEpochs.FILE));
        }
        int knownEpoch = Math.max(notedEpoch, epochs.latest().orElse(-1));
        if (!clean) { // what the file says of later records may have been truncated since; the batches that are there tell
            epochs.truncateFromEnd(recoveryPoint);
        }
        List<Long> bases = baseOffsets();
        while (!bases.isEmpty() && bases.get(0) < localFrom) {
            deleteSegment(bases.remove(0));
        }
        long end = bases.isEmpty() ? createFirst() : open(bases);
        if (manifest != null && manifest.hasOpenSegment() && end < manifest.endOffset()) {
            LogSegment last = segments.lastEntry().getValue();
            throw last.damaged(last.size(), "the log ends at offset " + end + ", but offsets below " + manifest.endOffset()
                    + " were known to be on disk" + RESTORED);
        }
        cut(segments.lastEntry().getValue());
        if (end < checkpointedStart) {
            end = startOver(end);
        }
        long start = marker != null ? checkpointedStart : Math.max(checkpointedStart, segments.firstKey());
        epochs.truncateFromEnd(end);
        if (manifest == null) {
            epochs.setExactFrom(clean ? end : Math.min(end, Math.max(recoveryPoint, epochs.exactFrom()))); // The scan has seen the rest.
        }
        long snapshot = new ProducerLoader(disk, partition, path, segments, producers).load(end, unindexedTransactionsFrom());
        checkForLostFiles(wasCheckpointed || clean && end > 0);
        return new LoadedLog(partition, path, topicId(), segments, epochs, producers, snapshot, start, end,
                Math.min(unfinishedFrom, clean ? end : Math.min(recoveryPoint, end)), marker != null ? segments.firstKey() : 0,
                new LoadedLog.Markers(manifest, marker, !mayHaveGaps(), doubts(knownEpoch, end)));
    }

    /** Some of Milena's own files have the same suffix, so that earlier releases delete them. */
    private boolean isTrash(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(LogNames.DELETED) && !name.equals(ManifestFile.NAME) && !ManifestMarker.hasName(name) && !epochs.isNote(file);
    }

    /** A log has no manifest before its first checkpoint, and for a moment while its segments change. Any other file may be lost unnoticed then. */
    private void checkForLostFiles(boolean isManifestDue) {
        if (markedTopicId == null) {
            return;
        }
        if (manifest == null && isManifestDue) {
            suspicion = "its manifest is missing or damaged";
        } else if (listed.isEmpty() && segments.firstKey() > Math.max(checkpointedStart, localFrom)) {
            suspicion = "nothing explains why it begins at offset " + segments.firstKey();
        }
    }

    /** The flushed part of an earlier release's log is trusted without a checksum. */
    private LoadedLog.Doubts doubts(int knownEpoch, long end) throws IOException {
        int latestEpoch = epochs.latest().orElse(-1);
        int unconfirmedEpoch = !clean && latestEpoch > knownEpoch ? latestEpoch : -1;
        long checksummedEnd = manifest == null ? recoveryPoint : manifest.checksummedEnd();
        long uncomparedFrom = Math.min(manifest == null ? end : manifest.uncomparedFrom(), clean ? end : checksummedEnd);
        return LoadedLog.Doubts.read(disk, files, suspicion, unconfirmedEpoch, uncomparedFrom < end ? uncomparedFrom : LogIntegrity.ALL_COMPARED);
    }

    private void readManifest() throws IOException {
        markedTopicId = ManifestMarker.topicIdIn(files.keySet()).orElse(null);
        manifest = files.containsKey(ManifestFile.NAME) ? ManifestFile.read(disk, path, partition).orElse(null) : null;
        if (manifest != null) {
            manifest.segments().forEach(segment -> listed.put(segment.baseOffset(), segment));
            checkpointedStart = Math.max(checkpointedStart, manifest.logStartOffset());
            recoveryPoint = Math.max(recoveryPoint, manifest.segments().isEmpty() ? 0 : manifest.endOffset());
        }
    }

    private RemoteMarker remoteMarker() throws IOException {
        if (manifest == null || manifest.remote() == null) {
            return files.containsKey(RemoteMarker.NAME) ? RemoteMarker.read(disk, path) : null;
        }
        if (!manifest.remote().equals(readOrNull(() -> RemoteMarker.read(disk, path)))) {
            manifest.remote().write(disk, path);
            directory.damage().onFileRebuilt(path.resolve(RemoteMarker.NAME));
        }
        return manifest.remote();
    }

    private Uuid topicId() throws IOException {
        Uuid known = manifest == null || manifest.topicId().equals(Uuid.ZERO_UUID) ? markedTopicId : manifest.topicId();
        if (known == null) {
            return PartitionMetadataFile.read(disk, path);
        }
        if (!known.equals(readOrNull(() -> PartitionMetadataFile.read(disk, path)))) {
            PartitionMetadataFile.write(disk, path, known);
            directory.damage().onFileRebuilt(path.resolve(PartitionMetadataFile.NAME));
        }
        return known;
    }

    private static <T> T readOrNull(FilePool.Opening<T> read) {
        try {
            return read.open();
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Those of the files and of the manifest. A missing file is created empty; so is the one that follows a closed segment. */
    private List<Long> baseOffsets() throws IOException {
        TreeSet<Long> bases = new TreeSet<>(LogSegment.baseOffsets(files.values()));
        for (LogManifest.Segment segment : listed.values()) {
            ensureExists(segment.baseOffset(), bases);
            if (segment.closed() != null) {
                ensureExists(segment.endOffset(), bases);
            }
        }
        return new ArrayList<>(bases);
    }

    private void ensureExists(long base, Set<Long> bases) throws IOException {
        if (bases.add(base)) {
            disk.open(LogSegment.file(path, base, LogSegment.LOG), Disk.Mode.CREATE).close();
        }
    }

    /** The offset from which the transaction indexes are derived again. That of an open segment is checked now, because an append needs it. */
    private long unindexedTransactionsFrom() throws IOException {
        long from = scanned ? recoveryPoint : Long.MAX_VALUE;
        for (LogSegment segment : segments.values()) {
            LogManifest.Segment entry = listed.get(segment.baseOffset());
            if (entry != null && entry.closed() == null && !segment.aborted().matchesFile()) {
                disk.delete(segment.aborted().file().path());
                segment.aborted().expect(FileChecksum.EMPTY);
                directory.damage().onFileRebuilt(segment.aborted().file().path());
                from = Math.min(from, segment.baseOffset());
                unfinishedFrom = Math.min(unfinishedFrom, segment.baseOffset());
            }
        }
        return from;
    }

    /** Reports what an unclean stop makes {@link #load} read of each segment. */
    LogRecovery reportingTo(LongConsumer scannedBytes) {
        onScanned = scannedBytes;
        return this;
    }

    private long createFirst() throws IOException {
        disk.open(path.resolve(UNCOMPACTED), Disk.Mode.CREATE).close();
        files.put(UNCOMPACTED, path.resolve(UNCOMPACTED));
        long base = Math.max(checkpointedStart, localFrom);
        LogSegment segment = new LogSegment(directory.files(), path, base, true, nowMs);
        segment.create();
        segments.put(base, segment);
        return base;
    }

    /**
     * DeleteRecords was durable, the records that it deleted were not: the log goes on behind them, or their offsets, which readers
     * may have seen, would be given away again.
     */
    private long startOver(long end) throws IOException {
        LOG.log(System.Logger.Level.WARNING, "{0}: the log ends at offset {1,number,#}, below the log start offset {2,number,#}. "
                + "It restarts empty at offset {2,number,#}", partition, end, checkpointedStart);
        ManifestFile.forget(disk, path);
        manifest = null;
        markedTopicId = null;
        listed.clear();
        for (LogSegment segment : segments.descendingMap().values()) {
            segment.discard(directory.trash(), nowMs);
        }
        segments.clear();
        scanned = false;
        return createFirst();
    }

    /** Opens the segments in order; returns the log end offset. */
    private long open(List<Long> bases) throws IOException {
        long end = bases.get(0);
        for (int i = 0; i < bases.size(); i++) {
            long base = bases.get(i);
            List<Long> later = bases.subList(i + 1, bases.size());
            LogManifest.Segment entry = listed.get(base);
            if (entry != null && entry.closed() != null) {
                segments.put(base, openListed(entry));
                end = entry.endOffset();
                continue;
            }
            // If the manifest lists it as open, nothing vouches for its size, and the next segment would hide a missing end.
            boolean trusted = later.isEmpty() ? clean : entry == null && (clean || later.get(0) <= recoveryPoint);
            LogSegment segment = new LogSegment(directory.files(), path, base, later.isEmpty() || !trusted, nowMs);
            segments.put(base, segment);
            if (entry != null) {
                segment.expect(entry.checksums());
                segment.expect(entry.prefix());
            }
            if (trusted) {
                end = openTrusted(segment, later);
                continue;
            }
            end = scan(segment, Math.max(end, base), later);
            boolean gap = !later.isEmpty() && end < later.get(0) && !isLeftByCompaction(end, later.get(0));
            if (end < recoveryPoint && (gap || later.isEmpty())) {
                throw segment.damaged(segment.size(), "the log ends at offset " + end + ", but offsets below " + recoveryPoint
                        + " were known to be on disk" + RESTORED);
            }
            if (torn || gap) {
                drop(segment, end, later);
                break;
            }
            if (!later.isEmpty()) {
                seal(segment, later.get(0));
            }
        }
        return end;
    }

    /**
     * The crash may have come before the indexes of a scanned segment were written. The log flushes only from its recovery point on, and its manifest
     * ends at the first segment whose indexes are not on disk.
     */
    private void seal(LogSegment segment, long endOffset) throws IOException {
        segment.seal();
        if (endOffset <= recoveryPoint && !segment.flush(true)) {
            unfinishedFrom = Math.min(unfinishedFrom, segment.baseOffset());
        }
    }

    /** Reads no file. What its size or the directory shows to be wrong is checked as soon as the log is open. */
    private LogSegment openListed(LogManifest.Segment entry) throws IOException {
        LogManifest.Closed closed = entry.closed();
        LogSegment segment = new LogSegment(directory.files(), path, entry.baseOffset(), false, nowMs);
        Path file = segment.log().path();
        segment.restore(closed.size(), closed.maxTimestamp(), closed.offsetOfMaxTimestamp(), disk.lastModified(file), true);
        segment.expect(entry.checksums());
        segment.setDamage(closed.damage());
        FileChecksum transactions = entry.checksums().transactionIndex();
        boolean lacksTransactions = transactions != null && transactions.length() > 0 && !isPresent(segment.aborted().file());
        if (disk.size(file) < closed.size() || !isPresent(segment.offsets().file()) || !isPresent(segment.times().file()) || lacksTransactions) {
            segment.log().suspect();
        }
        return segment;
    }

    private boolean isPresent(LogFile file) {
        return files.containsKey(file.path().getFileName().toString());
    }

    /** Without a manifest, Kafka or an earlier release may have compacted the flushed part, and has not recorded how far. */
    private boolean isLeftByCompaction(long gapStart, long gapEnd) throws IOException {
        if (!mayHaveGaps()) {
            return false;
        }
        return (manifest == null && gapStart < recoveryPoint) || gapEnd <= new OffsetGaps(disk, path).upTo();
    }

    private boolean mayHaveGaps() {
        return !files.containsKey(UNCOMPACTED);
    }

    /** The crash took the end of {@code segment}: what follows it can't stay, whole or not. From the last one, lest a crash leave a gap. */
    private void drop(LogSegment segment, long end, List<Long> later) throws IOException {
        for (int i = later.size() - 1; i >= 0; i--) {
            long base = later.get(i);
            Path file = LogSegment.file(path, base, LogSegment.LOG);
            LOG.log(System.Logger.Level.ERROR, "{0}: the end of {1} did not reach the disk before the crash: the log ends at "
                    + "offset {2,number,#}, above the recovery point {3,number,#}. Removing {4} with {5} bytes",
                    partition, segment.log(), end, recoveryPoint, file, sizeOf(file));
            deleteSegment(base);
        }
        if (!later.isEmpty()) {
            directory.damage().onLostRecords();
            disk.syncDirectory(path);
        }
    }

    private void deleteSegment(long base) throws IOException {
        for (String suffix : List.of(LogSegment.INDEX, LogSegment.TIME_INDEX, LogSegment.TXN_INDEX, LogSegment.LOG)) {
            disk.delete(LogSegment.file(path, base, suffix));
        }
    }

    private boolean holdValidBatch(List<Long> later) throws IOException {
        for (long base : later) {
            LogFile file = new LogFile(directory.files(), LogSegment.file(path, base, LogSegment.LOG));
            Disk.Handle handle = file.acquire();
            try {
                if (new SegmentScanner(handle, 0, base, false).validBatchBehind(0, sizeOf(file.path()))) {
                    return true;
                }
            } finally {
                file.release();
                file.retire();
            }
        }
        return false;
    }

    private long openTrusted(LogSegment segment, List<Long> later) throws IOException {
        boolean last = later.isEmpty();
        long nextBase = last ? segment.baseOffset() : later.get(0);
        Path file = segment.log().path();
        int size = sizeOf(file);
        long modified = disk.lastModified(file);
        boolean indexed = indexFits(segment.offsets()) && indexFits(segment.times());
        // One that ends at the recovery point may have been finished after the last flush: then its indexes lack its last records.
        if (indexed && !last && !listed.containsKey(segment.baseOffset()) && (clean || nextBase < recoveryPoint)) {
            segment.restore(size, LogSegment.UNKNOWN, -1, modified, true);
            return nextBase;
        }
        long end = indexed && size > 0 && loadIndexes(segment, size) ? continueIndex(segment, size, modified) : rebuild(segment, size, modified);
        if (!last) {
            segment.seal();
            if (!segment.flush(true)) {
                unfinishedFrom = Math.min(unfinishedFrom, segment.baseOffset());
            }
        }
        return Math.max(nextBase, end);
    }

    private static boolean loadIndexes(LogSegment segment, int size) throws IOException {
        return segment.offsets().load(true) && segment.times().load(true) && ordered(segment, size);
    }

    private int sizeOf(Path file) throws IOException {
        long size = disk.size(file);
        if (size > Integer.MAX_VALUE) {
            throw new CorruptRecordException(Damage.describe(file, Integer.MAX_VALUE, "a segment larger than 2 GiB"));
        }
        return (int) size;
    }

    private boolean indexFits(IndexTable index) throws IOException {
        Path file = files.get(index.file().path().getFileName().toString());
        return file != null && disk.size(file) % index.entryBytes() == 0;
    }

    /** Of a segment whose indexes are sound, if not complete: only what lies behind their last entry is read. */
    private long continueIndex(LogSegment segment, int size, long modified) throws IOException {
        long[] lastEntry = segment.offsets().last();
        int from = lastEntry == null ? 0 : (int) lastEntry[1];
        restoreIndexed(segment, from, modified, true);
        return index(segment, from, size, modified, segment.baseOffset());
    }

    private long rebuild(LogSegment segment, int size, long modified) throws IOException {
        segment.offsets().clear();
        segment.times().clear();
        segment.restore(0, -1, -1, modified, true);
        return index(segment, 0, size, modified, segment.baseOffset());
    }

    private long index(LogSegment segment, int from, int size, long modified, long expected) throws IOException {
        Disk.Handle handle = segment.log().acquire();
        try {
            SegmentScanner scanner = new SegmentScanner(handle::read, 0, expected, false, this::epochViolation);
            int end = scanner.scan(from, size, (b, at, position, bytes) -> indexBatch(segment, b, at, position, bytes));
            if (end < size) {
                throw segment.damaged(end, scanner.damage());
            }
            segment.restore(size, segment.maxTimestamp(), segment.offsetOfMaxTimestamp(), modified, true);
            return scanner.nextOffset();
        } finally {
            segment.log().release();
        }
    }

    private void indexBatch(LogSegment segment, ByteBuffer b, int at, int position, int bytes) {
        segment.index(b, at, position, 4096);
        if (BatchHeader.magic(b, at) == 2 && !isInHistory(b, at)) {
            int epoch = BatchHeader.leaderEpoch(b, at);
            epochs.assign(epoch, BatchHeader.baseOffset(b, at), BatchHeader.lastOffset(b, at));
            boolean isUnflushed = scanned && BatchHeader.baseOffset(b, at) >= recoveryPoint;
            if (isUnflushed && markedTopicId != null && epoch < epochs.latest().orElse(epoch)) {
                suspicion = "the leader epoch falls at offset " + BatchHeader.baseOffset(b, at);
            }
        }
    }

    private boolean isInHistory(ByteBuffer b, int at) {
        return manifest != null && BatchHeader.lastOffset(b, at) < manifest.endOffset();
    }

    /** No CRC covers a batch's leader epoch, and a wrong one must not enter the history. */
    private String epochViolation(ByteBuffer b, int at) {
        int epoch = BatchHeader.leaderEpoch(b, at);
        boolean isWrong = BatchHeader.magic(b, at) == 2 && isInHistory(b, at) && epochs.contradicts(epoch, BatchHeader.lastOffset(b, at));
        return isWrong ? "a batch of leader epoch " + epoch + ", which did not write offset " + BatchHeader.lastOffset(b, at) : null;
    }

    /** Recovers one segment after an unclean stop; returns the offset behind its last whole batch. */
    private long scan(LogSegment segment, long expected, List<Long> later) throws IOException {
        Path file = segment.log().path();
        int size = sizeOf(file);
        long modified = disk.lastModified(file);
        segment.restore(0, -1, -1, modified, false);
        Disk.Handle handle = segment.log().acquire();
        try {
            int from = resume(segment, handle, size, modified);
            onScanned.accept(size - from);
            long first = from == 0 ? expected : header(handle, from).getLong(0);
            scanned = true;
            SegmentScanner scanner = new SegmentScanner(handle::read, from == 0 ? 0 : recoveryPoint, first, !mayHaveGaps(), this::epochViolation);
            int end = scanner.scan(from, size, (b, at, position, bytes) -> indexBatch(segment, b, at, position, bytes));
            if (end < size) {
                judgeTail(segment, scanner, end, size, later);
            }
            segment.restore(end, segment.maxTimestamp(), segment.offsetOfMaxTimestamp(), modified, false);
            return scanner.nextOffset();
        } finally {
            segment.log().release();
        }
    }

    /**
     * Where the indexes that {@link SegmentedLog#mark} kept let the scan begin: at a batch below the recovery point. 0 when there are
     * none, or they don't fit.
     */
    private int resume(LogSegment segment, Disk.Handle handle, int size, long modified) throws IOException {
        long base = segment.baseOffset();
        boolean isLoaded = recoveryPoint > base && indexFits(segment.offsets()) && indexFits(segment.times()) && segment.offsets().load(false)
                && segment.times().load(false);
        int position = isLoaded && ordered(segment, size) ? segment.offsets().valueAtFloor(recoveryPoint - 1 - base) : 0;
        if (position > 0) {
            segment.offsets().truncateValues(position + 1);
            int relative = (int) segment.offsets().last()[0];
            segment.times().truncateValues(relative + 1);
            ByteBuffer header = header(handle, position);
            if (BatchHeader.magic(header, 0) == 2 && BatchHeader.lastOffset(header, 0) == base + relative) {
                restoreIndexed(segment, position, modified, false);
                return position;
            }
        }
        segment.offsets().clear();
        segment.times().clear();
        return 0;
    }

    private static boolean ordered(LogSegment segment, int size) {
        return segment.offsets().ascendsBelow(Integer.MAX_VALUE, size) && segment.times().ascendsBelow(Long.MAX_VALUE, Integer.MAX_VALUE);
    }

    private static ByteBuffer header(Disk.Handle handle, int position) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(BatchHeader.SIZE);
        handle.read(header, position);
        return header;
    }

    /** The segment up to {@code position} as its indexes, which are in memory, tell it. */
    private static void restoreIndexed(LogSegment segment, int position, long modified, boolean onDisk) throws IOException {
        long[] lastTime = segment.times().last();
        segment.restore(position, lastTime == null ? -1 : lastTime[0], lastTime == null ? -1 : segment.baseOffset() + lastTime[1], modified, onDisk);
        Disk.Handle handle = segment.log().acquire();
        try {
            segment.restoreFirstTimestamp(BatchHeader.maxTimestamp(header(handle, 0), 0));
        } finally {
            segment.log().release();
        }
    }

    /** Tells a tail that did not reach the disk from a damage: the latter throws. */
    private void judgeTail(LogSegment segment, SegmentScanner scanner, int end, int size, List<Long> later) throws IOException {
        String what = scanner.damage();
        if (scanner.nextOffset() < recoveryPoint) {
            throw segment.damaged(end, what + "; offsets below " + recoveryPoint + " were known to be on disk" + RESTORED);
        }
        if (scanner.wholeButForItsSize(end, size)) {
            throw segment.damaged(end, what + "; the CRC matches the rest of the file, so the batch is complete and its length field is corrupt");
        }
        if (!scanner.unwritten(end, size)) {
            boolean validBehind = scanner.validBatchBehind(end, size);
            if (validBehind || !scanner.cutShort() && holdValidBatch(later)) {
                throw segment.damaged(end, what + "; valid batches exist at or after this position, so this is not an incomplete write at the end of "
                        + "the log");
            }
        }
        torn = true;
        tornWhy = what;
    }

    /** Cuts the torn tail, if there is one, once nothing speaks against it any more. */
    private void cut(LogSegment segment) throws IOException {
        if (!torn) {
            return;
        }
        LOG.log(System.Logger.Level.WARNING, "{0}: truncating an incomplete write at the end of {1}, {2} bytes from position {3,number,#}: {4}",
                partition, segment.log(), sizeOf(segment.log().path()) - segment.size(), segment.size(), tornWhy);
        Disk.Handle handle = segment.log().acquire();
        try {
            handle.truncate(segment.size());
            // At once: a roll could follow, and after a power cut the tail would stand again, in a segment taken for finished.
            handle.force();
        } finally {
            segment.log().release();
        }
        torn = false;
    }
}
