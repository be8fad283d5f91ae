package org.milena.jdbc;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.Xid;

/** Since when a commit has been pending, and why. Thread-safe. */
final class Progress {

    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final String NO_RESPONSE = "The database has not responded yet, and may be waiting for its synchronous standby";

    private final long sinceNanos = System.nanoTime();
    private volatile long sinceMs = System.currentTimeMillis();
    /** Null until an attempt has failed. */
    private volatile String cause;
    private volatile long failedNanos;

    void failed(Throwable failure) {
        failedNanos = System.nanoTime();
        cause = Xa.reason(failure);
    }

    long sinceMs() {
        return sinceMs;
    }

    /** Notes that the commit was already pending at that time, perhaps in an earlier process. */
    void pendingSince(long earlierMs) {
        sinceMs = Math.min(sinceMs, earlierMs);
    }

    long elapsedNanos() {
        return System.nanoTime() - sinceNanos;
    }

    /** Returns the entry for {@link Guard#get}, unless the commit has neither failed nor been slow. */
    Optional<Map<String, String>> describe(Xid xid, Database database) {
        String failure = cause;
        if (failure == null && elapsedNanos() < SLOW_NANOS) {
            return Optional.empty();
        }
        String reason = failure == null ? NO_RESPONSE : failure;
        if (failure != null && System.nanoTime() - failedNanos > SLOW_NANOS) { // attempts follow each other quickly, unless one hangs
            reason = NO_RESPONSE + ". The attempt before has failed: " + failure;
        }
        return Optional.of(entry(Xa.text(xid), database, sinceMs, reason));
    }

    static Map<String, String> entry(String xid, Database database, long sinceMs, String cause) {
        return Map.of("xid", xid, "database", database.name(), "since", Long.toString(sinceMs), "cause", cause);
    }
}
