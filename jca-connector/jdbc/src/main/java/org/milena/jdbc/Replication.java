package org.milena.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Set;
import org.postgresql.ds.common.BaseDataSource;
import org.postgresql.util.PSQLWarning;

/**
 * What it takes to know that a write will survive a failover of PostgreSQL. A successful commit does not show that: a role can switch the wait for
 * the synchronous standby off, a cancelled wait is only a warning, and a role can hide warnings. Nor does a visible row, because a restart also
 * ends the wait.
 */
final class Replication {

    /**
     * Two columns that raise the session's settings, so that commits wait for the standby and report a cancelled wait. They also set a value that
     * is high enough, because it may come from SET LOCAL, which ends with the prepare.
     */
    static final String RAISE_SETTINGS = """
            pg_catalog.set_config('synchronous_commit', CASE WHEN pg_catalog.current_setting('synchronous_commit') IN ('off', 'local')
                THEN 'on' ELSE pg_catalog.current_setting('synchronous_commit') END, false),
            pg_catalog.set_config('client_min_messages', CASE WHEN pg_catalog.current_setting('client_min_messages') = 'error'
                THEN 'warning' ELSE pg_catalog.current_setting('client_min_messages') END, false)""";

    /**
     * The query timeout of a statement that is repeated until the standby confirms it. A session that waits for the standby does not notice that its
     * client has left, so the network timeout alone would leave one session behind for each attempt.
     */
    static final int WAIT_SECONDS = 20;

    private static final Set<String> STANDBY_TARGETS = Set.of("secondary", "slave", "preferSecondary", "preferSlave");

    private Replication() {
    }

    /** Whether the data source is meant for reading, so that a standby serves it. */
    static boolean isForReading(BaseDataSource source) {
        return source.getReadOnly() || STANDBY_TARGETS.contains(source.getTargetServerType());
    }

    static boolean isStandby(Statement statement) throws SQLException {
        return isTrue(statement, "SELECT pg_catalog.pg_is_in_recovery()");
    }

    /** The server's routine identifies the warning. Its text is translated, and its SQLState is that of any warning. */
    static void checkConfirmed(SQLWarning warnings) throws UnreplicatedException {
        for (SQLWarning each = warnings; each != null; each = each.getNextWarning()) {
            if (each instanceof PSQLWarning warning && "SyncRepWaitForLSN".equals(warning.getServerErrorMessage().getRoutine())) {
                throw new UnreplicatedException();
            }
        }
    }

    /**
     * Returns when the synchronous standby, if one is configured, has all earlier commits. Only a commit that has written waits for it. A large
     * object that is deleted at once needs no table, and does not appear in logical decoding.
     *
     * @param connection with auto-commit and {@link #RAISE_SETTINGS}
     */
    static void await(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(WAIT_SECONDS);
            if (isTrue(statement, "SELECT pg_catalog.current_setting('synchronous_standby_names') <> ''")) {
                statement.execute("SELECT pg_catalog.lo_unlink(pg_catalog.lo_create(0))");
                checkConfirmed(statement.getWarnings());
            }
        }
    }

    /** Whether a new session is on a standby, or has {@code default_transaction_read_only}. */
    static boolean isReadOnly(Statement statement) throws SQLException {
        return isTrue(statement, "SELECT pg_catalog.current_setting('transaction_read_only') = 'on'");
    }

    private static boolean isTrue(Statement statement, String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            return row.next() && row.getBoolean(1);
        }
    }
}
