package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.PartitionLog.EpochEnd;
import org.milena.broker.log.PartitionLog.TimestampedOffset;
import org.milena.broker.log.validate.CheckedBatch;
import org.milena.broker.log.validate.RecordValidator;
import org.milena.broker.log.validate.RecordValidators;
import org.milena.broker.log.validate.ValidationMode;
import org.milena.broker.log.validate.ValidationResult;
import org.milena.broker.time.BrokerClock;

/**
 * The log of a partition on disk.
 *
 * <p>Two locks, always taken in this order: {@code maintenance} (flush, retention, truncation, compaction's swap: may wait for
 * fsyncs) and {@code lock} (appends). An append takes only the second, a read neither.
 */
final class SegmentedLog implements PartitionLog {

    private final TopicPartition partition;
    private final LogLocation location;
    private final BrokerClock clock;
    private final ConcurrentSkipListMap<Long, LogSegment> segments;
    private final LeaderEpochs epochs;
    private final ProducerStates producers;
    private final TailCache tail = new TailCache();
    private final LogAppender appender;
    private final LogReader reader;
    private final RemoteTier tier;
    private final LogFlushes flushes;
    private final LogRemovals removals;
    private final ReplicaCopy copy;
    private final ManifestFile manifest;
    private final LogIntegrity integrity;
    private final Object maintenance = new Object();
    private final Object lock = new Object();
    private volatile Uuid topicId;
    private volatile LogConfig config;
    private volatile LogSegment active;
    private volatile long logStartOffset;
    private volatile long logEndOffset;
    private volatile long closedBytes;
    private volatile boolean closed;
    private volatile LongSupplier highWatermark = this::logEndOffset;
    private volatile boolean bounded;

    SegmentedLog(LoadedLog loaded, FileLogDirectory directory, LogConfig config, BrokerClock clock) {
        this.partition = loaded.partition();
        this.location = new LogLocation(directory, loaded.path(), loaded.markers().isDense());
        this.topicId = loaded.topicId();
        this.config = config;
        this.clock = clock;
        this.segments = loaded.segments();
        this.epochs = loaded.epochs();
        this.producers = loaded.producers();
        this.active = segments.lastEntry().getValue();
        this.logStartOffset = loaded.logStartOffset();
        this.logEndOffset = loaded.logEndOffset();
        this.flushes = new LogFlushes(this, producers, maintenance, lock, loaded.snapshotOffset(), loaded.recoveryPoint(),
                segments.floorKey(Math.max(loaded.recoveryPoint(), segments.firstKey())), clock.millis());
        this.removals = new LogRemovals(this, segments, maintenance, lock);
        this.appender = new LogAppender(this, producers, tail);
        this.tier = new RemoteTier(this, loaded.localFrom(), loaded.markers().remote());
        this.reader = new LogReader(this, segments, tail);
        this.copy = new ReplicaCopy(location);
        this.manifest = new ManifestFile(this, loaded.markers().manifest(), directory.checkpointedRecoveryPoint(partition));
        this.integrity = new LogIntegrity(this, loaded.markers().doubts());
        tail.reset(active.baseOffset());
        recountClosedBytes();
    }

    @Override
    public TopicPartition topicPartition() {
        return partition;
    }

    @Override
    public Uuid topicId() {
        return topicId;
    }

    void assignTopicId(Uuid id) {
        topicId = id;
    }

    @Override
    public FileLogDirectory directory() {
        return location.place().directory();
    }

    Path path() {
        return location.place().path();
    }

    LogLocation location() {
        return location;
    }

    @Override
    public void execute(Runnable work) {
        location.execute(partition, work);
    }

    @Override
    public LogConfig config() {
        return config;
    }

    @Override
    public void updateConfig(LogConfig next) {
        tier.configChanging(config);
        config = next;
        flushes.requestCheckIfPending();
    }

