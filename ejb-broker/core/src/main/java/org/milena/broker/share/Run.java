package org.milena.broker.share;

/** Consecutive offsets that are in the same state. Mutable, and guarded by the {@link InFlightRecords} that contain it. */
final class Run {

    /** Why records go to the dead-letter topic, or to the expiry topic. The ordinal is stored. */
    enum Failure { DELIVERY_LIMIT, REJECTED, OPERATOR, EXPIRED }

    final long first;
    /** Inclusive. */
    long last;
    RecordState state;
    int deliveryCount;
    /** How many consecutive records had their first delivery together with these. 0 if that is not known. */
    long firstDeliverySize;
    /** The member that holds or last held the lock; null if that was at an earlier leader. */
    String member;
    /** On the monotonic clock: the end of the lock. */
    long deadlineMs;
    /** While archiving: why. */
    Failure failure;
    /** Not null while the records are pending. */
    PendingAcknowledgement pending;
    /** While pending: the release that applies if the transaction aborts; null until the member has chosen one. */
    Acknowledgement.Type releaseOnAbort = Acknowledgement.Type.RELEASE;
    /** While acquired: whether the member has reported that it cannot write the dead letter. */
    boolean awaitsDeadLetter;
    /** Whether the records were acquired as {@linkplain FollowedKeys followers}. */
    boolean follows;
    /** While an {@linkplain OperatorLocks operator} holds the record: the time for which it waits. */
    long dueMs;

    Run(long first, long last, RecordState state, int deliveryCount) {
        this.first = first;
        this.last = last;
        this.state = state;
        this.deliveryCount = deliveryCount;
    }

    long size() {
        return last - first + 1;
    }

    boolean isHeldBy(String memberId) {
        return state == RecordState.ACQUIRED && member.equals(memberId);
    }

    boolean awaitsReleaseBy(String memberId) {
        return state == RecordState.PENDING && releaseOnAbort == null && member.equals(memberId);
    }

    /** Shortens this run, and returns the part from {@code offset} on. */
    Run splitAt(long offset) {
        Run tail = new Run(offset, last, state, deliveryCount);
        tail.firstDeliverySize = firstDeliverySize;
        tail.member = member;
        tail.deadlineMs = deadlineMs;
        tail.failure = failure;
        tail.pending = pending;
        tail.releaseOnAbort = releaseOnAbort;
        tail.awaitsDeadLetter = awaitsDeadLetter;
        tail.follows = follows;
        last = offset - 1;
        return tail;
    }
}
