package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotEnoughReplicasAfterAppendException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.Partition.CommitListener;

/**
 * The commit state of a partition with followers, on its leader and for one leader epoch: the ISR, the high watermark, and the appends that wait to
 * be committed. A record is committed once every replica in the ISR, or in a pending proposal for it, has the record; see {@link InSyncReplicas}.
 *
 * <p>Thread-safe: one lock guards all three. Nothing blocks, and listeners are called without the lock.
 */
final class ReplicatedCommits {

    private record PendingCommit(long endOffset, long sinceNanos, CommitListener listener) {
    }

    private final LeaderContext context;
    private final IntSupplier minIsr;
    private final BooleanSupplier deferAdvance;
    private final InSyncReplicas replicas;
    private final PriorityQueue<PendingCommit> pending = new PriorityQueue<>(Comparator.comparingLong(PendingCommit::endOffset));
    /** The offset up to which the leader has written the log, or flushed it if the topic requires that. */
    private long leaderEndOffset;
    private volatile long highWatermark;
    /** Why this broker's leadership has ended; null while it is the leader in this epoch. */
    private ApiException endReason;
    /** The log end offset at which {@link #isSettled} last held; -1 after any change. Written under the lock. */
    private volatile long settledEndOffset = -1;

    /**
     * @param highWatermark the highest high watermark that is known from earlier epochs
     * @param deferAdvance  returns true during a {@link CommitHold}, and then has {@link #advance} called after it
     */
    ReplicatedCommits(LeaderContext context, PartitionImage state, long logEndOffset, long highWatermark, IntSupplier minIsr,
                      BooleanSupplier deferAdvance) {
        this.deferAdvance = deferAdvance;
        this.context = context;
        this.minIsr = minIsr;
        this.replicas = new InSyncReplicas(context.broker(), state, logEndOffset, context.clock().nanoTime());
        this.leaderEndOffset = logEndOffset;
        this.highWatermark = replicas.computeHighWatermark(logEndOffset, minIsr.getAsInt(), Math.min(logEndOffset, highWatermark));
    }

    long highWatermark() {
        return highWatermark;
    }

    /** Waits for a change that is in progress. */
    synchronized long heldHighWatermark() {
        return highWatermark;
    }

    /** Returns whether the high watermark has advanced. */
    boolean advance() {
        return applyChange(() -> { });
    }

    /** @throws NotEnoughReplicasException if the ISR is too small for a write with {@code acks=all} */
    synchronized void ensureMinIsr() {
        if (isUnderMinIsr()) {
            throw new NotEnoughReplicasException("The size of the current ISR " + replicas.state().isr()
                    + " is insufficient to satisfy the min.isr requirement of " + effectiveMinIsr());
        }
    }

    private boolean isUnderMinIsr() {
        return replicas.size() < effectiveMinIsr();
    }

    private int effectiveMinIsr() {
        return Math.min(minIsr.getAsInt(), replicas.state().replicas().size());
    }

    /**
     * Records that the leader has written the log up to {@code endOffset}.
     *
     * @return whether the high watermark has advanced
     */
    boolean updateLeaderEndOffset(long endOffset) {
        return applyChange(() -> leaderEndOffset = Math.max(leaderEndOffset, endOffset));
    }

    /**
     * Records a fetch of a follower.
     *
     * @param endOffset    the follower's log end offset
     * @param logEndOffset the leader's log end offset
     * @return whether the high watermark has advanced
     */
    boolean updateFollower(Follower follower, long endOffset, long logEndOffset) {
        return applyChange(() -> replicas.updateFollower(follower, endOffset, logEndOffset, context.clock().nanoTime()));
    }

    /**
     * Applies a new partition state from the controller. If the ISR has become too small, all waiting appends fail.
     *
     * @return whether the high watermark has advanced
     */
    boolean update(PartitionImage state) {
        boolean advanced = applyChange(() -> replicas.update(state, context.clock().nanoTime()));
        List<PendingCommit> failed = new ArrayList<>();
        synchronized (this) {
            if (isUnderMinIsr()) {
                failed.addAll(pending);
                pending.clear();
            }
        }
        failed.forEach(commit -> commit.listener.committed(new NotEnoughReplicasAfterAppendException(
                "Messages are written to the log, but to fewer in-sync replicas than required.")));
        return advanced;
    }

    /** Runs a change under the lock, advances the high watermark if possible, and then completes the appends that are committed. */
    private boolean applyChange(Runnable step) {
        List<PendingCommit> committed = List.of();
        boolean advanced = false;
        synchronized (this) {
            settledEndOffset = -1;
            step.run();
            // Computed under the lock. Otherwise a replica could join the ISR meanwhile, and the high watermark could pass its log end offset.
            long next = endReason != null ? highWatermark : replicas.computeHighWatermark(leaderEndOffset, minIsr.getAsInt(), highWatermark);
            if (next > highWatermark && !deferAdvance.getAsBoolean()) {
                highWatermark = next;
                advanced = true;
                committed = new ArrayList<>();
                while (!pending.isEmpty() && pending.peek().endOffset <= next) {
                    committed.add(pending.poll());
                }
            }
        }
        committed.forEach(commit -> commit.listener.committed(null));
        return advanced;
    }

