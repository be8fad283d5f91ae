package org.milena.broker.replication;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ApiException;
import org.milena.broker.log.LogAppendInfo;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.Partition.CommitListener;

/**
 * Decides when the records that a {@link Partition} has appended are committed, and owns its high watermark. {@link LocalCommit} serves a partition
 * with one replica, {@link IsrCommit} a partition with followers. The choice is made once per leader epoch.
 *
 * <p>Implementations are thread-safe, never block, and call listeners without holding a lock.
 */
sealed interface CommitProtocol permits LocalCommit, IsrCommit {

    boolean hasFollowers();

    /** Never decreases. */
    long highWatermark();

    /** See {@link Partition#heldHighWatermark}. */
    long heldHighWatermark();

    /** Whether the high watermark has reached the first offset of this leader epoch. */
    boolean hasCommittedEpochStart();

    /** False if another broker may have been elected in the meantime. */
    boolean holdsLease();

    /** @throws org.apache.kafka.common.errors.NotEnoughReplicasException the ISR is too small for a write with {@code acks=all} */
    void ensureMinIsr();

    /**
     * Calls the listener, now or later, when an append is acknowledged as {@code acks} requires, or has failed.
     *
     * @param flush the append counts only once it is on the leader's disk
     */
    void commit(LogAppendInfo info, boolean flush, int acks, CommitListener listener);

    /** Calls the listener when an append is committed and on the disk of every replica that can be elected, or has failed. */
    void commitDurably(LogAppendInfo info, CommitListener listener);

    /** Calls the listener when an append, or the original of a duplicate, is committed and either on two replicas or on disk, or has failed. */
    void commitReplicatedOrFlushed(LogAppendInfo info, CommitListener listener);

    /** Flushes the log before {@code endOffset} on every replica that can be elected. */
    CompletableFuture<Void> flush(long endOffset);

    /** Fails the appends that have waited for the ISR longer than their timeout, and all of them if the lease is lost. */
    void expireCommits(long defaultTimeoutMs);

    /** Fails one append with a timeout, if it is still waiting for the ISR. */
    void expireCommit(CommitListener listener);

    /** Completes with the ISR's lowest log start offset once that has reached {@code logStartOffset}. */
    CompletableFuture<Long> awaitLowWatermark(long logStartOffset, long timeoutMs);

    /** Records the offsets from a follower's fetch request. */
    void updateFollower(Follower follower, long logStartOffset, long logEndOffset);

    /** Proposes to shrink or expand the ISR if a follower has fallen behind or caught up. */
    void maybeProposeIsr();

    /** The controller has rejected the proposal that was based on this version of the partition's state. */
    void isrProposalRejected(long version);

    /** Applies a newer partition state of the same leader epoch. */
    void update(PartitionImage state);

    /** The in-sync followers that can serve a fetch from {@code offset}, the one with the least lag first. */
    List<Integer> followersAt(long offset);

    /** Each follower's lag in records; -1 before its first fetch. */
    Map<Integer, Long> lags();

    /** The leader epoch has ended: fails everything that waits for followers. */
    void end(ApiException reason);
}
