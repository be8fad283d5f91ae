package org.milena.client;

import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.milena.protocol.PrivateAcknowledgeTypes;

/**
 * The acquisition lock on one record, or on a range of offsets that has no readable records. The {@link ShareConsumer} renews it until it is
 * acknowledged. It does not refer to the record, so a lock that waits for its release keeps no payload in memory.
 *
 * <p>Thread-safe. Methods only change the state; the consumer's next poll sends the acknowledgement.
 */
public final class RecordLock {

    /**
     * HELD leads to any other state. PENDING is in a transaction, after whose abort the broker expects a release; it leads to RELEASING or ENDED.
     * ACCEPTING, EXPIRING, SKIPPING and RELEASING lead to ENDED.
     */
    private enum State { HELD, ACCEPTING, EXPIRING, SKIPPING, RELEASING, PENDING, ENDED }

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
     * @param broker       the partition's leader at the time of the acquisition; no other broker knows the lock
     * @param privateTypes whether that broker knows the {@link PrivateAcknowledgeTypes}
     */
    record Holder(String groupId, String memberId, int broker, boolean privateTypes) {
    }

    private final Holder holder;
    private final TopicIdPartition partition;
    private final long firstOffset;
    private final long lastOffset;
    private final boolean follows;
    private State state = State.HELD;
    private long renewedNanos = System.nanoTime();
    private boolean releaseScheduled;
    private long releaseNanos;
    private byte releaseType = RELEASE;
    private int backoffMs;
    private byte renewalType = RENEW;
    private boolean renewAtOnce;
    private boolean inTransaction;
    private boolean acknowledged;
    private boolean timedOut;
    private boolean mayExpire;
    /** That of the transaction to which an acknowledgement was sent, whatever became of it. */
    private long producerId = -1;

    RecordLock(Holder holder, TopicIdPartition partition, long firstOffset, long lastOffset, boolean follows) {
        this.holder = holder;
        this.partition = partition;
        this.firstOffset = firstOffset;
        this.lastOffset = lastOffset;
        this.follows = follows;
    }

    /** Whether earlier records of the key may be unfinished. Only a consumer that {@linkplain ShareConsumer#follow follows} gets such a record. */
    public boolean follows() {
        return follows;
    }

    /** Whether the record may still be processed and acknowledged, as far as this client knows. The broker has the last word. */
    public synchronized boolean isHeld() {
        return state == State.HELD;
    }

    /** Whether the broker has added the acknowledgement to a transaction, whose outcome now decides what becomes of the record. */
    public synchronized boolean isInTransaction() {
        return inTransaction;
    }

    /** Whether nothing remains to be sent for this lock. */
    public synchronized boolean isEnded() {
        return state == State.ENDED;
    }

    /** Whether the broker has stored the acceptance or the release. False for a lock that was lost before. */
    public synchronized boolean isAcknowledged() {
        return acknowledged;
    }

    /** False for Apache Kafka and for brokers up to release 0.3. */
    public boolean canReleaseUncounted() {
        return holder.privateTypes();
    }

    /** Acknowledges the record as processed. Does nothing unless the lock is held. */
    public synchronized void accept() {
        if (state == State.HELD) {
            state = State.ACCEPTING;
        }
    }

    /**
     * Leaves an expired record to the leader, which discards it or moves it to the expiry topic exactly once.
     *
     * @return false if the leader does not do that, so that the caller must
     */
    public synchronized boolean expire() {
        if (mayExpire && state == State.HELD) {
            state = State.EXPIRING;
        }
        return mayExpire;
    }

    /** Reports that the delivery has succeeded, so that a lock in a transaction needs no release. */
    public synchronized void committed() {
        if (state == State.PENDING) {
            state = State.ENDED;
        }
    }

    /**
     * Releases the record for another delivery after a delay, unless it is acknowledged before. Replaces an earlier schedule. A record in a
     * transaction is released only if that aborts, and after the transaction's backoff instead.
     */
    public void releaseAfter(long delayMs) {
        scheduleRelease(RELEASE, delayMs, 0);
    }

