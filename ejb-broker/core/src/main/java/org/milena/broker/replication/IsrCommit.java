package org.milena.broker.replication;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TimeoutException;
import org.milena.broker.log.LogAppendInfo;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.Partition.CommitListener;

/**
 * Commits the appends of a partition with followers: a record is committed once every replica in the ISR has it.
 *
 * <p>{@link ReplicatedCommits} holds the ISR, the high watermark and the waiting appends under one lock. This class has no lock of its own and
 * performs the effects outside that one: it flushes, wakes waiting fetches, and sends ISR proposals to the controller.
 */
final class IsrCommit implements CommitProtocol {

    private final Partition partition;
    private final PartitionLog log;
    private final LeaderContext context;
    private final Waiters consumers;
    private final Waiters followers;
    private final long epochStartOffset;
    private final ReplicatedCommits commits;
    private final LowWatermarkTracker deleted = new LowWatermarkTracker();
    private final Runnable afterHold = this::advanceAfterHold;

    /**
     * @param consumers woken when the high watermark advances
     * @param followers woken when the log end offset advances
     */
    IsrCommit(Partition partition, PartitionImage state, LeaderContext context, Waiters consumers, Waiters followers, CommitHold hold) {
        this.partition = partition;
        this.log = partition.log();
        this.context = context;
        this.consumers = consumers;
        this.followers = followers;
        this.epochStartOffset = log.logEndOffset();
        this.commits = new ReplicatedCommits(context, state, epochStartOffset, log.lastHighWatermark(), () -> log.config().minInsyncReplicas(),
                () -> hold.isHeld() && hold.defer(afterHold));
    }

    private void advanceAfterHold() {
        if (commits.advance()) {
            consumers.wake();
        }
    }

    @Override
    public boolean hasFollowers() {
        return true;
    }

    @Override
    public long highWatermark() {
        return commits.highWatermark();
    }

    @Override
    public long heldHighWatermark() {
        return commits.heldHighWatermark();
    }

    @Override
    public boolean hasCommittedEpochStart() {
        return commits.highWatermark() >= epochStartOffset;
    }

    @Override
    public boolean holdsLease() {
        return context.lease().isHeld(commits);
    }

    /** Whether this broker's metadata may be stale while another replica can be elected. */
    boolean mayHaveBeenReplaced() {
        return !context.lease().isFresh() && commits.hasElectableFollowers();
    }

    /** See {@link Partition#confirmLeadership}. A request to flush nothing succeeds exactly if the follower is in this leader epoch. */
    CompletableFuture<Void> askFollowersToConfirm() {
        Set<Integer> asked = commits.electableFollowers();
        int needed = Math.min(asked.size(), commits.followersThatRuleOutASuccessor());
        AtomicInteger missing = new AtomicInteger(needed);
        AtomicInteger dispensable = new AtomicInteger(asked.size() - needed);
        CompletableFuture<Void> confirmed = needed == 0 ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
        asked.forEach(broker -> flushFollower(broker, 0).whenComplete((done, error) -> {
            if (error == null && missing.decrementAndGet() == 0) {
                confirmed.complete(null);
            } else if (error != null && dispensable.decrementAndGet() < 0) {
                confirmed.completeExceptionally(partition.leaseLost());
            }
        }));
        return confirmed;
    }

    @Override
    public void ensureMinIsr() {
        commits.ensureMinIsr();
    }

    @Override
    public void commit(LogAppendInfo info, boolean flush, int acks, CommitListener listener) {
        long end = info.lastOffset() + 1;
        if (!flush || end <= log.recoveryPoint()) {
            writtenOnLeader(end, acks, listener);
        } else {
            log.directory().groupCommit().await(log, info.lastOffset(), error -> {
                if (error == null) {
                    writtenOnLeader(end, acks, listener);
                } else {
                    listener.committed(error);
                }
            });
        }
        followers.wake();
    }

    private void writtenOnLeader(long endOffset, int acks, CommitListener listener) {
        if (commits.updateLeaderEndOffset(endOffset)) {
            consumers.wake();
        }
        if (acks < 0) {
            commits.await(endOffset, listener); // a duplicate batch waits like the original
        } else {
            listener.committed(null);
        }
    }

    @Override
    public void commitDurably(LogAppendInfo info, CommitListener listener) {
        commit(info, true, -1, error -> {
            if (error == null) {
                flush(log.logEndOffset()).whenComplete((done, failure) -> listener.committed(failure));
            } else {
                listener.committed(error);
            }
        });
    }

    /** The ISR is checked again after the commit, because it may have shrunk. A follower that is in it then has every committed record. */
    @Override
    public void commitReplicatedOrFlushed(LogAppendInfo info, CommitListener listener) {
        commit(info, info.flushRequired() || isOnlyInSyncReplica(), -1, new CommitListener() {
            @Override
            public void committed(Throwable error) {
                if (error == null && isOnlyInSyncReplica()) {
                    PartitionDurability.flush(log, info.lastOffset() + 1).whenComplete((done, failure) -> listener.committed(failure));
                } else {
                    listener.committed(error);
                }
            }

            @Override
            public long timeoutMs() {
                return listener.timeoutMs();
            }

            @Override
            public CommitListener origin() {
                return listener;
            }
        });
    }

