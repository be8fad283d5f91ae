package org.milena.cdi;

import java.time.Instant;

/**
 * The state of a listener, and its counts since the application started or the adapter was last deployed.
 *
 * @param lastError     the latest failure, even if deliveries have succeeded since; null if there was none
 * @param lastErrorTime null if there was no failure
 */
public record ListenerStatus(State state, long processedRecords, long failedDeliveries, long deadLetters, String lastError, Instant lastErrorTime) {

    /** What a listener is doing. */
    public enum State {
        /** It is not a member of its group yet, or cannot reach the broker. */
        CONNECTING,
        /** It processes records, or waits for them. */
        RUNNING,
        /** Its latest delivery has failed, and will be retried. */
        RETRYING,
        /** It waits for an unavailable resource, such as its database. */
        OUTAGE,
        /** A dead letter cannot be written, deliveries cannot be made, or one has taken longer than {@code maxPollIntervalMs}. */
        STUCK,
        /** The application or an operator has paused it. */
        PAUSED,
        /** The application server is suspended. The listener has left its group. */
        SUSPENDED,
        /** The application has not started, or the resource adapter is not deployed. */
        STOPPED
    }
}
