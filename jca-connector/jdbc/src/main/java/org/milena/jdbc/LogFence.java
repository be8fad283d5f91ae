package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.jdbc.DecisionWriter.Opener;
import org.postgresql.core.BaseConnection;

/**
 * Makes the decisions of an earlier process final before this one reads or writes any.
 *
 * <p>A decision whose commit waits for the standby is invisible, also after its process has died. Recovery would roll back its branches, and commit
 * the rest when it appears. A visible decision that the standby lacks could vanish after some branches are committed. So the first look-up in a
 * table ends the sessions that still write to it, and waits for the standby if it has decisions. Narayana looks a decision up before it writes it,
 * so none of those sessions is this process's. Thread-safe.
 */
final class LogFence {

    private static final Logger LOG = System.getLogger(LogFence.class.getName());

    /** Narayana's queries for one decision. */
    private static final Pattern LOOK_UP = Pattern.compile("SELECT .+? FROM (.+) WHERE TypeName = \\?");
    private static final String END_WRITERS = """
            SELECT pg_catalog.pg_terminate_backend(pid) FROM pg_catalog.pg_locks
            WHERE relation = pg_catalog.to_regclass(?) AND mode = 'RowExclusiveLock' AND pid IS NOT NULL
                AND database = (SELECT oid FROM pg_catalog.pg_database WHERE datname = pg_catalog.current_database())""";

    private final Set<String> fenced = ConcurrentHashMap.newKeySet();

    /** Returns when the statement may run. */
    void before(String sql, Opener opener) {
        Matcher lookUp = LOOK_UP.matcher(sql);
        if (lookUp.lookingAt() && !fenced.contains(lookUp.group(1))) {
            fence(lookUp.group(1), opener);
        }
    }

    private synchronized void fence(String table, Opener opener) {
        if (fenced.contains(table)) {
            return;
        }
        Attempt attempt = new Attempt(table, opener);
        DecisionWriter.repeatUntil(attempt::run);
        fenced.add(table);
    }

    /** Fences one table, and warns of its first failure. */
    private static final class Attempt {

        private final String table;
        private final Opener opener;
        private boolean hasWarned;

        Attempt(String table, Opener opener) {
            this.table = table;
            this.opener = opener;
        }

        boolean run() {
            try (Connection connection = opener.open()) {
                if (endWriters(connection)) {
                    return false;
                }
                if (hasDecisions(connection)) {
                    Replication.await(connection);
                }
                return true;
            } catch (SQLException e) {
                LOG.log(hasWarned ? Level.DEBUG : Level.WARNING, "Recovery and two-phase transactions wait until the decisions in " + table
                        + " are final. Make the database and its synchronous standby available: " + Xa.reason(e));
                hasWarned = true;
                return false;
            }
        }

        /** A deleted decision that a failover brings back does no harm. */
        private boolean hasDecisions(Connection connection) throws SQLException {
            try (ResultSet rows = connection.unwrap(BaseConnection.class).execSQLQuery("SELECT 1 FROM " + table + " LIMIT 1")) {
                return rows.next();
            }
        }

        /** Returns whether there were any. */
        private boolean endWriters(Connection connection) throws SQLException {
            try (PreparedStatement query = connection.prepareStatement(END_WRITERS)) {
                query.setString(1, table);
                try (ResultSet writers = query.executeQuery()) {
                    return writers.next();
                }
            }
        }
    }
}
