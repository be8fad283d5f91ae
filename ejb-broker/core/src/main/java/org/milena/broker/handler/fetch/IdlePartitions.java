package org.milena.broker.handler.fetch;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica;

/**
 * The partitions of a session that its fetches skip, because the client has all records and the high watermark. A fetch then costs time only for the
 * partitions that change. A follower must also be in the ISR; each request of its session still counts as a fetch of the idle partitions, for its lag
 * and the leader's lease.
 *
 * <p>A partition becomes active again when it changes or the client names it. Every {@value #RECHECK_MS} ms it is checked for changes without a
 * notification, such as retention. For a consumer that check is a whole read, which also notices a revoked ACL or a lost lease.
 *
 * <p>Guarded by the session's lock. Notifications come from any thread and take no lock.
 */
final class IdlePartitions {

    static final long RECHECK_MS = 5_000;

    private final class Idle implements ReadableReplica.Waiter {

        private final FetchPartition wanted;
        /** Null for a consumer. */
        private final Follower follower;
        private final long logStartOffset;
        private long checkedNanos = lastFetchNanos;
        /** Null once a consumer has been notified: its session may stay in the cache long after it has left. */
        private volatile Partition partition;
        private volatile boolean notified;

        private Idle(FetchPartition wanted, Partition partition, Follower follower, long logStartOffset) {
            this.wanted = wanted;
            this.partition = partition;
            this.follower = follower;
            this.logStartOffset = logStartOffset;
        }

        private boolean hasChanged(Partition watched) {
            long end = follower == null ? watched.highWatermark() : watched.log().logEndOffset();
            return !watched.online() || end != wanted.fetchOffset() || watched.log().logStartOffset() != logStartOffset;
        }

        @Override
        public void onReplicaChanged() {
            if (!notified) {
                notified = true;
                if (follower == null) {
                    unregister();
                }
                changed.add(this);
                FetchWait current = waiting.get();
                if (current != null) {
                    current.signal();
                }
            }
        }

        private void unregister() {
            Partition watched = partition;
            if (follower != null) {
                watched.removeFollower(this);
                watched.markActive(follower, lastFetch);
            } else if (watched != null) {
                partition = null;
                watched.removeWaiter(this);
            }
        }
    }

    /** The least recently checked first. */
    private final Map<FetchPartition.Key, Idle> idle = new LinkedHashMap<>();
    private final Queue<Idle> changed = new ConcurrentLinkedQueue<>();
    private final Consumer<FetchPartition> activated;
    private volatile long lastFetchNanos;
    private final LongSupplier lastFetch = () -> lastFetchNanos;
    private final AtomicReference<FetchWait> waiting = new AtomicReference<>();

    /** @param activated receives each partition that stops being idle */
    IdlePartitions(Consumer<FetchPartition> activated) {
        this.activated = activated;
    }

    int size() {
        return idle.size();
    }

    /**
     * The last result must have been sent, or be in the response that is being built.
     *
     * @param follower null for a consumer
     * @return false if the follower is not up to date
     */
    boolean add(FetchPartition wanted, Partition partition, Follower follower, PartitionResult last) {
        Idle entry = new Idle(wanted, partition, follower, last.logStartOffset());
        if (follower == null) {
            partition.addWaiter(entry);
        } else {
            partition.addFollower(entry);
            if (!partition.markIdle(follower, wanted.fetchOffset(), lastFetch)) {
                partition.removeFollower(entry);
                return false;
            }
        }
        idle.put(wanted.key(), entry);
        // A change before the registration has notified no waiter.
        if (entry.hasChanged(partition)) {
            entry.onReplicaChanged();
        }
        return true;
    }

    /** Does nothing if the partition is not idle. */
    void activate(FetchPartition.Key key) {
        Idle entry = idle.remove(key);
        if (entry != null) {
            entry.unregister();
            activated.accept(entry.wanted);
        }
    }

    void activateOldest() {
        activate(oldest().wanted.key());
    }

    void activateChanged() {
        for (Idle entry = changed.poll(); entry != null; entry = changed.poll()) {
            activate(entry.wanted.key());
        }
    }

    /** A request of the session has arrived, and has been applied. */
    void fetched(long nowNanos) {
        activateChanged();
        while (!idle.isEmpty() && nowNanos - oldest().checkedNanos >= TimeUnit.MILLISECONDS.toNanos(RECHECK_MS)) {
            if (oldest().follower == null) {
                activateOldest();
            } else {
                recheckAll(nowNanos);
            }
        }
        lastFetchNanos = nowNanos;
    }

    /** Checking all at once keeps their order. Moving each one to the end would cost the garbage collector as much as the check itself. */
    private void recheckAll(long nowNanos) {
        for (Idle entry : idle.values()) {
            entry.checkedNanos = nowNanos;
            if (entry.follower == null || entry.hasChanged(entry.partition)
                    || !entry.partition.markIdle(entry.follower, entry.wanted.fetchOffset(), lastFetch)) {
                changed.add(entry);
            }
        }
        activateChanged();
    }

    private Idle oldest() {
        return idle.values().iterator().next();
    }

    boolean anyChanged() {
        return !changed.isEmpty();
    }

    /** @param wait signalled when an idle partition changes */
    void notifyOnChange(FetchWait wait) {
        waiting.set(wait);
    }

    /** Does nothing if a later fetch of the session waits already, as after a reconnection. */
    void stopNotifying(FetchWait wait) {
        waiting.compareAndSet(wait, null);
    }
}
