package org.milena.broker.share;

/** One transactional acknowledgement, shared by the runs that it has made pending. Guarded by their {@link InFlightRecords}. */
final class PendingAcknowledgement {

    final long producerId;
    final short producerEpoch;
    /** How long the records stay unavailable after an abort. */
    final int backoffMs;
    /** The calls to the coordinator that have not completed. A client's retry can overlap with its first attempt. */
    int callsInFlight;
    /** Whether a call has been, or may have been, written. */
    boolean mayBeWritten;
    /** The number of the first read of the durable state that began after the last call had completed. */
    long firstConclusiveRead;

    PendingAcknowledgement(long producerId, short producerEpoch, int backoffMs) {
        this.producerId = producerId;
        this.producerEpoch = producerEpoch;
        this.backoffMs = backoffMs;
    }

    /** An acknowledgement that an earlier leader has written. */
    static PendingAcknowledgement loaded(long producerId) {
        PendingAcknowledgement loaded = new PendingAcknowledgement(producerId, (short) -1, 0);
        loaded.mayBeWritten = true;
        return loaded;
    }

    /** Whether the read with this number shows the outcome of the acknowledgement. */
    boolean isShownBy(long read) {
        return callsInFlight == 0 && read >= firstConclusiveRead;
    }
}
