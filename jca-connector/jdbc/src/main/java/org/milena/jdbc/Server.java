package org.milena.jdbc;

/**
 * The server of a session, as it was when the session was opened.
 *
 * @param id            differs after every event that may have removed commits: PostgreSQL's start time, or MariaDB's {@code server_id}
 * @param timeline      differs only after a promotion; null if the server does not show it
 * @param isStandby     whether the server accepts no writes
 * @param wasPromoted   whether the database has ever had another primary
 * @param isSynchronous whether its configuration promises that a failover loses no commit
 */
record Server(String id, String timeline, boolean isStandby, boolean wasPromoted, boolean isSynchronous) {
}
