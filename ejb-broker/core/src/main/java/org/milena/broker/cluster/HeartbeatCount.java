package org.milena.broker.cluster;

/**
 * Compares the heartbeats that this process has sent with those that the metadata store has counted for its incarnation. The store has more only if
 * the process was restored from a snapshot of its memory and has forgotten them. Thread-safe.
 */
final class HeartbeatCount {

    /** Covers statements that were given up and are committed later, and registrations that are repeated. */
    private static final long TOLERANCE = 10;

    /** The highest count that the store has returned; -1 before the first. */
    private long highest = -1;
    private long attempts;

    /** A heartbeat or a registration is about to be sent. */
    synchronized void attempt() {
        attempts++;
    }

    /** Whether this process can have caused the store's count. Once false, it stays false. */
    synchronized boolean explains(long stored) {
        boolean isOwn = highest < 0 || stored <= highest + attempts + TOLERANCE;
        if (isOwn) {
            highest = Math.max(highest, stored);
        }
        attempts = 0;
        return isOwn;
    }
}