    /**
     * Releases the record after a failed delivery, so that it is redelivered after this pause. A broker with the private types gets the release at
     * once, and stores the pause. For any other broker, the lock is kept until the pause is over.
     */
    public void releaseWithBackoff(int pauseMs) {
        if (holder.privateTypes()) {
            scheduleRelease(RELEASE, 0, pauseMs);
        } else {
            releaseAfter(pauseMs);
        }
    }

    /** Like {@link #releaseAfter}, but the acquisition does not count as a delivery if the broker {@link #canReleaseUncounted}. */
    public void releaseUncountedAfter(long delayMs) {
        scheduleRelease(canReleaseUncounted() ? PrivateAcknowledgeTypes.RELEASE_UNCOUNTED : RELEASE, delayMs, 0);
    }

    private synchronized void scheduleRelease(byte type, long delayMs, int pauseMs) {
        if (state == State.PENDING) {
            state = State.RELEASING;
            renewedNanos = System.nanoTime();
        }
        releaseType = type;
        backoffMs = pauseMs;
        releaseScheduled = true;
        releaseNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs);
    }

    /** Cancels a scheduled release. */
    public synchronized void keep() {
        releaseScheduled = false;
    }

    /** Has the broker report the record as awaiting its dead letter, if it can. */
    public synchronized void awaitDeadLetter() {
        if (holder.privateTypes() && renewalType == RENEW) {
            renewalType = PrivateAcknowledgeTypes.RENEW_FOR_DEAD_LETTER;
            renewAtOnce = true;
        }
    }

    static boolean isRenewal(byte type) {
        return type == RENEW || type == PrivateAcknowledgeTypes.RENEW_FOR_DEAD_LETTER;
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

    synchronized void allowExpiry() {
        mayExpire = true;
    }

    synchronized void sentToTransaction(long ofProducer) {
        producerId = ofProducer;
    }

    /** -1 unless it may be in a transaction. */
    synchronized long producerId() {
        return producerId;
    }

    synchronized void addedToTransaction(boolean awaitsRelease) {
        inTransaction = true;
        state = awaitsRelease ? State.PENDING : State.ENDED;
    }

    synchronized void acknowledged() {
        acknowledged = true;
        end();
    }

    /** The lock was acknowledged or lost. */
    synchronized void end() {
        state = State.ENDED;
    }

    synchronized void renewed(long nanos) {
        renewedNanos = nanos;
        renewAtOnce = false;
    }

    /** Whether the session can forget this lock. One that could not be renewed in time ends here. */
    synchronized boolean isOver(long now, long timeoutNanos) {
        if (state != State.PENDING && state != State.ENDED && now - renewedNanos > timeoutNanos) {
            timedOut = true;
            end();
        }
        return state == State.ENDED;
    }

    synchronized boolean hasTimedOut() {
        return timedOut;
    }

    /** Returns the acknowledge type to send now, or {@link #NOTHING}. */
    synchronized byte due(long now, long renewalNanos) {
        if (state == State.HELD && releaseScheduled && now - releaseNanos >= 0) {
            state = State.RELEASING;
        }
        return switch (state) {
            case HELD -> renewAtOnce || now - renewedNanos >= renewalNanos ? renewalType : NOTHING;
            case ACCEPTING -> ACCEPT;
            case EXPIRING -> PrivateAcknowledgeTypes.EXPIRE;
            case SKIPPING -> GAP;
            case RELEASING -> releaseType;
            case PENDING, ENDED -> NOTHING;
        };
    }

    /** How long the broker is to withhold the record after an acknowledgement of this type. */
    synchronized int backoffMs(byte type) {
        return type == RELEASE ? backoffMs : 0;
    }

    /** The time until {@link #due} has something to send, if no other thread changes the state. */
    synchronized long nanosUntilDue(long now, long renewalNanos) {
        return switch (state) {
            case HELD -> renewAtOnce ? 0
                    : Math.max(0, Math.min(renewedNanos + renewalNanos - now, releaseScheduled ? releaseNanos - now : Long.MAX_VALUE));
            case ACCEPTING, EXPIRING, SKIPPING, RELEASING -> 0;
            case PENDING, ENDED -> Long.MAX_VALUE;
        };
    }

    @Override
    public String toString() {
        return partition.topicPartition() + "@" + firstOffset + (lastOffset > firstOffset ? " to " + lastOffset : "");
    }
}
