package org.milena.broker.handler.fetch;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica;

/**
 * The partitions of a follower's session that its fetches skip, because the follower is in the ISR and has all records and the high watermark. A
 * fetch then costs time only for the partitions that change. Each request of the session still counts as a fetch of the idle ones, for the
 * follower's lag and the leader's lease.
 *
 * <p>A partition becomes active again when it changes or the follower names it. Every {@value #RECHECK_MS} ms it is checked for changes without a
 * notification, such as retention, so that those reach the follower too.
 *
 * <p>Guarded by the session's lock. Notifications come from any thread and take no lock.
 */
final class IdlePartitions {

    static final long RECHECK_MS = 5_000;

    private final class Idle implements ReadableReplica.Waiter {

        private final FetchPartition wanted;
        private final Partition partition;
        private final Follower follower;
        private final long logStartOffset;
        private long checkedNanos = lastFetchNanos;
        private volatile boolean notified;

        private Idle(FetchPartition wanted, Partition partition, Follower follower, long logStartOffset) {
            this.wanted = wanted;
            this.partition = partition;
            this.follower = follower;
            this.logStartOffset = logStartOffset;
        }

        private boolean hasChanged() {
            return !partition.online() || partition.log().logEndOffset() != wanted.fetchOffset()
                    || partition.log().logStartOffset() != logStartOffset;
        }

        @Override
        public void grown() {
            if (!notified) {
                notified = true;
                changed.add(this);
                FetchWait current = waiting;
                if (current != null) {
                    current.signal();
                }
            }
        }
    }

    /** The least recently checked first. */
    private final Map<FetchPartition.Key, Idle> idle = new LinkedHashMap<>();
    private final Queue<Idle> changed = new ConcurrentLinkedQueue<>();
    private final Consumer<FetchPartition> activated;
    private volatile long lastFetchNanos;
    private final LongSupplier lastFetch = () -> lastFetchNanos;
    private volatile FetchWait waiting;

    /** @param activated receives each partition that stops being idle */
    IdlePartitions(Consumer<FetchPartition> activated) {
        this.activated = activated;
    }

    int size() {
        return idle.size();
    }

    /** Returns false if the follower is not up to date. The last result must have been sent, or be in the response that is being built. */
    boolean add(FetchPartition wanted, Partition partition, Follower follower, PartitionResult last) {
        Idle entry = new Idle(wanted, partition, follower, last.logStartOffset());
        partition.addFollower(entry);
        if (!partition.markIdle(follower, wanted.fetchOffset(), lastFetch)) {
            partition.removeFollower(entry);
            return false;
        }
        idle.put(wanted.key(), entry);
        // A change before the registration has notified no waiter.
        if (entry.hasChanged()) {
            entry.grown();
        }
        return true;
    }

    /** Does nothing if the partition is not idle. */
    void activate(FetchPartition.Key key) {
        Idle entry = idle.remove(key);
        if (entry != null) {
            entry.partition.removeFollower(entry);
            entry.partition.markActive(entry.follower, lastFetch);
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
            recheck(oldest(), nowNanos);
        }
        lastFetchNanos = nowNanos;
    }

    private void recheck(Idle entry, long nowNanos) {
        FetchPartition.Key key = entry.wanted.key();
        if (entry.hasChanged() || !entry.partition.markIdle(entry.follower, entry.wanted.fetchOffset(), lastFetch)) {
            activate(key);
        } else {
            entry.checkedNanos = nowNanos;
            idle.remove(key);
            idle.put(key, entry);
        }
    }

    private Idle oldest() {
        return idle.values().iterator().next();
    }

    boolean anyChanged() {
        return !changed.isEmpty();
    }

    /** @param wait signalled when an idle partition changes; null if no fetch is in progress */
    void notifyOnChange(FetchWait wait) {
        waiting = wait;
    }
}
