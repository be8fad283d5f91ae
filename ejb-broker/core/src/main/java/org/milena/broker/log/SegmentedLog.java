package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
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
import org.milena.broker.log.PartitionLog.EpochEnd;
import org.milena.broker.log.PartitionLog.TimestampedOffset;
import org.milena.broker.log.clean.CleanableLog;
import org.milena.broker.log.validate.CheckedBatch;
import org.milena.broker.log.validate.RecordValidator;
import org.milena.broker.log.validate.RecordValidators;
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
    private final LogTruncation truncation;
    private final ReplicaCopy copy;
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
        this.location = new LogLocation(directory, loaded.path());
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
        this.truncation = new LogTruncation(this, segments, maintenance, lock);
        this.appender = new LogAppender(this, producers, tail);
        this.tier = new RemoteTier(this, loaded.localFrom());
        this.reader = new LogReader(this, segments, tail);
        this.copy = new ReplicaCopy(location);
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
                long nowMs = clock.millis();
                ValidationResult valid = validator.validate(partition, source, checked, origin, config, leaderEpoch, logEndOffset, nowMs);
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
                long nowMs = clock.millis();
                return append(validator.validate(partition, end.marker(nowMs), AppendOrigin.TRANSACTION_MARKER, config, leaderEpoch,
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
        directory().groupCommit().await(this, logEndOffset - 1, error -> { });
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

    LogTruncation truncation() {
        return truncation;
    }

    /** The producers as of the base offset of a segment, as in a snapshot file. */
    byte[] producersAt(long baseOffset) throws IOException {
        return new ProducerLoader(directory().disk(), partition, path(), segments, new ProducerStates(partition, directory().deletedSequences()))
                .snapshotAt(baseOffset);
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

    @Override
    public void truncateTo(long offset) {
        truncation.truncateTo(offset);
    }

    @Override
    public void restartAt(long offset) {
        truncation.restartAt(offset);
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
    void endAt(long start, long end) throws IOException {
        active = segments.lastEntry().getValue();
        tail.reset(active.baseOffset());
        recountClosedBytes();
        logStartOffset = start;
        logEndOffset = end;
        flushes.truncated(end, active.baseOffset());
        epochs.truncateFromEnd(start == end ? 0 : end);
        new ProducerLoader(directory().disk(), partition, path(), segments, producers).load(end, Long.MAX_VALUE);
    }

    @Override
    public List<DescribeProducersResponseData.ProducerState> activeProducers() {
        return producers.active();
    }

    @Override
    public void expireProducers(long nowMs) {
        producers.expire(nowMs, directory().producerExpirationMs());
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
        return !closed && directory().online();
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
