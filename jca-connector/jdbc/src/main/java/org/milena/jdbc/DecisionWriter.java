package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A connection of a {@link TransactionLogDataSource}. It notes the INSERT with which Narayana writes a decision. If the commit fails, or the
 * synchronous standby has not confirmed it, it repeats that on new connections until one commits, whether or not the first had. The branches stay
 * prepared meanwhile, so a crash splits nothing.
 *
 * <p>Like its connection, it serves one thread at a time.
 */
final class DecisionWriter {

    /** Opens a connection to the primary. */
    @FunctionalInterface
    interface Opener {
        Connection open() throws SQLException;
    }

    private static final Logger LOG = System.getLogger(DecisionWriter.class.getName());

    /** An existing row is written again, because only a commit that has written waits for the synchronous standby. */
    private static final String REPEATABLE = " ON CONFLICT (UidString, TypeName, StateType) DO UPDATE SET Hidden = EXCLUDED.Hidden";
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private record Insert(String sql, Map<Integer, Object> parameters) {
    }

    private final Opener opener;
    private final LogFence fence;
    private final Connection connection;
    /** The INSERT that the open transaction has executed; null if none. */
    private Insert uncommitted;

    private DecisionWriter(Opener opener, LogFence fence) throws SQLException {
        this.opener = opener;
        this.fence = fence;
        this.connection = opener.open();
    }

    static Connection wrap(Opener opener, LogFence fence) throws SQLException {
        DecisionWriter writer = new DecisionWriter(opener, fence);
        return (Connection) Proxies.create((proxy, method, arguments) -> writer.call(method, arguments), Connection.class);
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("commit")) {
            commit();
            return null;
        }
        if (name.equals("rollback")) {
            uncommitted = null;
        }
        if (name.equals("prepareStatement")) {
            fence.before((String) arguments[0], opener);
        }
        Object result = Proxies.invoke(connection, method, arguments);
        if (name.equals("prepareStatement") && ((String) arguments[0]).startsWith("INSERT ")) {
            return noting((PreparedStatement) result, new Insert((String) arguments[0], new HashMap<>()));
        }
        return result;
    }

    private PreparedStatement noting(PreparedStatement statement, Insert insert) {
        return (PreparedStatement) Proxies.create((proxy, method, arguments) -> {
            Object result = Proxies.invoke(statement, method, arguments);
            if (method.getName().startsWith("set") && method.getParameterCount() == 2) {
                insert.parameters().put((Integer) arguments[0], arguments[1]);
            } else if (method.getName().equals("executeUpdate") && !connection.getAutoCommit()) {
                uncommitted = insert;
            }
            return result;
        }, PreparedStatement.class);
    }

    private void commit() throws SQLException {
        Insert decision = uncommitted;
        uncommitted = null;
        try {
            connection.clearWarnings();
            connection.commit();
            if (decision != null) {
                Replication.checkConfirmed(connection.getWarnings());
            }
        } catch (SQLException | RuntimeException e) {
            if (decision == null) {
                throw e;
            }
            Abort.now(connection); // Its session may still lock the row.
            LOG.log(Level.WARNING, "A decision may not have reached the transaction log: " + Xa.reason(e)
                    + ". Its transaction waits, with its branches prepared, until the database takes it");
            repeatUntil(() -> write(decision));
            LOG.log(Level.INFO, "The decision has reached the transaction log");
        }
    }

    /** An interrupt does not end the wait, because Narayana would take any outcome of the commit for success. */
    static void repeatUntil(BooleanSupplier attempt) {
        boolean interrupted = Thread.interrupted();
        while (!attempt.getAsBoolean()) {
            interrupted |= Thread.interrupted();
            LockSupport.parkNanos(RETRY_NANOS);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean write(Insert decision) {
        try (Connection next = opener.open(); PreparedStatement statement = next.prepareStatement(decision.sql() + REPEATABLE)) {
            for (Map.Entry<Integer, Object> parameter : decision.parameters().entrySet()) {
                statement.setObject(parameter.getKey(), parameter.getValue());
            }
            statement.setQueryTimeout(Replication.WAIT_SECONDS);
            statement.executeUpdate();
            Replication.checkConfirmed(statement.getWarnings());
            return true;
        } catch (SQLException | RuntimeException e) {
            LOG.log(Level.DEBUG, "The transaction log is still unavailable", e);
            return false;
        }
    }
}
