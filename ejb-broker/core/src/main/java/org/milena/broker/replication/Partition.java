package org.milena.broker.replication;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.LogAppendInfo;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.log.TransactionGuard;
import org.milena.broker.log.validate.CheckedBatch;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.Reconciliation;

/**
 * A partition that this broker leads, for the duration of one leader epoch. It admits appends to the log and holds the fetches that wait for new
 * records. Its {@link CommitProtocol} decides when an append is committed: {@link LocalCommit} if the leader is the only replica, {@link IsrCommit}
 * if there are followers.
 *
 * <p>Threading: {@link #append}, {@link #endTransaction} and {@link #read} may block on the log directory and are called only by its executor.
 * All other methods are thread-safe and never block.
 */
public final class Partition implements ReadableReplica {

    /** Receives the outcome of an append; {@code error} is null if it is committed. Called on any thread, and must not block. */
    public interface CommitListener {
        void committed(Throwable error);

        /** How long the append may wait for the in-sync replicas; negative for the broker's default. See {@link Partition#expireCommits}. */
        default long timeoutMs() {
            return -1;
        }

        /** Whether an append with {@code acks=all} must be on disk if the leader is the only in-sync replica. */
        default boolean isDurable() {
            return false;
        }

        /** The listener that was given to {@link Partition#append}, if this one wraps it. */
        default CommitListener origin() {
            return this;
        }
    }

    private final TopicPartition topicPartition;
    private final Uuid topicId;
    private final PartitionLog log;
    /** Null for a log that is not on a disk. */
    private final RemoteTier tier;
    private final int leaderEpoch;
    private final AppendGate gate;
    private final CommitHold hold;
    private final TopicCounters counters;
    private final ReplicationQuota quota;
    private final LeaderLease lease;
    /** Fetches that wait for the high watermark to advance. */
    private final Waiters consumers = new Waiters();
    /** Fetches that wait for the log end offset to advance. */
    private final Waiters followers = new Waiters();
    private final CommitProtocol protocol;
    /** The offset from which each follower was last sent records. */
    private final Map<Integer, Long> lastFetchOffsets = new ConcurrentHashMap<>();
    private volatile ApiException endReason;
    private volatile Reconciliation reconciliation;

    /** A partition with one replica. */
    Partition(Uuid topicId, PartitionLog log, int leaderEpoch, AppendGate gate, TopicCounters counters) {
        this(topicId, log, new PartitionImage(log.topicPartition().partition(), -1, leaderEpoch, List.of(-1), List.of(-1)), gate, counters,
                LeaderContext.STANDALONE, new CommitHold());
    }

    /** The leader of the replicas that {@code state} lists. */
    Partition(Uuid topicId, PartitionLog log, PartitionImage state, AppendGate gate, TopicCounters counters, LeaderContext context,
              CommitHold hold) {
        this.topicPartition = log.topicPartition();
        this.topicId = topicId;
        this.log = log;
        this.tier = RemoteTier.of(log).orElse(null);
        this.reconciliation = state.reconciliation();
        this.leaderEpoch = state.leaderEpoch();
        this.gate = gate;
        this.counters = counters;
        this.quota = context.quota();
        this.lease = context.lease();
        this.hold = hold;
        this.protocol = state.replicas().size() <= 1 ? new LocalCommit(log, consumers, hold)
                : new IsrCommit(this, state, context, consumers, followers, hold);
        log.boundBy(protocol::highWatermark);
    }

    @Override
    public TopicPartition topicPartition() {
        return topicPartition;
    }

    public Uuid topicId() {
        return topicId;
    }

    @Override
    public PartitionLog log() {
        return log;
    }

