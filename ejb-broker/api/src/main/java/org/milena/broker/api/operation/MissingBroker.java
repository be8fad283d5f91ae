package org.milena.broker.api.operation;

import org.milena.broker.api.operation.MissingBroker.Reason;

/** A broker whose share of a cluster-wide result is missing, entirely or in part. */
public record MissingBroker(int id, Reason reason) {

    /** Why the broker's share is missing. */
    public enum Reason {
        /** The broker is live according to the metadata, but the request failed or did not complete in time. */
        NO_RESPONSE,
        /** The broker's heartbeats have stopped although it was not shut down. It may still have clients. */
        OFFLINE,
        /** The broker runs a release that does not support the request. */
        EARLIER_RELEASE,
        /** The broker has more entries than fit in a response, and has reported only some. */
        TRUNCATED,
        /** A coordinator on the broker is loading or offline, so its groups or transactions are unknown. */
        COORDINATOR_UNAVAILABLE
    }
}
