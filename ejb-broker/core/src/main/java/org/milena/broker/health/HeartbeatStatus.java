package org.milena.broker.health;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.milena.broker.time.BrokerClock;

/** The outcome of this broker's latest heartbeat to the metadata database. The heartbeat thread writes it, and any thread may read it. */
public final class HeartbeatStatus {

    private final BrokerClock clock;
    private final long sessionTimeoutMs;
    private volatile long succeededNanos;
    private volatile String failure;
    private volatile boolean superseded;

    public HeartbeatStatus(BrokerClock clock, long sessionTimeoutMs) {
        this.clock = clock;
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.succeededNanos = clock.nanoTime();
    }

    public void succeeded() {
        succeededNanos = clock.nanoTime();
        failure = null;
    }

    public void failed(RuntimeException cause) {
        failure = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    /** Another process has registered with this broker's id. No further heartbeat is sent. */
    public void superseded() {
        superseded = true;
    }

    boolean isSuperseded() {
        return superseded;
    }

    /** A heartbeat that has not returned within a session counts as failed. */
    Optional<String> failure() {
        String known = failure;
        long silentMs = TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - succeededNanos);
        if (superseded || known == null && silentMs <= sessionTimeoutMs) {
            return Optional.empty();
        }
        return Optional.of(known != null ? known : "No response to a heartbeat for " + silentMs / 1000 + " s");
    }
}
