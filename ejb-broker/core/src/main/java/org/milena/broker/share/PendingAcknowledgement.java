package org.milena.broker.share;

/** One transactional acknowledgement, shared by the runs that it has made pending. Guarded by their {@link InFlightRecords}. */
final class PendingAcknowledgement {

    final long producerId;
    final short producerEpoch;
    final AbortPolicy onAbort;
    /** On the monotonic clock: when the wait for the member's release ends. It begins when the abort is known. */
    long releaseDeadlineMs = Long.MAX_VALUE;
    /** The calls to the coordinator that have not completed. A client's retry can overlap with its first attempt. */
    int callsInFlight;
    /** Whether a call has been, or may have been, written. */
    boolean mayBeWritten;
    /** The number of the first read of the durable state that began after the last call had completed. */
    long firstConclusiveRead;

    PendingAcknowledgement(long producerId, short producerEpoch, AbortPolicy onAbort) {
        this.producerId = producerId;
        this.producerEpoch = producerEpoch;
        this.onAbort = onAbort;
    }

    /** An acknowledgement that an earlier leader has written. */
    static PendingAcknowledgement loaded(long producerId) {
        PendingAcknowledgement loaded = new PendingAcknowledgement(producerId, (short) -1, new AbortPolicy(0, false));
        loaded.mayBeWritten = true;
        return loaded;
    }

    /** Whether the read with this number shows the outcome of the acknowledgement. */
    boolean isShownBy(long read) {
        return callsInFlight == 0 && read >= firstConclusiveRead;
    }
}
