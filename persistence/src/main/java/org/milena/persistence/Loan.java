package org.milena.persistence;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/**
 * One connection from the moment it is requested from a pool until it is returned. Two threads take part. The loan's own thread ({@link #run}) gets
 * the connection and returns it, because application servers track connections by thread. The borrower runs its statements in between.
 *
 * <p>The borrower's calls are limited by the connection's network timeout. That covers only reading from the socket, so the loan's thread aborts
 * the connection when an update is overdue: it may be blocked writing to a full socket buffer. A commit that times out fails like any other
 * commit whose response was lost, and may have taken effect.
 */
final class Loan {

    static final String CONNECTION_FAILURE = "08006";
    static final String READ_ONLY = "25006";

    private static final System.Logger LOG = System.getLogger(Loan.class.getName());

    private final DataSource pool;
    private final Deadlines deadlines;
    private final DatabaseWarnings warnings;

    private final CompletableFuture<Connection> acquired = new CompletableFuture<>();
    /** Completed by the borrower: with true if the connection can be used again. */
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final CompletableFuture<Void> returned = new CompletableFuture<>();

    /** The driver's connection behind the pool's handle; null if the database is not PostgreSQL. Published by {@link #acquired}. */
    private Connection physical;
    /** The network timeout that the pool's connection came with. Published by {@link #acquired}. */
    private int configuredMs;
    private volatile int timeoutMs;
    /** The {@link System#nanoTime} at which the running update began; null if there is none. */
    private volatile Long updatingSince;
    private volatile boolean expired;

    Loan(DataSource pool, Deadlines deadlines, DatabaseWarnings warnings) {
        this.pool = pool;
        this.deadlines = deadlines;
        this.warnings = warnings;
    }

    /** The loan's own thread. A connection that arrives after the borrower has given up goes back to the pool, for the next attempt. */
    void run() {
        try (Connection handle = pool.getConnection()) {
            boolean reusable = false;
            try {
                if (handle.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
                    physical = physical(handle);
                    configuredMs = handle.getNetworkTimeout();
                }
                acquired.complete(handle);
                reusable = superviseUntilReleased() && reset(handle);
            } catch (SQLException e) { // the pool handed out a closed connection
                acquired.completeExceptionally(e);
            } finally {
                if (!reusable) {
                    Abort.now(physical);
                    Abort.now(handle); // makes Payara remove it from the pool
                }
            }
        } catch (SQLException | RuntimeException | Error e) {
            if (!acquired.completeExceptionally(e)) {
                LOG.log(System.Logger.Level.DEBUG, "A connection to the metadata database could not be closed", Redaction.of(e));
            }
        } finally {
            returned.complete(null);
        }
    }

    /** The handles of both application servers block in {@code abort} while a statement is running. */
    private static Connection physical(Connection handle) throws SQLException {
        Connection connection = handle.getMetaData().getConnection(); // WildFly returns the driver's metadata, Payara wraps it
        try {
            return (Connection) connection.getClass().getMethod("getConnection").invoke(connection);
        } catch (ReflectiveOperationException notPayara) {
            return connection;
        }
    }

    private boolean superviseUntilReleased() {
        while (!await(released, deadlines.probeMs())) {
            Long since = updatingSince;
            if (since != null && System.nanoTime() - since > TimeUnit.MILLISECONDS.toNanos(timeoutMs)) {
                expired = true;
                Abort.now(physical);
            }
        }
        return released.join() && !expired;
    }

    /** Other applications may share the pool, so the connection gets its own timeout back, after the last call that may need the network. */
    private boolean reset(Connection handle) throws SQLException {
        if (physical != null) {
            if (physical.isClosed()) {
                return false;
            }
            if (!handle.getAutoCommit()) {
                handle.rollback();
            }
            handle.setNetworkTimeout(Runnable::run, configuredMs);
        }
        return true;
    }

