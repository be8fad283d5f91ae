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
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.PartitionLog.EpochEnd;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/**
 * One partition that this broker follows, in one leader epoch: takes the leader's records into its log, and gives up what only this log has.
 * Consumers in this broker's rack read what is committed of it.
 *
 * <p>Threading: {@link #begin} and {@link #take} may block on the log's directory and are called in its context only. One request is under way at a
 * time, so what an answer holds belongs at the log's end or nowhere.
 */
public final class FollowedPartition implements ReadableReplica {

    private static final System.Logger LOG = System.getLogger(FollowedPartition.class.getName());

    private static final int BATCH_LENGTH_AT = 8;
    /** What stands before the bytes that a batch's length counts. */
    private static final int BATCH_OVERHEAD = 12;

    /** Without an answer of the leader for so long, this replica may be far behind. For as long after a consumer's read, another is expected. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * What to ask the leader for.
     *
     * @param lastEpoch of the last record before the offset, by which the leader sees whether the logs agree; -1 in an empty log
     */
    public record Position(long offset, int lastEpoch, long logStart) {
    }

    private final Uuid topicId;
    private final PartitionLog log;
    private final int leader;
    private final int leaderEpoch;
    private final CompactedCopy copy;
    private final boolean isBeingAdded;
    private final Waiters waiters = new Waiters();
    /** Null until a consumer has read here. */
    private volatile TopicCounters counters;
    private volatile long readNanos;
    private volatile boolean hasHeard;
    private volatile long heardNanos;
    private volatile long highWatermark;
    private volatile boolean ended;
    /** Why the last fetch brought nothing; null if it succeeded. */
    private volatile String failure;

