package org.milena.client;

import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The acquisition lock on one record, or on a range of offsets that has no readable records. The {@link ShareConsumer} renews it until it is
 * acknowledged. It does not refer to the record, so a lock that waits out a backoff keeps no payload in memory.
 *
 * <p>Thread-safe. Methods only change the state; the consumer's next poll sends the acknowledgement.
 */
public final class RecordLock {

    /** HELD leads to any other state. ACCEPTING, SKIPPING and RELEASING lead to ENDED. IN_TRANSACTION and ENDED are final. */
    private enum State { HELD, ACCEPTING, SKIPPING, RELEASING, IN_TRANSACTION, ENDED }

    /** The acknowledge types of the protocol. */
    static final byte GAP = 0;
    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte RENEW = 4;
    /** There is nothing to send. */
    static final byte NOTHING = -1;

    /**
     * The member that holds a lock.
     *
     * @param broker the partition's leader at the time of the acquisition; no other broker knows the lock
     */
    record Holder(String groupId, String memberId, int broker) {
    }

    private final Holder holder;
    private final TopicIdPartition partition;
    private final long firstOffset;
    private final long lastOffset;
    private State state = State.HELD;
    private long renewedNanos = System.nanoTime();
    private boolean releaseScheduled;
    private long releaseNanos;

    RecordLock(Holder holder, TopicIdPartition partition, long firstOffset, long lastOffset) {
        this.holder = holder;
        this.partition = partition;
        this.firstOffset = firstOffset;
        this.lastOffset = lastOffset;
    }

    /** Whether the record may still be processed and acknowledged, as far as this client knows. The broker has the last word. */
    public synchronized boolean isHeld() {
        return state == State.HELD;
    }

    /** Whether the broker has added the acknowledgement to a transaction, whose outcome now decides what becomes of the record. */
    public synchronized boolean isInTransaction() {
        return state == State.IN_TRANSACTION;
    }

    /** Acknowledges the record as processed. Does nothing unless the lock is held. */
    public synchronized void accept() {
        if (state == State.HELD) {
            state = State.ACCEPTING;
        }
    }

    /** Releases the record for another delivery after a delay, unless it is acknowledged before. Replaces an earlier schedule. */
    public synchronized void releaseAfter(long delayMs) {
        releaseScheduled = true;
        releaseNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs);
    }

    /** Cancels a scheduled release. */
    public synchronized void keep() {
        releaseScheduled = false;
    }

    public TopicIdPartition partition() {
        return partition;
    }

    Holder holder() {
        return holder;
    }

    long firstOffset() {
        return firstOffset;
    }

    long lastOffset() {
        return lastOffset;
    }

    /** Acknowledges the offsets as a gap: they were compacted, or are transaction markers. */
    synchronized void skip() {
        state = State.SKIPPING;
    }

    synchronized void addedToTransaction() {
        state = State.IN_TRANSACTION;
    }

    /** The lock was acknowledged or lost. */
    synchronized void end() {
        if (state != State.IN_TRANSACTION) {
            state = State.ENDED;
        }
    }

    synchronized void renewed(long nanos) {
        renewedNanos = nanos;
    }

    /** Whether the session can forget this lock. One that could not be renewed in time ends here. */
    synchronized boolean isOver(long now, long timeoutNanos) {
        if (now - renewedNanos > timeoutNanos) {
            end();
        }
        return state == State.IN_TRANSACTION || state == State.ENDED;
    }

    /** Returns the acknowledge type to send now, or {@link #NOTHING}. */
    synchronized byte due(long now, long renewalNanos) {
        if (state == State.HELD && releaseScheduled && now - releaseNanos >= 0) {
            state = State.RELEASING;
        }
        return switch (state) {
            case HELD -> now - renewedNanos >= renewalNanos ? RENEW : NOTHING;
            case ACCEPTING -> ACCEPT;
            case SKIPPING -> GAP;
            case RELEASING -> RELEASE;
            case IN_TRANSACTION, ENDED -> NOTHING;
        };
    }

    /** The time until {@link #due} has something to send, if no other thread changes the state. */
    synchronized long nanosUntilDue(long now, long renewalNanos) {
        return switch (state) {
            case HELD -> Math.max(0, Math.min(renewedNanos + renewalNanos - now, releaseScheduled ? releaseNanos - now : Long.MAX_VALUE));
            case ACCEPTING, SKIPPING, RELEASING -> 0;
            case IN_TRANSACTION, ENDED -> Long.MAX_VALUE;
        };
    }

    @Override
    public String toString() {
        return partition.topicPartition() + "@" + firstOffset + (lastOffset > firstOffset ? " to " + lastOffset : "");
    }
}
