package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.PartitionLog.EpochEnd;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.log.ReplicaStart;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/**
 * A follower replica on this broker, for one leader epoch. It appends the leader's records to the local log, and truncates the log where it
 * diverges from the leader's. Consumers in this broker's rack may read its committed records (KIP-392).
 *
 * <p>Threading: {@link #begin} and {@link #processPartitionData} may block on the disk. {@code begin} runs before the first fetch, on the thread that
 * {@link ReplicaReconciler} has for the log directory. {@code processPartitionData} runs on the executor that {@link #execute} uses. Only one fetch
 * is in flight for the partition at a time, so the records of a response either continue the log or are discarded.
 */
public final class FollowedPartition implements ReadableReplica {

    private static final System.Logger LOG = System.getLogger(FollowedPartition.class.getName());

    private static final int BATCH_LENGTH_OFFSET = 8;
    /** The size of a batch's base offset and length fields, which its length does not include. */
    private static final int BATCH_OVERHEAD = 12;

    /** How long a fetch from the leader, or a read by a consumer, counts as recent. A replica without a recent fetch may be far behind. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The state of the local log that a Fetch request reports to the leader.
     *
     * @param offset           the fetch offset: the log end offset, or one beyond any log, to which the leader responds with a diverging epoch
     * @param lastFetchedEpoch the leader epoch of the last record, by which the leader detects a diverging log; -1 for an empty log
     */
    public record Position(long offset, int lastFetchedEpoch, long logStartOffset) {
    }

    private final Uuid topicId;
    private final PartitionLog log;
    /** Null for a log that is not on a disk. */
    private final RemoteTier tier;
    private final int leader;
    private final int leaderEpoch;
    /** Decides whether this log can be continued with records that the leader has compacted. */
    private final CompactedCopy compactedCopy;
    /** Whether a reassignment is adding this replica, and it was not yet in the ISR when this instance was created. */
    private final boolean isBeingAdded;
    /** Whether this replica was in the ISR or eligible when this instance was created. */
    private final boolean isElectable;
    private final Waiters waiters = new Waiters();
    /** Null until a consumer has read from this replica. */
    private volatile TopicCounters counters;
    private volatile long lastReadNanos;
    private volatile boolean hasFetched;
    private volatile long lastFetchNanos;
    private volatile long highWatermark;
    /** Whether the next fetch only asks where the leader ends this log's latest epoch; see {@link #mayMissMarkers}. */
    private volatile boolean needsEpochEnd;
    private volatile boolean ended;
    /** Whether the log had all committed records at the leader's last response. */
    private volatile boolean hasCaughtUp;
    /** Why the last fetch failed; null if it succeeded. */
    private volatile String failure;

    FollowedPartition(Uuid topicId, PartitionLog log, PartitionImage state, int self) {
        this.topicId = topicId;
        this.log = log;
        this.tier = RemoteTier.of(log).orElse(null);
        this.leader = state.leader();
        this.leaderEpoch = state.leaderEpoch();
        this.compactedCopy = new CompactedCopy(log, leader);
        this.isBeingAdded = state.reassignment().adding().contains(self) && !state.isr().contains(self);
        this.isElectable = state.isr().contains(self) || state.eligible().contains(self);
        this.highWatermark = log.lastHighWatermark();
        log.boundBy(this::highWatermark); // Tells the log up to which offset its records are committed.
    }

    @Override
    public TopicPartition topicPartition() {
        return log.topicPartition();
    }

    public Uuid topicId() {
        return topicId;
    }

    @Override
    public PartitionLog log() {
        return log;
    }