    /** @throws SQLTimeoutException the pool did not return a connection in time; the loan is over, as after any other exception */
    void awaitConnection(int millis) throws SQLException {
        if (!await(acquired, millis)) {
            released.complete(true);
            throw timedOut("a connection request", millis, null);
        }
        Throwable failure = acquired.handle((connection, error) -> error).join();
        if (failure != null) {
            throw Redaction.of(failure) instanceof SQLException sql ? sql : new SQLException(failure.toString(), failure);
        }
    }

    /**
     * Checks that the connection is alive and writable, and drops it otherwise.
     *
     * @return the connection for the borrower; closing it ends the loan
     */
    Connection validate(int millis, Deadlines.Use use) throws SQLException {
        Connection handle = acquired.join();
        Connection connection = guarded(Connection.class, handle, null);
        boolean valid = false;
        try {
            if (physical != null) {
                setTimeout(handle, millis);
                requireWritable(connection);
                setTimeout(handle, deadlines.responseMs(use, configuredMs));
            }
            valid = true;
            return connection;
        } finally {
            if (!valid) {
                release(false);
            }
        }
    }

    private void setTimeout(Connection handle, int millis) throws SQLException {
        timeoutMs = millis;
        handle.setNetworkTimeout(Runnable::run, millis);
    }

    /** The setting is on in a hot standby, and with default_transaction_read_only. */
    private void requireWritable(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery("show transaction_read_only")) {
            if (row.next() && row.getString(1).equals("on")) {
                warnings.readOnly();
                throw new SQLException("The server is read-only. " + DatabaseWarnings.READ_ONLY_REMEDY, READ_ONLY);
            }
        }
    }

    /** Never fails: what the borrower has committed stays committed, whatever happens to the connection. */
    private void release(boolean reusable) {
        if (released.complete(reusable) && !await(returned, deadlines.probeMs())) {
            warnings.timedOut("a request to close a connection", deadlines.probeMs());
        }
    }

    /** @param owner the connection that a statement belongs to; null for the connection itself */
    private <T> T guarded(Class<T> type, Object target, Connection owner) {
        InvocationHandler handler = (self, method, arguments) -> {
            String name = method.getName();
            if (name.equals("equals")) {
                return self == arguments[0];
            }
            if (owner != null) {
                return name.equals("getConnection") ? owner : invoke(target, method, arguments);
            }
            if (name.equals("close")) {
                release(true);
                return null;
            }
            if (released.isDone() && method.getDeclaringClass() != Object.class) {
                if (name.equals("isClosed")) {
                    return true;
                }
                throw new SQLException("The connection is closed", "08003");
            }
            Object result = invoke(target, method, arguments);
            return result instanceof Statement ? guarded(method.getReturnType(), result, (Connection) self) : result;
        };
        return type.cast(Proxy.newProxyInstance(Loan.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        // A query is small, and its result may take any time while rows keep arriving.
        if (physical != null && name.startsWith("execute") && !name.equals("executeQuery")) {
            updatingSince = System.nanoTime();
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            boolean overdue = expired && updatingSince != null;
            if (overdue || isSocketTimeout(e)) {
                expired = true;
                throw timedOut(name.equals("commit") ? "a commit, whose outcome is unknown," : "a statement", timeoutMs, e.getCause());
            }
            throw e.getCause();
        } finally {
            updatingSince = null;
        }
    }

    private static boolean isSocketTimeout(Throwable error) {
        return error instanceof SocketTimeoutException || error.getCause() != null && isSocketTimeout(error.getCause());
    }

    private SQLTimeoutException timedOut(String call, int millis, Throwable cause) {
        warnings.timedOut(call, millis);
        return new SQLTimeoutException("No response to " + call + " within " + millis + " ms", CONNECTION_FAILURE, cause);
    }

    /** Returns whether the future is done. Like JDBC itself it ignores interrupts: a stopping broker still writes to the database. */
    private static boolean await(CompletableFuture<?> future, int millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        boolean interrupted = false;
        while (!future.isDone() && end - System.nanoTime() > 0) {
            try {
                future.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (ExecutionException | TimeoutException e) {
                break;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return future.isDone();
    }
}