    private boolean isOnlyInSyncReplica() {
        return commits.state().isr().size() < 2;
    }

    @Override
    public CompletableFuture<Void> flush(long endOffset) {
        CompletableFuture<Void> local = PartitionDurability.flush(log, endOffset);
        CompletableFuture<Void> replicated = new CompletableFuture<>();
        commits.await(endOffset, error -> PartitionDurability.complete(replicated, null, error));
        return CompletableFuture.allOf(local, replicated.thenCompose(done -> flushFollowers(endOffset))).thenRun(partition::ensureNotEnded);
    }

    private CompletableFuture<Void> flushFollowers(long endOffset) {
        return CompletableFuture.allOf(commits.requireFlush(endOffset).stream().map(broker -> flushFollower(broker, endOffset))
                .toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> flushFollower(int broker, long endOffset) {
        return context.flushes().flush(broker, partition.topicId(), partition.topicPartition().partition(), partition.leaderEpoch(), endOffset);
    }

    @Override
    public void expireCommits(long defaultTimeoutMs) {
        checkLowWatermark();
        if (holdsLease()) {
            ToLongFunction<CommitListener> timeoutMs = listener -> listener.timeoutMs() < 0 ? defaultTimeoutMs : listener.timeoutMs();
            commits.expire(timeoutMs, listener -> timedOut(timeoutMs.applyAsLong(listener)));
        } else {
            commits.expire(listener -> 0, listener -> partition.leaseLost());
        }
    }

    @Override
    public void expireCommit(CommitListener late) {
        commits.expire(listener -> listener.origin() == late ? 0 : Long.MAX_VALUE, listener -> timedOut(late.timeoutMs()));
    }

    private static TimeoutException timedOut(long timeoutMs) {
        return new TimeoutException("The in-sync replicas did not replicate the records within " + timeoutMs + " ms");
    }

    @Override
    public CompletableFuture<Long> awaitLowWatermark(long logStartOffset, long timeoutMs) {
        CompletableFuture<Long> reached = deleted.await(logStartOffset, context.clock().nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        checkLowWatermark();
        return reached;
    }

    private void checkLowWatermark() {
        if (!deleted.hasWaiters()) {
            return;
        }
        List<Integer> inSyncFollowers = commits.state().isr().stream().filter(replica -> replica != context.broker()).toList();
        deleted.completeWaiters(deleted.lowWatermark(inSyncFollowers, log.logStartOffset()), context.clock().nanoTime(), partition.endReason());
    }

    @Override
    public void updateFollower(Follower follower, long logStartOffset, long logEndOffset) {
        deleted.updateLogStartOffset(follower.broker(), logStartOffset);
        checkLowWatermark();
        if (commits.updateFollower(follower, logEndOffset, log.logEndOffset())) {
            consumers.wake();
        }
        maybeProposeIsr();
    }

    /** See {@link Partition#needsReview}. */
    boolean needsReview() {
        return !commits.isSettled(log.logEndOffset()) || deleted.hasWaiters();
    }

    /** See {@link Partition#laggingFollower}. */
    Optional<Integer> laggingFollower() {
        return commits.laggingFollower(log.logEndOffset());
    }

    /** See {@link Partition#markIdle}. */
    boolean markIdle(Follower follower, long logEndOffset, LongSupplier lastFetchNanos) {
        return commits.markIdle(follower, logEndOffset, lastFetchNanos);
    }

    void markActive(Follower follower, LongSupplier lastFetchNanos) {
        commits.markActive(follower, lastFetchNanos);
    }

    @Override
    public void maybeProposeIsr() {
        List<Follower> isr = commits.proposeIsr(log.logEndOffset());
        if (isr != null) {
            context.proposals().propose(
                    new IsrProposal(partition.topicPartition(), partition.topicId(), partition.leaderEpoch(), commits.state().version(), isr));
        }
        commits.claimFollowersToFlush().forEach(this::flushBeforeJoiningIsr);
    }

    /** A follower joins the ISR only with everything on disk that was reported as flushed on all replicas. */
    private void flushBeforeJoiningIsr(Follower follower) {
        long endOffset = commits.requiredFlushOffset();
        flushFollower(follower.broker(), endOffset).whenComplete((done, error) -> {
            commits.onFlushCompleted(follower, error == null ? endOffset : 0);
            if (error == null) {
                maybeProposeIsr();
            }
        });
    }

    @Override
    public void isrProposalRejected(long version) {
        commits.onProposalRejected(version);
    }

    @Override
    public void update(PartitionImage state) {
        if (commits.update(state)) {
            consumers.wake();
        }
    }

    @Override
    public List<Integer> followersAt(long offset) {
        long end = log.logEndOffset();
        List<Integer> isr = commits.state().isr();
        return commits.lags(end).entrySet().stream().filter(lag -> isr.contains(lag.getKey()) && lag.getValue() >= 0
                && end - lag.getValue() >= offset && deleted.logStartOffset(lag.getKey()) <= offset).sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey).toList();
    }

    @Override
    public Map<Integer, Long> lags() {
        return commits.lags(log.logEndOffset());
    }

    @Override
    public void end(ApiException reason) {
        commits.end(reason);
        checkLowWatermark();
    }

    @Override
    public String toString() {
        return commits.toString();
    }
}