    @Override
    public LogAppendInfo append(ByteBuffer source, CheckedBatch checked, AppendOrigin origin, int leaderEpoch, TransactionGuard guard) {
        RecordValidators validators = directory().validators();
        RecordValidator validator = validators.borrow();
        try {
            synchronized (lock) {
                ensureOpen();
                appender.admit(leaderEpoch);
                long nowMs = clock.stampMillis();
                ValidationResult valid = validator.validate(partition, source, checked, origin.validationMode(), config, leaderEpoch, logEndOffset,
                        nowMs);
                ProducerEntry.Batch original = producers.checkAll(valid.records(), origin, guard, logEndOffset);
                if (original != null) {
                    return new LogAppendInfo(original.firstOffset(), original.lastOffset(), original.timestamp(), logStartOffset, true,
                            config.flushMessages() != Long.MAX_VALUE && original.lastOffset() >= flushes.recoveryPoint());
                }
                removals.hold().admit(valid.records(), origin, leaderEpoch, producers);
                return append(valid, origin, nowMs);
            }
        } finally {
            validators.giveBack(validator);
        }
    }

    @Override
    public LogAppendInfo endTransaction(TransactionEnd end, int leaderEpoch) {
        RecordValidators validators = directory().validators();
        RecordValidator validator = validators.borrow();
        try {
            synchronized (lock) {
                ensureOpen();
                appender.admit(leaderEpoch);
                producers.check(end, logEndOffset);
                long nowMs = clock.stampMillis();
                return append(validator.validate(partition, end.marker(nowMs), ValidationMode.TRANSACTION_MARKER, config, leaderEpoch,
                        logEndOffset, nowMs), AppendOrigin.TRANSACTION_MARKER, nowMs);
            }
        } finally {
            validators.giveBack(validator);
        }
    }

    @Override
    public TransactionGuard expectTransaction(long producerId, short producerEpoch, int firstSequence, boolean epochRises) {
        return producers.expectTransaction(producerId, producerEpoch, firstSequence, epochRises, clock.millis());
    }

    @Override
    public SealedTransaction sealTransaction(long producerId, short producerEpoch) {
        synchronized (lock) {
            ensureOpen();
            return producers.seal(producerId, producerEpoch, logEndOffset);
        }
    }

    @Override
    public void checkTransaction(long producerId, short producerEpoch, TransactionGuard guard) {
        producers.checkTransaction(producerId, producerEpoch, guard, logEndOffset);
    }

    private LogAppendInfo append(ValidationResult valid, AppendOrigin origin, long nowMs) {
        LogConfig now = config;
        appender.append(valid, origin, nowMs, now);
        logEndOffset = valid.lastOffset() + 1;
        flushes.requestCheckIfPending();
        boolean flush = logEndOffset - flushes.recoveryPoint() >= now.flushMessages();
        return new LogAppendInfo(valid.firstOffset(), valid.lastOffset(), valid.logAppendTime(), logStartOffset, false, flush);
    }

    /** Opens a new active segment; the flusher brings the old one to disk. Holds {@code lock}. */
    void roll(long baseOffset, long nowMs) throws IOException {
        LogSegment old = active;
        LogSegment next = new LogSegment(directory().files(), path(), baseOffset, true, nowMs);
        if (old.size() == 0 && old.baseOffset() == baseOffset) {
            return;
        }
        old.seal();
        flushes.writeSnapshot(logEndOffset);
        next.create();
        closedBytes += old.size();
        tail.reset(baseOffset);
        segments.put(baseOffset, next);
        active = next;
        directory().groupCommit().await(this, () -> { }, error -> { }); // for its indexes, even if its records are on disk
    }

    @Override
    public LogRead read(long offset, int maxBytes, long upperBound, boolean minOneBatch) {
        return reader.read(offset, maxBytes, upperBound, minOneBatch);
    }

    @Override
    public Optional<BatchLocation> locate(ByteBuffer header) {
        return reader.locate(header);
    }

    @Override
    public long logStartOffset() {
        return logStartOffset;
    }

