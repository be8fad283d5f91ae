package org.milena.persistence;

/**
 * How long a call waits for PostgreSQL. Except for {@code connectMs}, these limit the time without a response, so a result that keeps arriving
 * is never cut off.
 *
 * @param probeMs     for what a healthy database does at once: validating a connection, a heartbeat, closing a connection
 * @param connectMs   for getting a validated connection, over all attempts
 * @param statementMs for any other statement and for a commit, unless the connection has a {@code socketTimeout} of its own
 * @param migrationMs for a statement of a schema migration, and for waiting while another broker migrates
 */
record Deadlines(int probeMs, int connectMs, int statementMs, int migrationMs) {

    static final Deadlines DEFAULT = new Deadlines(3_000, 30_000, 30_000, 3_600_000);

    /** The kind of work that a connection is borrowed for. */
    enum Use {
        /** A heartbeat or health check: it is repeated soon, so it gives up early. */
        PROBE,
        TRANSACTION,
        MIGRATION
    }

    /** A probe has time for a second connection if the first one is silent. */
    int connectMs(Use use) {
        return use == Use.PROBE ? 2 * probeMs : connectMs;
    }

    /** @param configuredMs the connection's own network timeout, or 0 */
    int responseMs(Use use, int configuredMs) {
        return switch (use) {
            case PROBE -> probeMs;
            case TRANSACTION -> configuredMs > 0 ? configuredMs : statementMs;
            case MIGRATION -> Math.max(migrationMs, configuredMs);
        };
    }
}
