package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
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
 * Says when what one leader has appended is committed, where it has followers: once all replicas that may count as in sync have it. Lives for one
 * leader epoch.
 *
 * <p>Thread-safe. Nothing blocks; listeners are called without a lock held.
 */
final class ReplicatedCommits {

    private record Awaited(long end, long sinceNanos, CommitListener listener) {
    }

    private final LeaderContext context;
    private final IntSupplier minInSync;
    private final InSyncReplicas replicas;
    private final PriorityQueue<Awaited> awaited = new PriorityQueue<>(Comparator.comparingLong(Awaited::end));
    /** Up to where the leader itself has the log, on disk if the topic asks for that. */
    private long written;
    private volatile long highWatermark;
    private ApiException over;
    /** The log end offset at which {@link #isSettled} last held; -1 after any change. Written under the lock. */
    private volatile long settledEnd = -1;

    /** @param highWatermark the highest that is known from before this epoch */
    ReplicatedCommits(LeaderContext context, PartitionImage state, long logEnd, long highWatermark, IntSupplier minInSync) {
        this.context = context;
        this.minInSync = minInSync;
        this.replicas = new InSyncReplicas(context.broker(), state, logEnd, context.clock().nanoTime());
        this.written = logEnd;
        this.highWatermark = replicas.committed(logEnd, minInSync.getAsInt(), Math.min(logEnd, highWatermark));
    }

    long highWatermark() {
        return highWatermark;
    }

    /** @throws NotEnoughReplicasException too few replicas are in sync for a write that asks for all of them */
    synchronized void ensureEnough() {
        if (tooFew()) {
            throw new NotEnoughReplicasException("The size of the current ISR " + replicas.state().isr()
                    + " is insufficient to satisfy the min.isr requirement of " + effectiveMinIsr());
        }
    }

    private boolean tooFew() {
        return replicas.size() < effectiveMinIsr();
    }

    private int effectiveMinIsr() {
        return Math.min(minInSync.getAsInt(), replicas.state().replicas().size());
    }

    /**
     * The leader has the log up to {@code end}.
     *
     * @return whether the high watermark has moved
     */
    boolean written(long end) {
        return change(() -> written = Math.max(written, end));
    }

    /** A follower has everything before {@code end}. @return whether the high watermark has moved */
    boolean reported(Follower follower, long end, long logEnd) {
        return change(() -> replicas.reported(follower, end, logEnd, context.clock().nanoTime()));
    }

    /** The controller has decided. @return whether the high watermark has moved */
    boolean update(PartitionImage state) {
        boolean moved = change(() -> replicas.update(state, context.clock().nanoTime()));
        List<Awaited> failed = new ArrayList<>();
        synchronized (this) {
            if (tooFew()) {
                failed.addAll(awaited);
                awaited.clear();
            }
        }
        failed.forEach(each -> each.listener.committed(new NotEnoughReplicasAfterAppendException(
                "Messages are written to the log, but to fewer in-sync replicas than required.")));
        return moved;
    }

    private boolean change(Runnable step) {
        List<Awaited> done = List.of();
        boolean moved = false;
        synchronized (this) {
            settledEnd = -1;
            step.run();
            // Within the lock: a replica that is let in now must not find a mark above its end that was reckoned without it.
            long next = over != null ? highWatermark : replicas.committed(written, minInSync.getAsInt(), highWatermark);
            if (next > highWatermark) {
                highWatermark = next;
                moved = true;
                done = new ArrayList<>();
                while (!awaited.isEmpty() && awaited.peek().end <= next) {
                    done.add(awaited.poll());
                }
            }
        }
        done.forEach(each -> each.listener.committed(null));
        return moved;
    }

    /** Calls the listener, now or later, once everything before {@code end} is committed, or can't be any more under this leader. */
    void await(long end, CommitListener listener) {
        ApiException failure;
        synchronized (this) {
            failure = over;
            if (failure == null && end > highWatermark) {
                settledEnd = -1;
                awaited.add(new Awaited(end, context.clock().nanoTime(), listener));
                return;
            }
        }
        listener.committed(failure);
    }

    /**
     * Looks who has fallen behind or caught up.
     *
     * @return what the controller is to be asked for, or null
     */
    synchronized List<Follower> wish(long logEnd) {
        return over != null ? null : replicas.wish(highWatermark, logEnd, TimeUnit.MILLISECONDS.toNanos(context.maxLagMs().getAsLong()),
                context.clock().nanoTime());
    }

    /** Whether the partition is fully replicated and no append waits. Takes no lock if that was so before, and nothing has changed. */
    boolean isSettled(long logEnd) {
        if (settledEnd == logEnd) {
            return true;
        }
        synchronized (this) {
            settledEnd = awaited.isEmpty() && replicas.isFullyReplicated(logEnd) ? logEnd : -1;
            return settledEnd == logEnd;
        }
    }

    /** See {@link Partition#markIdle}. */
    synchronized boolean markIdle(Follower follower, long logEndOffset, LongSupplier lastFetchNanos) {
        return replicas.markIdle(follower, logEndOffset, lastFetchNanos);
    }

    synchronized void markActive(Follower follower, LongSupplier lastFetchNanos) {
        replicas.markActive(follower, lastFetchNanos);
    }

    /** See {@link InSyncReplicas#isConfirmedSince}. */
    synchronized boolean isConfirmedSince(long nanos) {
        return replicas.isConfirmedSince(nanos);
    }

    synchronized boolean hasRivals() {
        return !replicas.rivals().isEmpty();
    }

    /** See {@link InSyncReplicas#unflushed}. */
    synchronized List<Follower> unflushed() {
        return over != null ? List.of() : replicas.unflushed(highWatermark);
    }

    synchronized void flushed(Follower follower, long end) {
        replicas.flushed(follower, end);
    }

    synchronized long promisedEnd() {
        return replicas.promisedEnd();
    }

    /** See {@link InSyncReplicas#promise}. */
    synchronized Set<Integer> promise(long end) {
        return replicas.promise(end);
    }

    synchronized PartitionImage state() {
        return replicas.state();
    }

    synchronized void refused(long version) {
        replicas.refused(version);
    }

    /** Fails the listeners that have waited for their {@code timeoutMs}. */
    void expire(ToLongFunction<CommitListener> timeoutMs, Function<CommitListener, ApiException> reason) {
        List<Awaited> late = new ArrayList<>();
        long now = context.clock().nanoTime();
        synchronized (this) {
            awaited.removeIf(each -> now - each.sinceNanos >= TimeUnit.MILLISECONDS.toNanos(timeoutMs.applyAsLong(each.listener))
                    && late.add(each));
        }
        late.forEach(each -> each.listener.committed(reason.apply(each.listener)));
    }

    /** This broker leads no longer, or not in this epoch: nobody here can say what becomes of what is not committed. */
    void end(ApiException reason) {
        List<Awaited> left;
        synchronized (this) {
            if (over != null) {
                return;
            }
            over = reason;
            left = List.copyOf(awaited);
            awaited.clear();
        }
        left.forEach(each -> each.listener.committed(reason));
    }

    @Override
    public synchronized String toString() {
        return "high watermark " + highWatermark + ", written " + written + ", " + replicas;
    }

    synchronized Map<Integer, Long> lags(long logEnd) {
        return replicas.lags(logEnd);
    }
}