    @Override
    public long localStartOffset() {
        return Math.max(logStartOffset, tier.localFrom());
    }

    @Override
    public long remoteEndOffset() {
        return config.remote().isEnabled() || tier.hasRemoteOnlyRecords() ? tier.history().endOffset() : -1;
    }

    RemoteTier tier() {
        return tier;
    }

    LogReader reader() {
        return reader;
    }

    ManifestFile manifest() {
        return manifest;
    }

    LogIntegrity integrity() {
        return integrity;
    }

    /** The producers as of the base offset of a segment, as in a snapshot file. */
    byte[] producersAt(long baseOffset) throws IOException {
        return producerLoader().snapshotAt(baseOffset);
    }

    /** One that leaves this log's producers as they are. */
    ProducerLoader producerLoader() {
        return new ProducerLoader(directory().disk(), partition, path(), segments, new ProducerStates(partition, directory().deletedSequences()));
    }

    @Override
    public long logEndOffset() {
        return logEndOffset;
    }

    @Override
    public void boundBy(LongSupplier committed) {
        highWatermark = committed;
        bounded = true;
    }

    @Override
    public long highWatermark() {
        return Math.min(highWatermark.getAsLong(), logEndOffset);
    }

    /** The smaller of high watermark and last stable offset: what lies above may still change its meaning. */
    long stableOffset() {
        return Math.min(highWatermark(), firstUnstableOffset());
    }

    @Override
    public Map<Long, Long> undecidedTransactions(long committed) {
        return producers.undecided(committed);
    }

    @Override
    public long firstUnstableOffset() {
        long first = producers.firstUnstableOffset(highWatermark());
        return first == Long.MAX_VALUE ? first : Math.max(first, logStartOffset);
    }

    @Override
    public List<UnconfirmedTransaction> unconfirmedTransactions() {
        return producers.unconfirmedTransactions();
    }

    @Override
    public int openTransactions() {
        return producers.openTransactions();
    }

    @Override
    public long oldestTransactionMs() {
        return producers.oldestTransactionMs();
    }

    @Override
    public long recoveryPoint() {
        return flushes.recoveryPoint();
    }

    @Override
    public long size() {
        return closedBytes + active.size();
    }

    @Override
    public List<FetchResponseData.AbortedTransaction> abortedTransactions(long fromOffset, long toOffset) {
        return reader.abortedTransactions(fromOffset, toOffset);
    }

    @Override
    public List<FetchResponseData.AbortedTransaction> abortedTransactions(long fromOffset, LogRead read, long bound) {
        return reader.abortedTransactions(fromOffset, read, bound);
    }

    @Override
    public Optional<TimestampedOffset> offsetForTimestamp(long timestamp, long upperBound) {
        return reader.offsetForTimestamp(timestamp, upperBound);
    }

    @Override
    public OptionalLong timestampFrom(long offset, long upperBound) {
        return reader.timestampFrom(offset, upperBound);
    }

    @Override
    public Optional<TimestampedOffset> offsetOfMaxTimestamp(long upperBound) {
        return reader.offsetOfMaxTimestamp(upperBound);
    }

    @Override
    public OptionalInt latestEpoch() {
        return epochs.latest();
    }

    @Override
    public EpochEnd endOffsetForEpoch(int epoch, int current) {
        return epochs.endOffsetFor(epoch, current, logEndOffset);
    }

    @Override
    public OptionalInt epochForOffset(long offset) {
        return offset >= logEndOffset ? OptionalInt.empty() : epochs.epochFor(offset);
    }

    @Override
    public void flush() {
        flushes.flush();
    }

    LogFlushes flushes() {
        return flushes;
    }

    @Override
    public void rollIfDue(long nowMs) {
        synchronized (lock) {
            ensureOpen();
            if (RollPolicy.due(active, nowMs, config, partition)) {
                try {
                    roll(logEndOffset, nowMs);
                } catch (IOException e) {
                    throw directory().failed("a roll of " + partition, e);
                }
            }
        }
    }

