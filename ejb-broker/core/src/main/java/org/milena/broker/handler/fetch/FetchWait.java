package org.milena.broker.handler.fetch;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * Decides when a delayed fetch reads again: whenever one of its partitions has new data, and a last time when the max wait time has passed.
 *
 * <p>Threading: {@link #signal} may be called from any thread, and only schedules a read. Everything else runs on the connection's event loop.
 */
final class FetchWait implements ReadableReplica.Waiter {

    /**
     * At most one read is running, and at most one more is pending. New data schedules a read only in state {@code NONE}. {@code RUNNING_STALE} means
     * that new data arrived during the running read, which must therefore be repeated.
     */
    private enum ReadState {
        NONE, SCHEDULED, RUNNING, RUNNING_STALE;

        ReadState onNewData() {
            return this == NONE ? SCHEDULED : this == RUNNING ? RUNNING_STALE : this;
        }
    }

    private final RequestContext context;
    private final TopicMetrics metrics;
    private final BrokerClock clock;
    private final boolean fromFollower;
    private final Runnable read;
    private final long deadlineNanos;
    private final AtomicReference<ReadState> readState = new AtomicReference<>(ReadState.NONE);
    private boolean expired;
    /** Null until this object is registered with the partitions. */
    private Timer.Task timeoutTask;
    /** Null until a read has had to wait for remote storage. */
    private Timer.Task downloadTimeoutTask;
    private boolean downloadsExpired;
    private long waitStartNanos;
    /** When the latest read began, which is the end of the waiting time. */
    private long lastReadStartNanos;
    /**
     * The delay before repeating a read during which new data arrived. The first repetition is immediate, because the client may be waiting for
     * exactly that data; later ones wait 1 ms.
     */
    private long rereadDelayMs;

    /**
     * @param deadlineNanos when the request's max wait time ends
     * @param fromFollower  whether the fetch is from a follower, which waits for appended records rather than committed ones
     * @param read          performs a read; it must call {@link #beginRead} first
     */
    FetchWait(RequestContext context, TopicMetrics metrics, BrokerClock clock, long deadlineNanos, boolean fromFollower, Runnable read) {
        this.context = context;
        this.metrics = metrics;
        this.clock = clock;
        this.fromFollower = fromFollower;
        this.read = read;
        this.deadlineNanos = deadlineNanos;
        this.expired = deadlineNanos - clock.nanoTime() <= 0;
    }

    @Override
    public void onReplicaChanged() {
        signal();
    }

    /** Signals that there may be new data to read. */
    void signal() {
        if (readState.getAndUpdate(ReadState::onNewData) == ReadState.NONE) {
            context.executor().execute(read);
        }
    }

    /** Marks a read as running. Returns false if another read is already running. */
    boolean beginRead() {
        if (readState.get().compareTo(ReadState.RUNNING) >= 0) {
            return false;
        }
        readState.set(ReadState.RUNNING);
        if (registered()) {
            lastReadStartNanos = clock.nanoTime();
        }
        return true;
    }

    /** Returns whether the max wait time has passed, so that the response must be sent with the data that is available. */
    boolean expired() {
        return expired;
    }

    /** Ends the wait, so that the current read is the last one. */
    void expire() {
        expired = true;
    }

    /**
     * Returns whether a fetch that has nothing to return should still wait for its downloads, even beyond its own max wait time. The first call
     * starts that wait, and must be followed by {@link #register} unless that has been called.
     */
    boolean awaitsDownloads(IntSupplier maxWaitMs) {
        if (downloadTimeoutTask == null) {
            downloadTimeoutTask = context.schedule(maxWaitMs.getAsInt(), () -> {
                downloadsExpired = true;
                signal();
            });
        }
        return !downloadsExpired;
    }

    /** Returns whether {@link #register} has been called. */
    boolean registered() {
        return timeoutTask != null;
    }

    /**
     * Starts to watch the partitions, after the first read. Data may have arrived before the registration, so the caller must call {@link #readAgain}
     * next.
     */
    void register(ReadableReplica[] partitions) {
        metrics.fetchWaits(); // counts this fetch as waiting, until close()
        for (ReadableReplica partition : partitions) {
            watch(partition);
        }
        waitStartNanos = clock.nanoTime();
        lastReadStartNanos = waitStartNanos;
        long remainingMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - waitStartNanos) + 1; // rounded up, so that the wait never ends early
        timeoutTask = context.schedule(Math.max(0, remainingMs), () -> {
            expired = true;
            read.run();
        });
    }

    /** Runs another read immediately, on the calling thread. */
    void readAgain() {
        readState.set(ReadState.SCHEDULED);
        read.run();
    }

    /** Watches {@code current} instead of {@code previous}. They differ if, for example, the topic was recreated under the same name. */
    void replacePartition(ReadableReplica previous, ReadableReplica current) {
        if (registered() && previous != current) {
            unwatch(previous);
            watch(current);
        }
    }

    private void watch(ReadableReplica partition) {
        if (fromFollower && partition instanceof Partition leader) {
            leader.addFollower(this); // woken by every append, committed or not
        } else {
            partition.addWaiter(this);
        }
    }

    private void unwatch(ReadableReplica partition) {
        if (fromFollower && partition instanceof Partition leader) {
            leader.removeFollower(this);
        } else {
            partition.removeWaiter(this);
        }
    }

    /** Ends a read that returned too few bytes. The next read follows the next signal, or is scheduled now if a signal arrived during this read. */
    void endRead() {
        if (!readState.compareAndSet(ReadState.RUNNING, ReadState.NONE)) {
            readState.set(ReadState.SCHEDULED);
            context.schedule(rereadDelayMs, read); // not run inline, so that a fast producer cannot starve the event loop's other tasks
            rereadDelayMs = 1;
        }
    }

    /** Stops watching the partitions, cancels the timeout, and reports the waiting time to the context. Does nothing if the fetch never waited. */
    void close(ReadableReplica[] partitions) {
        if (registered()) {
            metrics.fetchWaitEnded();
            context.waited(lastReadStartNanos - waitStartNanos);
            timeoutTask.cancel();
            if (downloadTimeoutTask != null) {
                downloadTimeoutTask.cancel();
            }
            for (ReadableReplica partition : partitions) {
                unwatch(partition);
            }
        }
    }
}