    @Override
    public TopicCounters counters() {
        return counters;
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** Whether the leader is the only replica. */
    public boolean isAlone() {
        return !protocol.hasFollowers();
    }

    /** Never decreases. */
    @Override
    public long highWatermark() {
        return protocol.highWatermark();
    }

    /** The high watermark during a {@link CommitHold}, after any advance that was in progress when the hold began. */
    public long heldHighWatermark() {
        return protocol.heldHighWatermark();
    }

    /** Whether all records of earlier leader epochs are committed. Until then the high watermark may be lower than the previous leader's. */
    public boolean knowsCommitted() {
        return protocol.hasCommittedEpochStart();
    }

    public boolean online() {
        return endReason == null && log.directory().online();
    }

    /** Runs work that may block on this partition's disk; work of one partition runs in order. */
    public void execute(Runnable work) {
        log.execute(work);
    }

    // ---- appends

    /**
     * Appends batches.
     *
     * @param acks     as in the produce request: -1 waits for the ISR, 0 and 1 do not
     * @param guard    for records of a transaction, see {@link PartitionLog#expectTransaction}; else null
     * @param listener called, now or later, once the records are committed; not called when this throws
     * @throws ApiException nothing was appended
     */
    public LogAppendInfo append(ByteBuffer batches, AppendOrigin origin, int acks, TransactionGuard guard, CommitListener listener) {
        return append(batches, null, origin, acks, guard, listener);
    }

    /** The same for a client's batch whose records have been checked already. */
    public LogAppendInfo append(CheckedBatch batch, int acks, TransactionGuard guard, CommitListener listener) {
        return append(batch.source(), batch, AppendOrigin.CLIENT, acks, guard, listener);
    }

    private LogAppendInfo append(ByteBuffer batches, CheckedBatch checked, AppendOrigin origin, int acks, TransactionGuard guard,
                                 CommitListener listener) {
        ensureWritable(origin);
        if (acks < 0) {
            protocol.ensureMinIsr();
        }
        LogAppendInfo info = log.append(batches, checked, origin, leaderEpoch, guard);
        if (acks < 0 && listener.isDurable()) {
            protocol.commitReplicatedOrFlushed(info, hold.unlessFenced(listener));
        } else {
            protocol.commit(info, info.flushRequired(), acks, hold.unlessFenced(listener));
        }
        return info;
    }

    public LogAppendInfo append(ByteBuffer batches, AppendOrigin origin, int acks, CommitListener listener) {
        return append(batches, origin, acks, null, listener);
    }

    /** Appends batches of a recovery point, which have their offsets and this leader's epoch. Like a client's, they wait for disk space. */
    public LogAppendInfo appendRestored(ByteBuffer batches, CommitListener listener) {
        gate.check(log.directory(), AppendOrigin.CLIENT);
        return append(batches, AppendOrigin.REPLICATION, -1, listener);
    }

    /**
     * Appends the marker that ends a transaction.
     *
     * @param flushed  the marker counts as committed only when it is on disk, whatever the topic's {@code flush.messages} (rules 13)
     * @param listener as for {@link #append}
     * @throws ApiException nothing was appended, see {@link PartitionLog#endTransaction}
     */
    public LogAppendInfo endTransaction(TransactionEnd end, boolean flushed, CommitListener listener) {
        ensureWritable(AppendOrigin.TRANSACTION_MARKER);
        LogAppendInfo info = log.endTransaction(end, leaderEpoch);
        if (flushed) {
            protocol.commitDurably(info, hold.unlessFenced(listener));
        } else {
            protocol.commit(info, info.flushRequired(), -1, hold.unlessFenced(listener));
        }
        return info;
    }

    /**
     * Appends a marker that counts only when it is on disk. If the log has another open transaction and no followers, the flush is postponed,
     * because that transaction is likely to cause one.
     */
    void endTransaction(TransactionEnd end, PostponedFlushes postponed, CommitListener listener) {
        ensureWritable(AppendOrigin.TRANSACTION_MARKER);
        LogAppendInfo info = log.endTransaction(end, leaderEpoch);
        if (isAlone() && log.openTransactions() > 0) {
            postponed.due().thenRun(this::ensureNotEnded).thenRun(() -> protocol.commitDurably(info, hold.unlessFenced(listener)))
                    .exceptionally(error -> {
                        listener.committed(error.getCause());
                        return null;
                    });
        } else {
            protocol.commitDurably(info, hold.unlessFenced(listener));
        }
    }

    private void ensureWritable(AppendOrigin origin) {
        gate.check(log.directory(), origin);
        hold.ensureNotFenced();
        ensureNotEnded();
        ensureLeading();
        ensureReconciled();
    }

    /**
     * Flushes the log up to its current end, here and on every replica that can be elected. This also detects a newer leader that one of them
     * follows.
     *
     * @return fails if the records may not be on disk, or if there may be another leader
     */
    public CompletableFuture<Void> flush() {
        return flush(log.logEndOffset());
    }

    /** As {@link #flush()}, for the records before {@code endOffset}. */
    CompletableFuture<Void> flush(long endOffset) {
        return protocol.flush(endOffset);
    }

    /**
     * Fails the appends that have waited for followers longer than their own timeout, or than {@code defaultTimeoutMs} if they have none. Fails all
     * of them if another broker may be the leader, so that their clients refresh their metadata.
     */
    public void expireCommits(long defaultTimeoutMs) {
        protocol.expireCommits(defaultTimeoutMs);
    }

    /** Fails one append whose timeout has passed, if it is still waiting for followers. */
    public void expireCommit(CommitListener late) {
        protocol.expireCommit(late);
    }

    /**
     * Waits until all in-sync replicas have deleted the records before {@code logStartOffset}, as the leader has.
     *
     * @return their lowest log start offset; fails within about a second after {@code timeoutMs}
     */
    public CompletableFuture<Long> awaitDeleted(long logStartOffset, long timeoutMs) {
        followers.wake();
        return protocol.awaitLowWatermark(logStartOffset, timeoutMs);
    }

    // ---- fetches

    public LogRead read(long offset, int maxBytes, long upperBound, boolean minOneBatch) {
        return log.read(offset, maxBytes, upperBound, minOneBatch);
    }

    @Override
    public void addWaiter(Waiter waiter) {
        consumers.add(waiter);
    }

    @Override
    public void removeWaiter(Waiter waiter) {
        consumers.remove(waiter);
    }

    /** Registers a follower's fetch, which waits for new records whether or not they are committed. */
    public void addFollower(Waiter waiter) {
        followers.add(waiter);
    }

    public void removeFollower(Waiter waiter) {
        followers.remove(waiter);
    }

    @Override
    public void wakeWaiters() {
        consumers.wake();
        followers.wake();
    }

    // ---- followers

    /** Records the offsets of a follower whose log does not diverge from the leader's. */
    public void reported(Follower follower, long logStartOffset, long logEndOffset) {
        protocol.updateFollower(follower, logStartOffset, logEndOffset);
    }

    /**
     * Lets every fetch of a follower's session count as a fetch of this partition from {@code logEndOffset}, until {@link #markActive}.
     *
     * @param lastFetchNanos returns the time of the session's latest request
     * @return false, without any effect, unless the follower is in the ISR and has reported that offset
     */
    public boolean markIdle(Follower follower, long logEndOffset, LongSupplier lastFetchNanos) {
        return protocol instanceof IsrCommit isr && isr.markIdle(follower, logEndOffset, lastFetchNanos);
    }

    public void markActive(Follower follower, LongSupplier lastFetchNanos) {
        if (protocol instanceof IsrCommit isr) {
            isr.markActive(follower, lastFetchNanos);
        }
    }

    /** Notes that a follower is sent records from this offset. Returns whether it was sent them before, and so may have refused them. */
    public boolean isRepeatedFetch(Follower follower, long offset) {
        return Long.valueOf(offset).equals(lastFetchOffsets.put(follower.broker(), offset));
    }

    /** Whether a follower with this log end offset is throttled: see {@link ReplicationQuota}. */
    public boolean holdsBack(long logEndOffset) {
        return logEndOffset < highWatermark() && quota.shouldThrottle(topicPartition);
    }

    /** Charges the replication quota with the bytes sent to a follower that has this log end offset. */
    public void copied(long logEndOffset, int bytes) {
        quota.recordBytes(topicPartition, bytes, logEndOffset < highWatermark());
    }

    /** False if neither {@link #reviewFollowers} nor {@link #expireCommits} has anything to do. Much cheaper than those for an idle partition. */
    public boolean needsReview() {
        return protocol instanceof IsrCommit isr && isr.needsReview();
    }

    /** A follower that has been behind for {@code replica.lag.time.max.ms} and is still in the ISR, so that commits wait for it. */
    public Optional<Integer> laggingFollower() {
        return protocol instanceof IsrCommit isr ? isr.laggingFollower() : Optional.empty();
    }

    /** Proposes a new ISR to the controller if a follower has fallen behind or caught up. */
    public void reviewFollowers() {
        protocol.maybeProposeIsr();
    }

    /** The controller has rejected the proposed ISR, and the partition's state still has this version. */
    public void refused(long version) {
        protocol.isrProposalRejected(version);
    }

    /** Applies a newer state of the same leader epoch. */
    void update(PartitionImage state) {
        protocol.update(state);
        if (state.leaderEpoch() == leaderEpoch) {
            reconciliation = state.reconciliation();
        }
        followers.wake(); // an idle follower that has left the ISR must report its offset again
    }

    /** The in-sync followers that can serve a fetch from {@code offset}, the one with the least lag first. */
    public List<Integer> followersAt(long offset) {
        return protocol.followersAt(offset);
    }

    /** Each follower's lag in records; -1 if it is unknown. */
    public Map<Integer, Long> lags() {
        return protocol.lags();
    }

    // ---- tiered storage

    public Reconciliation reconciliation() {
        return reconciliation;
    }

    /**
     * Whether this leader serves nothing until it has compared its log with the remote records, whose offsets the first append might take. It must
     * do so if its {@link #reconciliation} is due, and tries to unless its log {@linkplain RemoteTier#isTrustedIn is trusted}.
     */
    public boolean awaitsRemoteLog() {
        return tier != null && (reconciliation.isDue() || !tier.isTrustedIn(leaderEpoch)) && log.config().remote().isEnabled();
    }

    void ensureReconciled() {
        if (awaitsRemoteLog()) {
            throw new NotLeaderOrFollowerException("Partition " + topicPartition + " waits until its log has been compared with remote storage");
        }
    }

    // ---- leadership

    /** Whether this broker may act as the leader: see {@link LeaderLease}. */
    public boolean isLeading() {
        return protocol.holdsLease() && !lease.isSuspended(topicPartition);
    }

    /** @throws NotLeaderOrFollowerException another broker may have been elected, so the client must refresh its metadata */
    public void ensureLeading() {
        if (lease.isSuspended(topicPartition)) {
            throw new NotLeaderOrFollowerException("Partition " + topicPartition + " waits until a reassignment has reached its former replicas");
        } else if (!protocol.holdsLease()) {
            throw leaseLost();
        }
    }

    /**
     * Must precede OFFSET_OUT_OF_RANGE for an offset beyond the log end. That error makes a consumer reset its position, although a newer leader may
     * have the offset. The lease is not enough here: a follower's fetch that a network partition has delayed renews it too.
     *
     * @throws NotLeaderOrFollowerException another broker may have been elected
     */
    public void ensureLogEndIsCurrent() {
        if (protocol instanceof IsrCommit isr && isr.mayHaveBeenReplaced()) {
            throw new NotLeaderOrFollowerException("This broker may no longer be the leader of " + topicPartition + " (epoch " + leaderEpoch
                    + "): it cannot reach the metadata database");
        }
    }

    /**
     * Completes if no other leader had committed anything before this call, and otherwise fails with {@link NotLeaderOrFollowerException}. Without
     * the database, it asks the followers: their fetches prove nothing, because they may have waited while this broker was paused.
     */
    public CompletableFuture<Void> confirmLeadership() {
        return protocol instanceof IsrCommit isr && isr.mayHaveBeenReplaced() ? isr.askFollowersToConfirm() : CompletableFuture.completedFuture(null);
    }

    NotLeaderOrFollowerException leaseLost() {
        return new NotLeaderOrFollowerException("This broker may no longer be the leader of " + topicPartition + " (epoch " + leaderEpoch
                + "): it reaches neither its followers nor the metadata database");
    }

    /** Ends the leader epoch. Appends that wait for followers fail, and waiting fetches are woken. */
    void end(ApiException reason) {
        endReason = reason;
        protocol.end(reason);
        wakeWaiters();
    }

    /** Null until {@link #end} is called. */
    ApiException endReason() {
        return endReason;
    }

    void ensureNotEnded() {
        ApiException reason = endReason;
        if (reason != null) {
            throw reason;
        }
    }

    @Override
    public String toString() {
        return topicPartition + " in epoch " + leaderEpoch + ": " + protocol;
    }
}
