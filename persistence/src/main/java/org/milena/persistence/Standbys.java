package org.milena.persistence;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** What a role without privileges can learn about PostgreSQL's synchronous standby. */
final class Standbys {

    /** Less than {@link Deadlines#probeMs}: a backend that waits for a standby ends by a cancellation, but not with its connection. */
    private static final int COMMIT_TIMEOUT_SECONDS = 2;
    /** A row lock is logged, so its commit waits for the standby. It changes no data, and this mode blocks no update. */
    private static final String LOGGED_WRITE = """
        select set_config('synchronous_commit', 'on', true), set_config('client_min_messages', 'warning', true)
        from milena_broker limit 1 for key share""";
    /** Only a monitoring role sees sync_state. The roles are those of managed services, which replicate their storage instead. */
    private static final String STATE = """
        select current_setting('synchronous_standby_names') <> ''
                and exists (select from pg_stat_replication where coalesce(sync_state, 'sync') in ('sync', 'quorum')),
            exists (select from pg_roles where rolname in ('rdsadmin', 'cloudsqladmin', 'alloydbadmin', 'azuresu', 'neon_superuser'))""";

    private Standbys() {
    }

    /** A cancelled wait for the standby is reported as a success with a warning. */
    static void confirmCommit(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(COMMIT_TIMEOUT_SECONDS);
            statement.execute(LOGGED_WRITE);
            if (statement.getWarnings() != null) {
                throw new SQLException("Its synchronous standby did not confirm a commit within " + COMMIT_TIMEOUT_SECONDS + " s");
            }
        }
    }

    /** Empty if the server may be replicated in another way. */
    static Optional<Boolean> hasSynchronous(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(STATE)) {
            row.next();
            boolean isPresent = row.getBoolean(1);
            boolean isManaged = row.getBoolean(2);
            return isManaged && !isPresent ? Optional.empty() : Optional.of(isPresent);
        }
    }
}
