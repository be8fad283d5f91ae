package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * One segment: {@code .log}, its two sparse indexes and the index of aborted transactions. Appends come under the log's lock;
 * reads need none: they see the published {@link #size()} and nothing behind it.
 */
final class LogSegment {

    static final String LOG = ".log";
    static final String INDEX = ".index";
    static final String TIME_INDEX = ".timeindex";
    static final String TXN_INDEX = ".txnindex";
    static final long UNKNOWN = -2;

    private final long baseOffset;
    private final LogFile log;
    private final SegmentBytes content;
    private final IndexTable offsets;
    private final IndexTable times;
    private final AbortedTransactions aborted;
    private final PrefixChecksums prefixes = new PrefixChecksums();
    private volatile int size;
    /** {@link #UNKNOWN} until the time index of a closed segment has been asked. */
    private volatile long maxTimestamp = -1;
    private volatile long offsetOfMaxTimestamp = -1;
    /** Timestamp of the first batch, -1 until known; and when the first append came: what segment.ms counts from. */
    private volatile long firstTimestamp = -1;
    private volatile long createdMs;
    private volatile long modifiedMs;
    private int bytesSinceIndexEntry;
    /** Position up to which the .log file is on disk. */
    private volatile int flushedSize;
    private volatile boolean entrySynced;
    private volatile boolean retired;
    /** See {@link SegmentChecksums#batches}. */
    private volatile long checksum = SegmentChecksums.UNKNOWN;
    /** What the manifest says of the batches while the segment is open; null if nothing. */
    private volatile LogManifest.Prefix prefix;
    private volatile List<DamagedRange> damage = List.of();
    private volatile int truncations;

    LogSegment(FilePool pool, Path directory, long baseOffset, boolean indexInMemory, long nowMs) {
        this(baseOffset, new LogFile(pool, file(directory, baseOffset, LOG)),
                IndexTable.offsets(new LogFile(pool, file(directory, baseOffset, INDEX)), indexInMemory),
                IndexTable.times(new LogFile(pool, file(directory, baseOffset, TIME_INDEX)), indexInMemory),
                new AbortedTransactions(new LogFile(pool, file(directory, baseOffset, TXN_INDEX))), nowMs);
    }

    LogSegment(long baseOffset, LogFile log, IndexTable offsets, IndexTable times, AbortedTransactions aborted, long nowMs) {
        this.baseOffset = baseOffset;
        this.log = log;
        this.content = new SegmentBytes(log.cache());
        this.offsets = offsets;
        this.times = times;
        this.aborted = aborted;
        this.createdMs = nowMs;
        this.modifiedMs = nowMs;
    }

    static Path file(Path directory, long baseOffset, String suffix) {
        return directory.resolve(fileName(baseOffset) + suffix);
    }

    /** Twenty digits, as Kafka names its files. */
    static String fileName(long baseOffset) {
        String digits = Long.toString(baseOffset);
        return "0".repeat(20 - digits.length()) + digits;
    }

    /** The base offsets of the segments among a directory's files, ascending. */
    static List<Long> baseOffsets(Collection<Path> files) {
        return files.stream().map(file -> file.getFileName().toString()).filter(name -> name.endsWith(LOG))
                .map(name -> Long.parseLong(name.substring(0, name.length() - LOG.length()))).sorted().toList();
    }

    /** Creates the file; the index files come when the segment is closed. */
    void create() throws IOException {
        Disk.Handle handle = log.create();
        try {
            handle.truncate(0);
        } finally {
            log.release();
        }
        expect(new SegmentChecksums(0, FileChecksum.EMPTY, FileChecksum.EMPTY, FileChecksum.EMPTY));
    }

    long baseOffset() {
        return baseOffset;
    }

    int size() {
        return size;
    }

    LogFile log() {
        return log;
    }

    SegmentBytes content() {
        return content;
    }

    IndexTable offsets() {
        return offsets;
    }

    IndexTable times() {
        return times;
    }

    AbortedTransactions aborted() {
        return aborted;
    }

    // ---- checksums and damage

    /** The indexes are compared with their checksums at their first use, and the batches by the scrub. */
    void expect(SegmentChecksums checksums) {
        checksum = checksums.batches();
        offsets.expect(checksums.offsetIndex());
        times.expect(checksums.timeIndex());
        aborted.expect(checksums.transactionIndex());
    }

    long checksum() {
        return checksum;
    }

    PrefixChecksums prefixes() {
        return prefixes;
    }

    void setChecksum(long batches) {
        checksum = batches;
    }

    LogManifest.Segment describeOpen(long flushedOffset) {
        LogManifest.Prefix flushed = prefix != null && prefix.endOffset() <= flushedOffset ? prefix : null;
        return new LogManifest.Segment(baseOffset, flushedOffset, checksums(SegmentChecksums.UNKNOWN, flushedOffset), null, flushed);
    }

    /** Notes the checksum of the batches so far, for the manifest after the next flush. Under the log's lock. */
    void notePrefix(long endOffset) {
        prefix = size == 0 || checksum == SegmentChecksums.UNKNOWN ? null : new LogManifest.Prefix(size, endOffset, checksum);
    }

    /** The checksum continues from the manifest's, once a recovery has indexed the batches that it covers. */
    void expect(LogManifest.Prefix written) {
        prefix = written;
    }

    private void continueFromPrefix(int position, int bytes) {
        if (prefix != null && position < prefix.size() && position + bytes >= prefix.size()) {
            if (checksum != SegmentChecksums.UNKNOWN && checksum != prefix.checksum()) {
                log.suspect();
            }
            checksum = prefix.checksum();
        }
    }

    LogManifest.Segment describeClosed(long endOffset) {
        return new LogManifest.Segment(baseOffset, endOffset, checksums(checksum, endOffset),
                new LogManifest.Closed(size, maxTimestamp, offsetOfMaxTimestamp, damage), null);
    }

    private SegmentChecksums checksums(long batches, long endOffset) {
        return new SegmentChecksums(batches, offsets.checksum(), times.checksum(), aborted.checksumBelow(endOffset));
    }

    /** Ascending. No read enters these ranges. */
    List<DamagedRange> damage() {
        return damage;
    }

    void setDamage(List<DamagedRange> ranges) {
        damage = List.copyOf(ranges);
    }

    /** The first damaged range that ends after this offset, or null. */
    DamagedRange damageFrom(long offset) {
        for (DamagedRange range : damage) {
            if (range.endOffset() > offset) {
                return range;
            }
        }
        return null;
    }

    DamagedLogException knownDamage(DamagedRange range) {
        return log.knownDamage(range.position(), range.cause() + ", which affects " + range.offsets());
    }

    /** Whether a reader has met damage in one of the files since the last call. */
    boolean takeSuspicion() {
        return log.takeSuspicion() | offsets.file().takeSuspicion() | times.file().takeSuspicion() | aborted.file().takeSuspicion();
    }

    /** Changes with each truncation, after which the positions of an earlier check mean nothing. */
    int truncations() {
        return truncations;
    }

    /** Replaces damaged bytes, durably. */
    void overwrite(ByteBuffer batches, int position) throws IOException {
        Disk.Handle handle = log.acquire();
        try {
            handle.write(batches, position);
            handle.force();
        } finally {
            log.release();
        }
        log.disk().syncDirectory(log.path().getParent()); // The file may have been created for this.
    }

    void setMaxTimestamp(long timestamp, long offset) {
        offsetOfMaxTimestamp = offset;
        maxTimestamp = timestamp;
    }

    /** -1 when no record has one. May read the time index once. */
    long maxTimestamp() throws IOException {
        if (maxTimestamp == UNKNOWN) {
            readMaxTimestamp();
        }
        return maxTimestamp;
    }

    /** Offset of the last record of the batch that holds {@link #maxTimestamp()}. */
    long offsetOfMaxTimestamp() throws IOException {
        maxTimestamp();
        return offsetOfMaxTimestamp;
    }

    private synchronized void readMaxTimestamp() throws IOException {
        long[] last = times.last();
        offsetOfMaxTimestamp = last == null ? -1 : baseOffset + last[1];
        maxTimestamp = last == null ? -1 : last[0];
    }

    /** Retention by time counts from here: the largest record timestamp, or the file's age where records have none. */
    long retentionTimestamp() throws IOException {
        long largest = maxTimestamp();
        return largest >= 0 ? largest : modifiedMs;
    }

    long modifiedMs() {
        return modifiedMs;
    }

    long createdMs() {
        return createdMs;
    }

    long firstTimestamp() {
        return firstTimestamp;
    }

    /** What recovery or an open found. */
    void restore(int bytes, long largestTimestamp, long offsetOfLargest, long modified, boolean onDisk) {
        size = bytes;
        maxTimestamp = largestTimestamp;
        offsetOfMaxTimestamp = offsetOfLargest;
        modifiedMs = modified;
        createdMs = modified;
        flushedSize = onDisk ? bytes : 0;
        entrySynced = onDisk;
    }

    /** This segment with the copies of its files in {@code directory}, which are complete and on disk. No I/O. Under the log's lock. */
    LogSegment copyIn(FilePool pool, Path directory, boolean isActive) {
        LogSegment copy = new LogSegment(baseOffset, new LogFile(pool, file(directory, baseOffset, LOG)),
                offsets.copyIn(new LogFile(pool, file(directory, baseOffset, INDEX)), isActive),
                times.copyIn(new LogFile(pool, file(directory, baseOffset, TIME_INDEX)), isActive),
                new AbortedTransactions(new LogFile(pool, file(directory, baseOffset, TXN_INDEX))), modifiedMs);
        copy.restore(size, maxTimestamp, offsetOfMaxTimestamp, modifiedMs, true);
        copy.checksum = checksum;
        copy.prefix = prefix;
        copy.damage = damage;
        copy.aborted.expect(aborted.checksumBelow(Long.MAX_VALUE));
        copy.createdMs = createdMs;
        copy.firstTimestamp = firstTimestamp;
        copy.bytesSinceIndexEntry = bytesSinceIndexEntry;
        return copy;
    }

    void restoreFirstTimestamp(long timestamp) {
        firstTimestamp = timestamp;
    }

    /** True when one more append of this many bytes would break the 31-bit positions or relative offsets. */
    boolean canHold(int bytes, long lastOffset) {
        return (long) size + bytes <= Integer.MAX_VALUE && lastOffset - baseOffset <= Integer.MAX_VALUE;
    }

    /**
     * Writes the bytes behind the published end. They become visible with {@link #publish}.
     *
     * @throws Disk.FullException nothing of them is in the file
     */
    void write(ByteBuffer batches) throws IOException {
        int start = batches.position();
        Disk.Handle handle = log.acquire();
        try {
            handle.write(batches, size);
        } catch (Disk.FullException e) {
            handle.truncate(size);
            batches.position(start);
            throw e;
        } finally {
            log.release();
        }
    }

    /** Accounts for one batch at {@code position} that {@link #write} put there; the size is published last, by {@link #publish}. */
    void index(ByteBuffer batch, int at, int position, int interval) {
        int bytes = BatchHeader.size(batch, at);
        long lastOffset = BatchHeader.lastOffset(batch, at);
        long timestamp = BatchHeader.largestRecordTimestamp(batch, at);
        prefixes.add(position, checksum);
        if (position == 0) {
            checksum = 0;
        }
        if (checksum != SegmentChecksums.UNKNOWN) {
            checksum += SegmentChecksums.ofBatch(batch, at);
        }
        continueFromPrefix(position, bytes);
        if (timestamp > maxTimestamp) {
            maxTimestamp = timestamp;
            offsetOfMaxTimestamp = lastOffset;
        }
        if (position == 0) {
            firstTimestamp = timestamp;
        }
        if (bytesSinceIndexEntry > interval) {
            offsets.append(lastOffset - baseOffset, position);
            if (maxTimestamp >= 0) {
                times.append(maxTimestamp, (int) (offsetOfMaxTimestamp - baseOffset));
            }
            bytesSinceIndexEntry = 0;
        }
        bytesSinceIndexEntry += bytes;
    }

    void publish(int newSize, long nowMs) {
        if (size == 0) {
            createdMs = nowMs;
        }
        modifiedMs = nowMs;
        size = newSize;
    }

    /** The segment takes no more appends: its largest timestamp is the time index's last entry. */
    void seal() {
        if (maxTimestamp >= 0 && times.inMemory()) {
            times.append(maxTimestamp, (int) (offsetOfMaxTimestamp - baseOffset));
        }
    }

    /** Writes the indexes so far to their files, to be found by a recovery; they stay in memory. */
    void mark() throws IOException {
        times.persist(false, false);
        offsets.persist(false, false); // last, as in flushOthers
    }

    /**
     * Fsyncs what is not yet on disk; a sealed segment's indexes go to their files with it and leave memory.
     *
     * @return false when the disk has no space for the files beside the records, which are on disk: the next flush tries again
     */
    boolean flush(boolean sealed) throws IOException {
        int written = size;
        if (flushedSize < written || !entrySynced) {
            Disk.Handle handle = log.acquire();
            try {
                handle.force();
            } finally {
                log.release();
            }
        }
        boolean finished = flushOthers(sealed);
        if (!entrySynced) {
            log.disk().syncDirectory(log.path().getParent());
            entrySynced = true;
        }
        flushedSize = Math.max(flushedSize, written);
        return finished;
    }

    private boolean flushOthers(boolean sealed) throws IOException {
        try {
            if (aborted.flush()) {
                entrySynced = false;
            }
            // The offsets last: up to the last of them a start after a crash takes both indexes for complete.
            if (sealed && offsets.inMemory() && !retired && (times.persist(true, true) | offsets.persist(true, true))) {
                entrySynced = false;
            }
            return true;
        } catch (Disk.FullException e) {
            entrySynced = false;
            return false;
        }
    }

    /** The first batch at or after {@code from} whose last offset is &gt;= {@code offset}, or null when there is none before {@code limit}. */
    BatchPosition walkTo(int from, long offset, int limit) throws IOException {
        return walk(from, limit, offset, Integer.MAX_VALUE, LogCache.Use.LOOKUP);
    }

    /** As {@link #walkTo}, for a reader who goes on to the records. */
    BatchPosition walkToFetch(int from, long offset, int limit) throws IOException {
        return walk(from, limit, offset, Integer.MAX_VALUE, content.fetchHeaderUse());
    }

    /** The end of the last whole batch that ends at or before {@code target}, walking from the batch at {@code from}. */
    int lastBoundary(int from, int target, int limit) throws IOException {
        BatchPosition crossing = walk(from, limit, Long.MAX_VALUE, target, content.fetchHeaderUse());
        return crossing == null ? limit : crossing.position();
    }

    /** Walks headers until a batch reaches {@code offset} or ends behind {@code target}. */
    private BatchPosition walk(int from, int limit, long offset, int target, LogCache.Use use) throws IOException {
        Disk.Handle handle = log.acquire();
        ByteBuffer chunk = log.scratch().borrow();
        try {
            return walk(handle, chunk, from, limit, offset, target, use);
        } finally {
            log.scratch().giveBack(chunk);
            log.release();
        }
    }

    private BatchPosition walk(Disk.Handle handle, ByteBuffer chunk, int from, int limit, long offset, int target, LogCache.Use use)
            throws IOException {
        int chunkStart = from;
        chunk.limit(0);
        List<DamagedRange> known = damage;
        for (int position = from; position < limit; ) {
            if (!known.isEmpty()) {
                ensureSound(known, position);
            }
            if (position - chunkStart + BatchHeader.WALK_BYTES > chunk.limit()) {
                chunk.clear().limit(Math.min(chunk.capacity(), limit - position));
                chunkStart = position;
                content.read(handle, chunk, position, use);
                chunk.flip();
            }
            int at = position - chunkStart;
            if (chunk.limit() - at < BatchHeader.WALK_BYTES) {
                throw damaged(position, "the file ends inside a batch header");
            }
            int bytes = BatchHeader.size(chunk, at);
            if (bytes < BatchHeader.WALK_BYTES || bytes > limit - position) {
                throw damaged(position, "a batch claims " + bytes + " bytes of " + (limit - position));
            }
            long last = BatchHeader.lastOffset(chunk, at);
            if (last < baseOffset) {
                throw damaged(position, "a batch ends at offset " + last);
            }
            if (last >= offset || (long) position + bytes > target) {
                return new BatchPosition(position, bytes, BatchHeader.baseOffset(chunk, at), last);
            }
            position += bytes;
        }
        return null;
    }

    private void ensureSound(List<DamagedRange> known, int position) {
        for (DamagedRange range : known) {
            if (position >= range.position() && position < range.endPosition()) {
                throw knownDamage(range);
            }
        }
    }

    /** The offset after the last batch that {@link #truncateTo} would keep, or the base offset if there is none. */
    long endAfterTruncation(long offset) throws IOException {
        if (!damage.isEmpty()) { // A truncation reads the whole segment, so the repair comes first.
            throw knownDamage(damage.get(0));
        }
        long end = baseOffset;
        BatchPosition batch = walkTo(floorPosition(offset - 1), end, size);
        while (batch != null && batch.lastOffset() < offset) {
            end = batch.lastOffset() + 1;
            batch = walkTo(batch.position(), end, size);
        }
        return end;
    }

    /** Cuts the batch that reaches {@code offset} and all behind it; the segment takes appends again. Under the log's lock. */
    void truncateTo(long offset, int indexInterval) throws IOException {
        BatchPosition first = walkTo(floorPosition(offset), offset, size);
        int end = first == null ? size : first.position();
        Disk.Handle handle = log.acquire();
        try {
            long remaining = checksumBefore(handle, end);
            truncations++;
            handle.truncate(end);
            offsets.reset();
            times.reset();
            aborted.truncate(offset);
            restore(0, -1, -1, modifiedMs, false);
            checksum = 0;
            prefix = prefix != null && prefix.size() <= end ? prefix : null;
            reindex(handle, end, indexInterval);
            if (remaining != SegmentChecksums.UNKNOWN && remaining != checksum) {
                checksum = remaining;
                log.suspect();
            }
        } finally {
            content.onTruncate(end);
            log.release();
        }
    }

    /** Subtracts the later batches, because the earlier ones in the file may not be those that were written. */
    private long checksumBefore(Disk.Handle handle, int end) {
        if (end == 0 || checksum == SegmentChecksums.UNKNOWN) {
            return SegmentChecksums.UNKNOWN;
        }
        long[] remaining = {checksum};
        try {
            int scanned = new SegmentScanner(handle, 0, baseOffset, false)
                    .scan(end, size, (b, at, position, bytes) -> remaining[0] -= SegmentChecksums.ofBatch(b, at));
            return scanned == size && remaining[0] >= 0 ? remaining[0] : SegmentChecksums.UNKNOWN;
        } catch (IOException e) {
            return SegmentChecksums.UNKNOWN;
        }
    }

    private void reindex(Disk.Handle handle, int end, int indexInterval) {
        SegmentScanner scanner = new SegmentScanner(handle, 0, baseOffset, false);
        try {
            size = scanner.scan(0, end, (b, at, position, bytes) -> index(b, at, position, indexInterval));
        } catch (IOException e) {
            throw log.unreadable(0, e);
        }
        if (size < end) {
            throw damaged(size, scanner.damage());
        }
    }

    DamagedLogException damaged(int position, String what) {
        return log.damaged(position, what);
    }

    /** The position of the first batch that reaches {@code offset}; the size if there is none. */
    int positionOf(long offset) throws IOException {
        int limit = size;
        BatchPosition batch = walkTo(floorPosition(offset), offset, limit);
        return batch == null ? limit : batch.position();
    }

    /** Index position to start walking from for an offset. */
    int floorPosition(long offset) throws IOException {
        int position = Math.max(0, offsets.valueAtFloor(offset - baseOffset));
        for (DamagedRange range : damage) {
            if (range.endOffset() <= offset) {
                position = Math.max(position, range.endPosition());
            }
        }
        return position;
    }

    List<LogFile> files() {
        return List.of(log, offsets.file(), times.file(), aborted.file());
    }

    void retire() {
        retired = true;
        content.close();
        log.retire();
        offsets.file().retire();
        times.file().retire();
        aborted.file().retire();
    }

    /** Takes the files out of the log's sight, whose names may soon be another segment's; readers that hold them finish before {@code dueMs}. */
    void discard(Trash trash, long dueMs) throws IOException {
        retire();
        for (LogFile file : files()) {
            file.rename(file.path().resolveSibling(file.path().getFileName() + LogNames.DELETED));
            trash.add(file.path(), dueMs);
        }
    }

    @Override
    public String toString() {
        return log.path().toString();
    }
}