    FollowedPartition(Uuid topicId, PartitionLog log, PartitionImage state, int self) {
        this.topicId = topicId;
        this.log = log;
        this.leader = state.leader();
        this.leaderEpoch = state.leaderEpoch();
        this.copy = new CompactedCopy(log, leader);
        this.isBeingAdded = state.reassignment().adding().contains(self) && !state.isr().contains(self);
        this.highWatermark = log.lastHighWatermark();
        log.boundBy(this::highWatermark);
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

    /** As the leader has told; never above this log's end. */
    @Override
    public long highWatermark() {
        return Math.min(highWatermark, log.logEndOffset());
    }

    /** Null until {@link #read} has been called. */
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
    public void changed() {
        waiters.wake();
    }

    /** A fetch for this partition has succeeded. */
    void heard(long nowNanos) {
        failure = null;
        heardNanos = nowNanos;
        hasHeard = true;
    }

    /** A fetch, or the append of its records, has failed. */
    void failed(String reason) {
        failure = reason;
    }

    String failure() {
        return failure;
    }

    /** Why this replica is not up to date; null if it is. */
    String obstacle(long nowNanos) {
        String failed = failure;
        if (!log.directory().online()) {
            return "log directory " + log.directory().path() + " is offline";
        } else if (failed != null) {
            return failed;
        } else if (!hasHeard || nowNanos - heardNanos >= RECENT_NANOS) {
            return "no fetch completes; the leader does not respond, or a disk of this broker hangs";
        }
        return lacksCommitted() ? "the leader sends no records although this replica is behind; check the replication throttle" : null;
    }

    /** Whether a consumer that waits here gets what is committed next. */
    boolean keepsUp(long nowNanos) {
        return !ended && hasHeard && nowNanos - heardNanos < RECENT_NANOS && log.directory().online();
    }

    /** A consumer reads here. */
    void read(long nowNanos) {
        readNanos = nowNanos;
        if (counters == null) {
            synchronized (this) {
                counters = counters == null ? new TopicCounters(topicPartition().topic()) : counters;
            }
        }
    }

    /** Whether consumers wait for records that this log has, and that the leader has not yet called committed. */
    boolean awaitsCommit(long nowNanos) {
        return counters != null && highWatermark < log.logEndOffset() && nowNanos - readNanos < RECENT_NANOS;
    }

    /** The leader has committed more than this log has: so this replica is not in sync. */
    boolean lacksCommitted() {
        return log.logEndOffset() < highWatermark;
    }

    boolean endsAtHighWatermark() {
        return log.logEndOffset() == highWatermark;
    }

    /** The number of committed records that this replica lacks, by the leader's latest response. */
    public long lag() {
        return Math.max(0, highWatermark - log.logEndOffset());
    }

    public Position position() {
        return new Position(log.logEndOffset(), log.latestEpoch().orElse(-1), log.logStartOffset());
    }

    /** Whether the log still has this start offset and end offset. */
    boolean isAt(Position position) {
        return log.logEndOffset() == position.offset() && log.logStartOffset() == position.logStart();
    }

    /** Runs work that may block on this partition's disk; work of one partition runs in order. */
    public void execute(Runnable work) {
        log.directory().executor().forPartition(topicPartition()).execute(work);
    }

    /** Puts everything before {@code end} on disk. Fails where this log does not have it, or another epoch has begun meanwhile. Never blocks. */
    CompletableFuture<Void> flush(long end) {
        if (log.logEndOffset() < end) {
            return CompletableFuture.failedFuture(new OffsetNotAvailableException("The log of " + topicPartition() + " ends before " + end));
        }
        return PartitionDurability.flush(log, end).thenRun(() -> {
            if (ended) {
                throw new NotLeaderOrFollowerException("Leader epoch " + leaderEpoch + " of " + topicPartition() + " has ended");
            }
        });
    }

    /** No write of an earlier leader is under way any more when this returns: should this broker have been it. */
    void begin() {
        log.fence(leaderEpoch);
        if (isBeingAdded) {
            copy.added();
        }
    }

    /** Another epoch has begun, or the partition is gone: nothing more is taken. */
    void end() {
        ended = true;
        changed();
    }

    boolean ended() {
        return ended;
    }

    /** Tells the log directory if this response is going to truncate the log. Any thread; never blocks. */
    void announceTruncation(FetchResponseData.PartitionData response) {
        if (response.divergingEpoch().endOffset() >= 0) {
            log.directory().expectTruncation(topicPartition(), response.divergingEpoch().endOffset());
        } else if (response.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code() && log.logEndOffset() < response.logStartOffset()) {
            log.directory().expectTruncation(topicPartition(), 0);
        }
    }

    /**
     * Takes the leader's answer to a request from this position.
     *
     * @throws org.apache.kafka.common.errors.ApiException nothing, or only some of the batches, were taken: ask again later
     */
    void take(Position asked, FetchResponseData.PartitionData answer) {
        Position now = position();
        if (ended || asked.offset() != now.offset() || asked.lastEpoch() != now.lastEpoch()) {
            return;
        }
        if (answer.divergingEpoch().endOffset() >= 0) {
            truncate(answer.divergingEpoch());
            return;
        }
        long readable = highWatermark();
        long start = Math.max(log.logStartOffset(), answer.logStartOffset());
        if (answer.records() instanceof MemoryRecords records && records.sizeInBytes() > 0) {
            if (!copy.admits(records, answer.highWatermark())) {
                LOG.log(Level.INFO, "Replica {0} is copied again from the start: leader {1} has compacted records that it lacks, and may have "
                        + "removed tombstones or transaction markers among them", topicPartition(), String.valueOf(leader));
                restartAt(answer.logStartOffset());
                return;
            }
            endBefore(records.buffer(), answer.logStartOffset());
            append(records.buffer());
        }
        if (log.logEndOffset() >= answer.highWatermark()) {
            copy.caughtUp();
        }
        highWatermark = Math.max(highWatermark, answer.highWatermark());
        if (highWatermark() > readable) {
            changed();
        }
        if (start > log.logStartOffset() && !log.config().held()) {
            log.advanceLogStart(Math.min(start, lastStableOffset()));
        }
    }

    /**
     * Makes room for a first batch that begins before the log end offset. Leaders send whole batches, and DeleteRecords may have put a log start
     * offset, where this log was restarted or truncated, in the middle of one.
     */
    private void endBefore(ByteBuffer records, long leaderStart) {
        long base = records.remaining() < BATCH_OVERHEAD ? Long.MAX_VALUE : records.getLong(records.position());
        if (base >= log.logEndOffset()) {
            return;
        }
        if (base <= log.logStartOffset() || log.logEndOffset() <= leaderStart) {
            restartAt(base);
        } else {
            log.truncateTo(base);
        }
    }

    private void restartAt(long offset) {
        log.restartAt(offset);
        highWatermark = offset;
    }

    /** Batch by batch where all together are more than a segment may hold. */
    private void append(ByteBuffer records) {
        int end = records.limit();
        for (int at = records.position(); at < end;) {
            int next = end - at <= log.config().segmentBytes() ? end : at + BATCH_OVERHEAD + records.getInt(at + BATCH_LENGTH_AT);
            log.append(records.duplicate().limit(next).position(at), AppendOrigin.REPLICATION, leaderEpoch);
            at = next;
        }
    }

    /** The logs agree up to the end of the leader's epoch that is told, at most: KIP-595. What is left is asked for again, and judged again. */
    private void truncate(FetchResponseData.EpochEndOffset leaders) {
        EpochEnd ours = log.endOffsetForEpoch(leaders.epoch(), -1);
        long end = ours.equals(EpochEnd.UNKNOWN) ? leaders.endOffset() : Math.min(leaders.endOffset(), ours.endOffset());
        if (end < highWatermark()) {
            LOG.log(Level.ERROR, "Truncating partition {0} loses the committed records from offset {1,number,#} to {2,number,#}, because leader "
                    + "{3,number,#} does not have them. This follows an unclean leader election or a loss of data on the leader", topicPartition(),
                    end, highWatermark(), leader);
        }
        if (end < log.logEndOffset()) {
            LOG.log(Level.INFO, "Truncating partition {0} from offset {2,number,#} to {1,number,#} to match leader {3,number,#}",
                    topicPartition(), end,
                    log.logEndOffset(), leader);
        }
        highWatermark = Math.min(highWatermark, end);
        log.truncateTo(Math.max(end, log.logStartOffset()));
    }

    /** The leader has nothing at this log's end: it has deleted that, or never had so much. */
    void outOfRange(long leadersStart, long leadersEnd) {
        if (ended) {
            return;
        }
        if (log.logEndOffset() < leadersStart) {
            LOG.log(Level.INFO, "Truncating partition {0} fully and starting at offset {1,number,#}, the log start offset of its leader",
                    topicPartition(), leadersStart);
            restartAt(leadersStart);
        } else if (log.logEndOffset() > leadersEnd) {
            truncate(new FetchResponseData.EpochEndOffset().setEpoch(log.latestEpoch().orElse(0)).setEndOffset(leadersEnd));
        }
    }
}