    /**
     * Calls the listener, now or later, once all records before {@code endOffset} are committed, or with an error if this leader cannot commit them.
     */
    void await(long endOffset, CommitListener listener) {
        ApiException failure;
        synchronized (this) {
            failure = endReason;
            if (failure == null && endOffset > highWatermark) {
                settledEndOffset = -1;
                pending.add(new PendingCommit(endOffset, context.clock().nanoTime(), listener));
                return;
            }
        }
        listener.committed(failure);
    }

    /** See {@link InSyncReplicas#proposeIsr}. Returns null once the epoch has ended. */
    synchronized List<Follower> proposeIsr(long logEndOffset) {
        return endReason != null ? null : replicas.proposeIsr(highWatermark, logEndOffset,
                TimeUnit.MILLISECONDS.toNanos(context.maxLagMs().getAsLong()), context.clock().nanoTime());
    }

    /** See {@link InSyncReplicas#laggingFollower}. */
    synchronized Optional<Integer> laggingFollower(long logEndOffset) {
        return replicas.laggingFollower(logEndOffset, TimeUnit.MILLISECONDS.toNanos(context.maxLagMs().getAsLong()), context.clock().nanoTime());
    }

    /** Whether the partition is fully replicated and no append waits. Takes no lock if the last call returned true and nothing has changed since. */
    boolean isSettled(long logEndOffset) {
        if (settledEndOffset == logEndOffset) {
            return true;
        }
        synchronized (this) {
            settledEndOffset = pending.isEmpty() && replicas.isFullyReplicated(logEndOffset) ? logEndOffset : -1;
            return settledEndOffset == logEndOffset;
        }
    }

    /** See {@link Partition#markIdle}. */
    synchronized boolean markIdle(Follower follower, long logEndOffset, LongSupplier lastFetchNanos) {
        return replicas.markIdle(follower, logEndOffset, lastFetchNanos);
    }

    /** See {@link InSyncReplicas#markActive}. */
    synchronized void markActive(Follower follower, LongSupplier lastFetchNanos) {
        replicas.markActive(follower, lastFetchNanos);
    }

    /** See {@link InSyncReplicas#isConfirmedSince}. */
    synchronized boolean isConfirmedSince(long nanos) {
        return replicas.isConfirmedSince(nanos);
    }

    synchronized boolean hasElectableFollowers() {
        return !replicas.electableFollowers().isEmpty();
    }

    synchronized Set<Integer> electableFollowers() {
        return replicas.electableFollowers();
    }

    /** How many of the electable followers rule out a successor that can commit, if they still follow this leader. All of them do too. */
    synchronized int followersThatRuleOutASuccessor() {
        return Math.max(1, replicas.state().replicas().size() - effectiveMinIsr());
    }

    /** See {@link InSyncReplicas#claimFollowersToFlush}. */
    synchronized List<Follower> claimFollowersToFlush() {
        return endReason != null ? List.of() : replicas.claimFollowersToFlush(highWatermark);
    }

    /** See {@link InSyncReplicas#onFlushCompleted}. */
    synchronized void onFlushCompleted(Follower follower, long endOffset) {
        replicas.onFlushCompleted(follower, endOffset);
    }

    synchronized long requiredFlushOffset() {
        return replicas.requiredFlushOffset();
    }

    /** See {@link InSyncReplicas#requireFlush}. */
    synchronized Set<Integer> requireFlush(long endOffset) {
        return replicas.requireFlush(endOffset);
    }

    synchronized PartitionImage state() {
        return replicas.state();
    }

    /** See {@link InSyncReplicas#onProposalRejected}. */
    synchronized void onProposalRejected(long version) {
        replicas.onProposalRejected(version);
    }

    /** Fails each waiting append that has waited longer than {@code timeoutMs} gives for its listener, with the error from {@code reason}. */
    void expire(ToLongFunction<CommitListener> timeoutMs, Function<CommitListener, ApiException> reason) {
        List<PendingCommit> expired = new ArrayList<>();
        long now = context.clock().nanoTime();
        synchronized (this) {
            pending.removeIf(commit -> now - commit.sinceNanos >= TimeUnit.MILLISECONDS.toNanos(timeoutMs.applyAsLong(commit.listener))
                    && expired.add(commit));
        }
        expired.forEach(commit -> commit.listener.committed(reason.apply(commit.listener)));
    }

    /** This broker is no longer the leader in this epoch. Fails the waiting appends, because it cannot know whether they will be committed. */
    void end(ApiException reason) {
        List<PendingCommit> failed;
        synchronized (this) {
            if (endReason != null) {
                return;
            }
            endReason = reason;
            failed = List.copyOf(pending);
            pending.clear();
        }
        failed.forEach(commit -> commit.listener.committed(reason));
    }

    @Override
    public synchronized String toString() {
        return "high watermark " + highWatermark + ", written " + leaderEndOffset + ", " + replicas;
    }

    /** See {@link InSyncReplicas#lags}. */
    synchronized Map<Integer, Long> lags(long logEndOffset) {
        return replicas.lags(logEndOffset);
    }
}
