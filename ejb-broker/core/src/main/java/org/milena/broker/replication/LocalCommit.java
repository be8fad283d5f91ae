package org.milena.broker.replication;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ApiException;
import org.milena.broker.log.LogAppendInfo;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.Partition.CommitListener;

/**
 * Commits the appends of a partition whose leader is its only replica. The high watermark follows the log end offset. If an append must be flushed,
 * the high watermark passes it only once it is on disk, so that consumers do not read records that a power failure can remove.
 */
final class LocalCommit implements CommitProtocol {

    private final PartitionLog log;
    private final Waiters consumers;
    private final CommitHold hold;
    private volatile long highWatermark;

    /** @param consumers woken when the high watermark advances */
    LocalCommit(PartitionLog log, Waiters consumers, CommitHold hold) {
        this.hold = hold;
        this.log = log;
        this.consumers = consumers;
        this.highWatermark = log.logEndOffset();
    }

    @Override
    public long highWatermark() {
        return highWatermark;
    }

    @Override
    public synchronized long heldHighWatermark() {
        return highWatermark;
    }

    @Override
    public void commit(LogAppendInfo info, boolean flush, int acks, CommitListener listener) {
        long end = info.lastOffset() + 1;
        if (!flush && !info.duplicate()) {
            complete(end, listener);
        } else if (end <= highWatermark && (info.duplicate() || end <= log.recoveryPoint())) { // other appends may advance it without a flush
            listener.committed(null);
        } else {
            commitAfterFlush(end, listener);
        }
    }

    @Override
    public void commitReplicatedOrFlushed(LogAppendInfo info, CommitListener listener) {
        long end = info.lastOffset() + 1;
        if (end <= highWatermark && end <= log.recoveryPoint()) {
            listener.committed(null);
        } else {
            commitAfterFlush(end, listener);
        }
    }

    private void commitAfterFlush(long end, CommitListener listener) {
        log.directory().groupCommit().await(log, end - 1, error -> {
            if (error == null) {
                complete(end, listener);
            } else {
                listener.committed(error);
            }
        });
    }

    /** Advances the high watermark and then calls the listener, after a hold if there is one. */
    private void complete(long end, CommitListener listener) {
        boolean advances;
        synchronized (this) {
            advances = end > highWatermark;
            if (advances && hold.isHeld() && hold.defer(() -> complete(end, listener))) {
                return;
            }
            highWatermark = Math.max(highWatermark, end);
        }
        if (advances) {
            consumers.wake();
        }
        listener.committed(null);
    }

    @Override
    public void commitDurably(LogAppendInfo info, CommitListener listener) {
        commit(info, true, -1, listener);
    }

    @Override
    public CompletableFuture<Void> flush(long endOffset) {
        return PartitionDurability.flush(log, endOffset);
    }

    @Override
    public CompletableFuture<Long> awaitLowWatermark(long logStartOffset, long timeoutMs) {
        return CompletableFuture.completedFuture(log.logStartOffset());
    }

    @Override
    public String toString() {
        return "high watermark " + highWatermark;
    }

    // Without followers the ISR never changes, no other broker can be elected, and no append waits for replication.

    @Override
    public boolean hasFollowers() {
        return false;
    }

    @Override
    public boolean hasCommittedEpochStart() {
        return true;
    }

    @Override
    public boolean holdsLease() {
        return true;
    }

    @Override
    public List<Integer> followersAt(long offset) {
        return List.of();
    }

    @Override
    public Map<Integer, Long> lags() {
        return Map.of();
    }

    @Override
    public void ensureMinIsr() {
    }

    @Override
    public void expireCommits(long defaultTimeoutMs) {
    }

    @Override
    public void expireCommit(CommitListener listener) {
    }

    @Override
    public void updateFollower(Follower follower, long logStartOffset, long logEndOffset) {
    }

    @Override
    public void maybeProposeIsr() {
    }

    @Override
    public void isrProposalRejected(long version) {
    }

    @Override
    public void update(PartitionImage state) {
    }

    @Override
    public void end(ApiException reason) {
    }
}
