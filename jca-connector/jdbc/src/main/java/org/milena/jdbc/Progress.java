package org.milena.jdbc;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.Xid;

/** Since when a commit has been pending, and why. Thread-safe. */
final class Progress {

    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long sinceMs = System.currentTimeMillis();
    private final long sinceNanos = System.nanoTime();
    /** Null until an attempt has failed. */
    private volatile String cause;

    void failed(Throwable failure) {
        cause = Xa.reason(failure);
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
        String reason = failure != null ? failure : "The database has not responded yet, and may be waiting for its synchronous standby";
        return Optional.of(entry(Xa.text(xid), database, sinceMs, reason));
    }

    static Map<String, String> entry(String xid, Database database, long sinceMs, String cause) {
        return Map.of("xid", xid, "database", database.name(), "since", Long.toString(sinceMs), "cause", cause);
    }
}
