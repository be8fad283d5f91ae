package org.milena.common;

import java.time.Duration;

/**
 * Limits a recurring log message to one per interval. The first message is due at once. Callers pass the time, always of the same clock, so a
 * simulation can run them. Thread-safe.
 */
public final class LogThrottle {

    private final long intervalMs;
    private volatile long dueMs = Long.MIN_VALUE;

    public LogThrottle(Duration interval) {
        this.intervalMs = interval.toMillis();
    }

    /** Returns whether the caller is to log now. If so, the next interval starts. */
    public synchronized boolean tryAcquire(long nowMs) {
        if (!isDue(nowMs)) {
            return false;
        }
        startInterval(nowMs);
        return true;
    }

    /** For a caller that does not know yet whether it has anything to log. It calls {@link #startInterval} if it has. */
    public boolean isDue(long nowMs) {
        return nowMs >= dueMs;
    }

    public void startInterval(long nowMs) {
        dueMs = nowMs + intervalMs;
    }

    /** Makes the next message due at once. */
    public void reset() {
        dueMs = Long.MIN_VALUE;
    }
}