    @Override
    public void advanceLogStart(long newStart) {
        removals.advanceLogStart(newStart);
    }

    @Override
    public int enforceRetention(long nowMs, long upperBound) {
        return removals.enforceRetention(nowMs, upperBound);
    }

    LogRemovals removals() {
        return removals;
    }

    /** Takes the records before an offset out of the log's range. Holds {@code maintenance}. */
    void moveStart(long newStart) {
        synchronized (lock) {
            logStartOffset = newStart;
            epochs.truncateFromStart(newStart);
        }
    }

    /**
     * Removes all records from {@code offset} on; does nothing if the log ends at or before it. If the offset is inside a batch, the whole batch is
     * removed. If the offset is below the log start offset, the log becomes empty and starts at that offset. If it is among the remote records,
     * the log becomes empty at its start offset, because the producers as of that offset are unknown.
     */
    @Override
    public void truncateTo(long offset) {
        synchronized (maintenance) {
            synchronized (lock) {
                ensureOpen();
                if (offset >= logEndOffset) {
                    return;
                }
                long end = endAfterTruncation(offset);
                long start = Math.min(logStartOffset, offset);
                if (end < start || offset < tier.localFrom()) {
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
            throw segments.get(floor).log().unreadable(0, e);
        }
    }

    /** Deletes all records and producer snapshots. The empty log then starts at {@code offset}. */
    @Override
    public void restartAt(long offset) {
        synchronized (maintenance) {
            synchronized (lock) {
                ensureOpen();
                runTruncation(0, () -> clearAndStartAt(offset));
            }
        }
    }

    /** See {@link RemoteTier#skipTo}. */
    boolean skipTo(ReplicaStart start, long expectedEnd) {
        synchronized (maintenance) {
            synchronized (lock) {
                ensureOpen();
                if (logEndOffset != expectedEnd || start.offset() <= expectedEnd) {
                    return false;
                }
                try {
                    manifest.changeSegments(() -> skipTo(start));
                    return true;
                } catch (IOException e) {
                    throw directory().fail("moving " + partition + " to the end of its remote records", e);
                }
            }
        }
    }

    private void skipTo(ReplicaStart start) throws IOException {
        commitSkip(start);
        List<LogSegment> removed = List.copyOf(segments.values());
        LogSegment first = new LogSegment(directory().files(), path(), start.offset(), true, clock.millis());
        first.create();
        segments.put(start.offset(), first);
        removals.detach(removed);
        endAt(start.logStartOffset(), start.offset());
        removals.discardFront(removed, clock.millis());
    }

    /** As a truncation to a segment's base offset, but the files are {@linkplain LogIntegrity#keep kept}. Holds both locks. */
    void giveUpFrom(long baseOffset) {
        ensureOpen();
        boolean isAll = baseOffset == segments.firstKey() || baseOffset <= logStartOffset;
        runTruncation(isAll ? 0 : baseOffset, () -> {
            for (LogSegment segment : segments.tailMap(baseOffset).descendingMap().values()) { // so that a crash leaves no gap
                LogIntegrity.keep(directory().disk(), segment.log().path());
            }
            directory().disk().syncDirectory(path());
            if (isAll) {
                clearAndStartAt(logStartOffset);
            } else {
                truncate(baseOffset, baseOffset);
            }
        });
    }

    /** Until the marker is written, recovery ignores the snapshot and the epochs, because they lie beyond the end of the log. */
    private void commitSkip(ReplicaStart start) {
        EpochHistory before = epochs.snapshot();
        Path snapshot = ProducerSnapshots.file(path(), start.offset());
        try {
            directory().disk().replace(snapshot, start.producerSnapshot().hasRemaining() ? Utils.toArray(start.producerSnapshot())
                    : ProducerSnapshots.encode(List.of()), true);
            epochs.replace(start.epochs());
            tier.commit(start.logStartOffset(), start.offset());
        } catch (IOException e) {
            epochs.replace(before);
            throw directory().failed("storing where the remote records of " + partition + " end", e);
        }
    }

    /**
     * @param retainedEnd the offset below which records are kept, or 0 if none are. The recovery point and cleaner checkpoint are lowered to it
     * @param step        changes the segments. An I/O error in it takes the log directory offline
     */
    private void runTruncation(long retainedEnd, ManifestFile.Change step) {
        FileLogDirectory directory = directory();
        flushes.truncating(retainedEnd); // lowers the recovery point in memory
        directory.checkpoints().lowerRecoveryPoint(this); // must come first, or the next start would find records missing below the recovery point
        try {
            manifest.truncate(retainedEnd, step);
            directory.truncated(partition, retainedEnd); // lowers the cleaner checkpoint
        } catch (DamagedLogException e) {
            integrity.abandon(e);
            throw e;
        } catch (IOException e) {
            throw directory.fail("a truncation of " + partition, e);
        } finally {
            location.truncated(retainedEnd);
        }
    }

    /** Removes the records from {@code offset} on, and sets the log end offset to {@code end}, the result of {@link #endAfterTruncation}. */
    private void truncate(long offset, long end) throws IOException {
        Long floor = segments.lowerKey(offset);
        if (floor == null) {
            replaceAllSegments(offset);
            endAt(Math.min(logStartOffset, offset), offset);
            return;
        }
        List<LogSegment> removed = new ArrayList<>(segments.tailMap(floor, false).values());
        removed.forEach(segment -> segments.remove(segment.baseOffset()));
        removals.discard(removed, clock.millis());
        segments.get(floor).truncateTo(offset, config.indexIntervalBytes());
        endAt(logStartOffset, end);
    }

    private void clearAndStartAt(long offset) throws IOException {
        replaceAllSegments(offset);
        Disk disk = directory().disk();
        for (long snapshot : ProducerLoader.snapshots(disk, path())) {
            disk.delete(ProducerSnapshots.file(path(), snapshot));
        }
        tier.forget();
        endAt(offset, offset); // sets the log start offset and the log end offset
        gaps().restarted(); // tells the tracker of offset gaps that the log is empty
    }

    /** Replaces all segments with one empty segment that starts at {@code offset}. */
    private void replaceAllSegments(long offset) throws IOException {
        // After a crash, a tiered log takes whatever precedes its first segment to be in remote storage. So that segment goes last.
        List<LogSegment> removed = new ArrayList<>(tier.localFrom() > 0 ? segments.descendingMap().values() : segments.values());
        segments.clear();
        LogSegment first = new LogSegment(directory().files(), path(), offset, true, clock.millis());
        removals.discard(removed, clock.millis());
        first.create();
        segments.put(offset, first);
    }

    @Override
    public void fence(int leaderEpoch) {
        synchronized (lock) {
            appender.admit(leaderEpoch);
        }
    }

    @Override
    public void doubtTransactions() {
        producers.loaded();
    }

    @Override
    public long lastHighWatermark() {
        return Math.max(tier.localFrom(), bounded ? highWatermark() : directory().checkpoints().highWatermark(partition));
    }

    @Override
    public ReplicaCopy copy() {
        return copy;
    }

    /** The log has lost its end, or all of it. Holds both locks. */
    private void endAt(long start, long end) throws IOException {
        active = segments.lastEntry().getValue();
        tail.reset(active.baseOffset());
        recountClosedBytes();
        logStartOffset = start;
        logEndOffset = end;
        flushes.truncated(end, active.baseOffset());
        epochs.truncateFromEnd(start == end ? 0 : end);
        epochs.setExactFrom(Math.min(epochs.exactFrom(), end));
        new ProducerLoader(directory().disk(), partition, path(), segments, producers).load(end, Long.MAX_VALUE);
    }

    @Override
    public List<DescribeProducersResponseData.ProducerState> activeProducers() {
        return producers.active();
    }

    @Override
    public void expireProducers(long nowMs) {
        producers.expire(clock.confirmed(nowMs), directory().producerExpirationMs());
    }

    @Override
    public short lastEpoch(long producerId) {
        return producers.lastEpoch(producerId);
    }

    long maxProducerId() {
        return producers.maxProducerId();
    }

    Collection<LogSegment> segments() {
        return segments.values();
    }

    Collection<LogSegment> segmentsFrom(long baseOffset) {
        return segments.tailMap(baseOffset, true).values();
    }

    /** The segment that has this offset, or would have it, and all later ones. */
    Collection<LogSegment> segmentsAround(long offset) {
        Long floor = segments.floorKey(offset);
        return segmentsFrom(floor == null ? offset : floor);
    }

    /** Returns the last segment with a lower base offset, or null. */
    LogSegment segmentBefore(long baseOffset) {
        Map.Entry<Long, LogSegment> before = segments.lowerEntry(baseOffset);
        return before == null ? null : before.getValue();
    }

    /** Null if there is no later segment. */
    Long baseOffsetAfter(long baseOffset) {
        return segments.higherKey(baseOffset);
    }

    boolean hasSegment(long baseOffset) {
        return segments.containsKey(baseOffset);
    }

    boolean has(LogSegment segment) {
        return segments.get(segment.baseOffset()) == segment;
    }

    /** Puts copies in place of all segments. Holds both locks. */
    void replaceSegments(List<LogSegment> copies) {
        copies.forEach(segment -> segments.put(segment.baseOffset(), segment));
        active = segments.lastEntry().getValue();
    }

    LogSegment active() {
        return active;
    }

    long nowMs() {
        return clock.millis();
    }

    BrokerClock clock() {
        return clock;
    }

    boolean closed() {
        return closed;
    }

    Map<Long, CleanableLog.LastRecord> lastRecordsOfProducers() {
        return producers.lastRecords();
    }

    void close() throws IOException {
        flushes.close();
    }

    boolean isOpen() {
        return !closed && directory().online() && integrity.copy() != LogIntegrity.Copy.REQUIRED;
    }

    OffsetGaps gaps() {
        return location.place().gaps();
    }

    LeaderEpochs epochs() {
        return epochs;
    }

    /** Holds {@code lock}. */
    void recountClosedBytes() {
        closedBytes = segments.headMap(active.baseOffset()).values().stream().mapToLong(LogSegment::size).sum();
    }

    void ensureOpen() {
        directory().ensureOnline();
        if (closed) {
            throw new KafkaStorageException("The log of " + partition + " has been closed");
        }
        if (integrity.copy() == LogIntegrity.Copy.REQUIRED) {
            throw new KafkaStorageException("The log of " + partition + " is damaged, and waits to be copied again");
        }
    }

    /** Work that needs both locks. */
    interface Exclusive<T, E extends Exception> {
        T run() throws E;
    }

    <T, E extends Exception> T exclusively(Exclusive<T, E> work) throws E {
        synchronized (maintenance) {
            synchronized (lock) {
                return work.run();
            }
        }
    }

    /** The size and the checksum of a segment, at one moment. */
    PrefixChecksums.Prefix whole(LogSegment segment) {
        synchronized (lock) {
            return new PrefixChecksums.Prefix(segment.size(), segment.checksum());
        }
    }

    /** Work that excludes all changes but appends. */
    <T, E extends Exception> T maintain(Exclusive<T, E> work) throws E {
        synchronized (maintenance) {
            return work.run();
        }
    }

    /** Ends the log and takes its directory away. Waits for whoever works in it: at the missing files it would take the disk for broken. */
    void delete(Path target) throws IOException {
        synchronized (maintenance) {
            synchronized (lock) {
                closeFiles();
                producers.outlive();
                directory().disk().rename(path(), target);
            }
        }
    }

    void closeFiles() {
        closed = true;
        segments.values().forEach(LogSegment::retire);
    }
}
