package org.milena.persistence;

import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;

/** Warns of missed deadlines and read-only connections: once for each outage, although heartbeats meet it twice a second. Thread-safe. */
final class DatabaseWarnings {

    static final String READ_ONLY_REMEDY = "Promote a standby or turn off default_transaction_read_only. With several hosts, list all of them "
        + "and use targetServerType=primary";

    private static final System.Logger LOG = System.getLogger(DatabaseWarnings.class.getName());

    private final String database;
    /** Set until the first connection, which also loads the driver and TLS, and so can be slow. If there is none, the start fails with the cause. */
    private final AtomicBoolean timedOut = new AtomicBoolean(true);
    private final AtomicBoolean readOnly = new AtomicBoolean();

    DatabaseWarnings(String database) {
        this.database = database;
    }

    /** @param call completes "did not respond to" */
    void timedOut(String call, int millis) {
        LOG.log(timedOut.getAndSet(true) ? Level.DEBUG : Level.WARNING, "The metadata database ({0}) did not respond to {1} within {2} ms. The "
            + "connection is abandoned; heartbeats and metadata changes fail until another one works. Check the database and the network to it",
            database, call, String.valueOf(millis));
    }

    void readOnly() {
        LOG.log(readOnly.getAndSet(true) ? Level.DEBUG : Level.WARNING, "A connection to the metadata database ({0}) is read-only and is dropped. "
            + "Heartbeats and metadata changes fail until a writable server is reached. {1}", database, READ_ONLY_REMEDY);
    }

    /** Whether a connection was read-only and none has passed validation since. */
    boolean isReadOnly() {
        return readOnly.get();
    }

    /** A connection has passed validation, so the next failure is a new outage. */
    void recovered() {
        timedOut.set(false);
        readOnly.set(false);
    }
}
