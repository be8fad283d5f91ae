package org.milena.broker.handler.fetch;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * When a fetch reads again: once partitions that it waits for have grown, and for the last time when the client's time is over.
 *
 * <p>Threading: {@link #signal} may come from any thread and only hands over; all else runs on the connection's event loop.
 */
final class FetchWait implements ReadableReplica.Waiter {

    /** At most one read is under way, and at most one is to come: that a partition grows starts one only when there is neither. */
    private enum Reading {
        NONE, DUE, UNDER_WAY, OVERTAKEN;

        Reading grown() {
            return this == NONE ? DUE : this == UNDER_WAY ? OVERTAKEN : this;
        }
    }

    private final RequestContext context;
    private final TopicMetrics metrics;
    private final BrokerClock clock;
    private final boolean follows;
    private final Runnable read;
    private final long deadlineNanos;
    private final AtomicReference<Reading> reading = new AtomicReference<>(Reading.NONE);
    private boolean expired;
    /** Null until this waits for partitions. */
    private Timer.Task timeout;
    private long waitsSinceNanos;
    /** When the read began that comes after the wait. */
    private long readSinceNanos;
    /** The first read that is overtaken is repeated at once: the client may wait for just that record. */
    private long repeatAfterMs;

    /**
     * @param deadlineNanos until when the client waits
     * @param follows       waits for what is appended, not for what is committed
     * @param read          calls {@link #beginRead} first
     */
    FetchWait(RequestContext context, TopicMetrics metrics, BrokerClock clock, long deadlineNanos, boolean follows, Runnable read) {
        this.context = context;
        this.metrics = metrics;
        this.clock = clock;
        this.follows = follows;
        this.read = read;
        this.deadlineNanos = deadlineNanos;
        this.expired = deadlineNanos - clock.nanoTime() <= 0;
    }

    @Override
    public void grown() {
        signal();
    }

    /** There may be more to read than there was. */
    void signal() {
        if (reading.getAndUpdate(Reading::grown) == Reading.NONE) {
            context.executor().execute(read);
        }
    }

    /** False while another read is under way. */
    boolean beginRead() {
        if (reading.get().compareTo(Reading.UNDER_WAY) >= 0) {
            return false;
        }
        reading.set(Reading.UNDER_WAY);
        if (registered()) {
            readSinceNanos = clock.nanoTime();
        }
        return true;
    }

    /** True when the client waits no longer: it gets what there is. */
    boolean expired() {
        return expired;
    }

    void expire() {
        expired = true;
    }

    /** True once this has been registered with partitions. */
    boolean registered() {
        return timeout != null;
    }

    /** After the first read. Something may have come before the registration, so {@link #readAgain} must follow. */
    void register(ReadableReplica[] partitions) {
        metrics.fetchWaits();
        for (ReadableReplica partition : partitions) {
            join(partition);
        }
        waitsSinceNanos = clock.nanoTime();
        readSinceNanos = waitsSinceNanos;
        long left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - waitsSinceNanos) + 1;
        timeout = context.schedule(Math.max(0, left), () -> {
            expired = true;
            read.run();
        });
    }

    void readAgain() {
        reading.set(Reading.DUE);
        read.run();
    }

    /** Waits for another partition than before: a topic may have been created again under the name. */
    void follow(ReadableReplica before, ReadableReplica now) {
        if (registered() && before != now) {
            leave(before);
            join(now);
        }
    }

    private void join(ReadableReplica partition) {
        if (follows && partition instanceof Partition led) {
            led.addFollower(this);
        } else {
            partition.addWaiter(this);
        }
    }

    private void leave(ReadableReplica partition) {
        if (follows && partition instanceof Partition led) {
            led.removeFollower(this);
        } else {
            partition.removeWaiter(this);
        }
    }

    /** After a read that gave too little: reads when there is more, at once if that came during the read. */
    void endRead() {
        if (!reading.compareAndSet(Reading.UNDER_WAY, Reading.NONE)) {
            reading.set(Reading.DUE);
            context.schedule(repeatAfterMs, read); // not in place: others of the loop have their turn, however fast records come
            repeatAfterMs = 1;
        }
    }

    void close(ReadableReplica[] partitions) {
        if (registered()) {
            metrics.fetchWaitEnded();
            context.waited(readSinceNanos - waitsSinceNanos);
            timeout.cancel();
            for (ReadableReplica partition : partitions) {
                leave(partition);
            }
        }
    }
}