    public int leader() {
        return leader;
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** The high watermark that the leader has reported, capped at this log's end offset. */
    @Override
    public long highWatermark() {
        return Math.min(highWatermark, log.logEndOffset());
    }

    /** Null until {@link #onConsumerRead} has been called. */
    @Override
    public TopicCounters counters() {
        return counters;
    }

    @Override
    public void addWaiter(Waiter waiter) {
        waiters.add(waiter);
    }

    @Override
    public void removeWaiter(Waiter waiter) {
        waiters.remove(waiter);
    }

    @Override
    public void wakeWaiters() {
        waiters.wake();
    }

    /** A fetch for this partition has succeeded. */
    void onFetchSucceeded(long nowNanos) {
        failure = null;
        lastFetchNanos = nowNanos;
        hasFetched = true;
    }

    /** A fetch, or the append of its records, has failed. */
    void onFetchFailed(String reason) {
        failure = reason;
    }

    String failure() {
        return failure;
    }

    /** Returns a text for operators that says why this replica is not up to date; null if it is. */
    String stallReason(long nowNanos) {
        String lastFailure = failure;
        if (!log.directory().online()) {
            return "log directory " + log.directory().path() + " is offline";
        } else if (lastFailure != null) {
            return lastFailure;
        } else if (!hasFetched || nowNanos - lastFetchNanos >= RECENT_NANOS) {
            return "no fetch completes; the leader does not respond, or a disk of this broker hangs";
        }
        return lacksCommitted() ? "the leader sends no records although this replica is behind; check the replication throttle" : null;
    }

    /** Whether this replica is online and has fetched recently, so that a consumer waiting on it will receive newly committed records. */
    boolean isFetching(long nowNanos) {
        return !ended && hasFetched && nowNanos - lastFetchNanos < RECENT_NANOS && log.directory().online();
    }

    /** Records that a consumer is reading from this replica. */
    void onConsumerRead(long nowNanos) {
        lastReadNanos = nowNanos;
        if (counters == null) {
            synchronized (this) {
                counters = counters == null ? new TopicCounters(topicPartition().topic()) : counters;
            }
        }
    }

    /** Whether a consumer has read recently, and this log has records above the high watermark that the leader has reported. */
    boolean consumersAwaitCommit(long nowNanos) {
        return counters != null && highWatermark < log.logEndOffset() && nowNanos - lastReadNanos < RECENT_NANOS;
    }

    /** Whether this log ends below the leader's high watermark, which means that this replica is not in sync. */
    boolean lacksCommitted() {
        return log.logEndOffset() < highWatermark;
    }

    /** Whether this replica was in sync or eligible when the leader epoch began. */
    public boolean isElectable() {
        return isElectable;
    }

    boolean endsAtHighWatermark() {
        return log.logEndOffset() == highWatermark;
    }

    /** The number of committed records that this replica lacks, by the leader's latest response. */
    public long lag() {
        return Math.max(0, highWatermark - log.logEndOffset());
    }

    public Position position() {
        return new Position(fetchOffset(), log.latestEpoch().orElse(-1), log.logStartOffset());
    }

    private long fetchOffset() {
        return needsEpochEnd ? Long.MAX_VALUE : log.logEndOffset();
    }

    /** Whether the log still has this start offset and end offset. */
    boolean isAt(Position position) {
        return fetchOffset() == position.offset() && log.logStartOffset() == position.logStartOffset();
    }

    /** Runs work that may block on this partition's disk; work of one partition runs in order. */
    public void execute(Runnable work) {
        log.execute(work);
    }

    /** Flushes the log up to {@code endOffset}. Fails if the log ends before that offset, or the leader epoch ends meanwhile. Never blocks. */
    CompletableFuture<Void> flush(long endOffset) {
        if (log.logEndOffset() < endOffset) {
            return CompletableFuture.failedFuture(new OffsetNotAvailableException("The log of " + topicPartition() + " ends before " + endOffset));
        }
        return PartitionDurability.flush(log, endOffset).thenRun(() -> {
            if (ended) {
                throw new NotLeaderOrFollowerException("Leader epoch " + leaderEpoch + " of " + topicPartition() + " has ended");
            }
        });
    }

    /**
     * Fences the log with this leader epoch. If this broker was the previous leader, none of its appends is in progress after this returns. For a
     * replica that is being added, {@link #compactedCopy} is told that existing records may be left from an earlier assignment.
     */
    void begin() {
        log.fence(leaderEpoch);
        if (isBeingAdded) {
            compactedCopy.added();
        }
        if (mayMissMarkers()) {
            askForEpochEnd();
        }
    }

    private void askForEpochEnd() {
        needsEpochEnd = log.latestEpoch().isPresent();
        if (!needsEpochEnd) {
            stepBack();
        }
    }

    private void stepBack() {
        log.truncateTo(log.logEndOffset() - 1);
        highWatermark = Math.min(highWatermark, log.logEndOffset());
    }

    /**
     * A leader that has skipped to the end of the remote records has no markers for the transactions that are open there, and begins a new epoch. So
     * a replica with an open transaction must not continue at the end of an epoch. It fetches its last batch again, and skips too if that is gone.
     */
    private boolean mayMissMarkers() {
        return !isElectable && log.config().remote().isEnabled() && log.latestEpoch().orElse(-1) < leaderEpoch
                && log.activeProducers().stream().anyMatch(producer -> producer.currentTxnStartOffset() >= 0);
    }

    boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /** See {@link LogIntegrity#beginCopy}. Runs on the executor that {@link #execute} uses. */
    void beginCopy(LogIntegrity integrity) {
        if (!ended) {
            hasCaughtUp = false;
            needsEpochEnd = false;
            integrity.beginCopy();
            highWatermark = Math.min(highWatermark, log.logEndOffset());
            if (mayMissMarkers()) {
                askForEpochEnd();
            }
        }
    }

    /** The leader cannot read the next records. If this replica has given them up for a copy, it takes them back, and can then repair the leader. */
    void handleUnreadable() {
        if (!ended && !needsEpochEnd) {
            LogIntegrity.of(log).ifPresent(integrity -> append(integrity.keptBatches(leaderEpoch)));
        }
    }

    /** Called when a new leader epoch begins or the partition is removed. Later fetch responses are ignored. */
    void end() {
        ended = true;
        wakeWaiters();
    }

    boolean hasEnded() {
        return ended;
    }

    /**
     * Gives the log directory advance notice if this response is going to truncate the log, so that one checkpoint write can cover the truncations of
     * many partitions. May be called from any thread; never blocks.
     */
    void announceTruncation(FetchResponseData.PartitionData response) {
        if (response.divergingEpoch().endOffset() >= 0) {
            log.directory().expectTruncation(topicPartition(), response.divergingEpoch().endOffset());
        } else if (response.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code() && log.logEndOffset() < response.logStartOffset()) {
            log.directory().expectTruncation(topicPartition(), 0);
        }
    }

    /**
     * Applies the leader's response: truncates a diverging log, or appends the records and advances the high watermark and the log start offset.
     * The response is ignored if the log is no longer at the {@code requested} position.
     *
     * @throws org.apache.kafka.common.errors.ApiException if not all batches were appended; the caller should fetch again later
     */
    void processPartitionData(Position requested, FetchResponseData.PartitionData response) {
        Position current = position();
        if (ended || requested.offset() != current.offset() || requested.lastFetchedEpoch() != current.lastFetchedEpoch()) {
            return;
        }
        if (response.divergingEpoch().endOffset() >= 0) {
            truncate(response.divergingEpoch());
            return;
        }
        long oldHighWatermark = highWatermark();
        long logStartOffset = Math.max(log.logStartOffset(), response.logStartOffset());
        if (response.records() instanceof MemoryRecords records && records.sizeInBytes() > 0) {
            if (!compactedCopy.admits(records, response.highWatermark())) {
                LOG.log(Level.INFO, "Replica {0} is copied again from the start: leader {1} has compacted records that it lacks, and may have "
                        + "removed tombstones or transaction markers among them", topicPartition(), String.valueOf(leader));
                restartAt(response.logStartOffset());
                return;
            }
            prepareForFirstBatch(records.buffer(), response.logStartOffset());
            append(records.buffer());
        }
        hasCaughtUp = log.logEndOffset() >= response.highWatermark();
        if (hasCaughtUp) {
            compactedCopy.caughtUp();
            if (tier != null) { // A leader serves its followers only after it has looked at the bucket.
                tier.trustFrom(leaderEpoch);
            }
        }
        highWatermark = Math.max(highWatermark, response.highWatermark());
        if (highWatermark() > oldHighWatermark) {
            wakeWaiters();
        }
        // held() means that no records may be deleted, because the topic's configs are unknown.
        if (logStartOffset > log.logStartOffset() && !log.config().held()) {
            log.advanceLogStart(Math.min(logStartOffset, lastStableOffset()));
        }
    }

    /**
     * Truncates or restarts the log if the first fetched batch begins before the log end offset. DeleteRecords can move a log start offset into the
     * middle of a batch, and this log may have been restarted or truncated at that offset. The leader still sends the whole batch.
     */
    private void prepareForFirstBatch(ByteBuffer records, long leaderStartOffset) {
        long baseOffset = records.remaining() < BATCH_OVERHEAD ? Long.MAX_VALUE : records.getLong(records.position());
        if (baseOffset >= log.logEndOffset()) {
            return;
        }
        if (baseOffset <= log.logStartOffset() || log.logEndOffset() <= leaderStartOffset) {
            restartAt(baseOffset);
        } else {
            log.truncateTo(baseOffset);
        }
    }

    /** Discards all records, so that the log is empty and begins at {@code offset}. */
    private void restartAt(long offset) {
        log.restartAt(offset);
        highWatermark = offset;
    }

    /** Appends the records at once if they fit into a segment, and otherwise batch by batch until the rest fits. */
    private void append(ByteBuffer records) {
        int limit = records.limit();
        for (int position = records.position(); position < limit;) {
            int next = limit - position <= log.config().segmentBytes() ? limit
                    : position + BATCH_OVERHEAD + records.getInt(position + BATCH_LENGTH_OFFSET);
            log.append(records.duplicate().limit(next).position(position), AppendOrigin.REPLICATION, leaderEpoch);
            position = next;
        }
    }

    /**
     * Truncates the log to the end of the diverging epoch in the leader's log or in this one, whichever is lower (KIP-595). The remaining log may
     * still diverge, which the leader detects with the next fetch.
     */
    private void truncate(FetchResponseData.EpochEndOffset leaderEpochEnd) {
        EpochEnd localEpochEnd = log.endOffsetForEpoch(leaderEpochEnd.epoch(), /* no current leader epoch */ -1);
        long endOffset = localEpochEnd.equals(EpochEnd.UNKNOWN) ? leaderEpochEnd.endOffset()
                : Math.min(leaderEpochEnd.endOffset(), localEpochEnd.endOffset());
        if (endOffset < highWatermark()) {
            LOG.log(Level.ERROR, "Truncating partition {0} loses the committed records from offset {1,number,#} to {2,number,#}, because leader "
                    + "{3,number,#} does not have them. This follows an unclean leader election or a loss of data on the leader", topicPartition(),
                    endOffset, highWatermark(), leader);
        }
        if (endOffset < log.logEndOffset()) {
            LOG.log(Level.INFO, "Truncating partition {0} from offset {2,number,#} to {1,number,#} to match leader {3,number,#}",
                    topicPartition(), endOffset, log.logEndOffset(), leader);
        }
        highWatermark = Math.min(highWatermark, endOffset);
        boolean isShortened = endOffset < log.logEndOffset();
        if (endOffset < log.logStartOffset()) { // After an unclean election, the leader may write these offsets again.
            log.restartAt(endOffset);
        } else {
            log.truncateTo(endOffset);
        }
        needsEpochEnd = false;
        if (!mayMissMarkers()) {
            return;
        }
        if (isShortened && log.latestEpoch().orElse(-1) != leaderEpochEnd.epoch()) { // It may still diverge.
            askForEpochEnd();
        } else if (log.logEndOffset() == leaderEpochEnd.endOffset()) {
            stepBack();
        }
    }

    /** Handles OFFSET_MOVED_TO_TIERED_STORAGE: the log continues where the leader's local records, or those that are not uploaded yet, begin. */
    void handleMovedToTieredStorage(Position requested, ReplicaStart start) {
        if (!ended && tier.followTo(start, requested.offset())) {
            highWatermark = Math.max(highWatermark, start.offset());
            LOG.log(Level.INFO, "Replica {0} continues at offset {1,number,#}, because the records from offset {2,number,#} up to there are in "
                    + "remote storage", topicPartition(), start.offset(), start.logStartOffset());
        }
    }

    /**
     * Handles OFFSET_OUT_OF_RANGE. A log that ends below the leader's log start offset restarts there. A log that is too long is truncated to the
     * leader's high watermark. That loses no records: if such a log has a leader epoch, the leader responds with a diverging epoch, not this error.
     */
    void handleOutOfRange(long leaderStartOffset, long leaderHighWatermark) {
        if (ended) {
            return;
        }
        needsEpochEnd = false;
        if (log.logEndOffset() < leaderStartOffset) {
            LOG.log(Level.INFO, "Truncating partition {0} fully and starting at offset {1,number,#}, the log start offset of its leader",
                    topicPartition(), leaderStartOffset);
            restartAt(leaderStartOffset);
        } else if (log.logEndOffset() > leaderHighWatermark) {
            truncate(new FetchResponseData.EpochEndOffset().setEpoch(log.latestEpoch().orElse(0)).setEndOffset(leaderHighWatermark));
        }
    }
}
