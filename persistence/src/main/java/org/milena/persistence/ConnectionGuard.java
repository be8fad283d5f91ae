package org.milena.persistence;

import java.security.AccessController;
import java.security.PrivilegedAction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/**
 * Lends connections of a pool, Milena's or the application server's, that lead to a writable PostgreSQL and on which no call blocks without a
 * deadline. A connection that is broken, silent or read-only is dropped and another one is tried. No statement is ever repeated.
 *
 * <p>A pool opens and validates connections inside {@code getConnection}, which JDBC cannot interrupt. Each {@link Loan} therefore has a thread that
 * calls the pool, and the borrower stops waiting for that thread at the deadline.
 *
 * <p>Thread-safe.
 */
final class ConnectionGuard implements AutoCloseable {

    /** More than the default pool sizes of WildFly (20) and Payara (32): each silent connection of a pool can block one thread. */
    private static final int MAX_THREADS = 64;
    private static final int IDLE_THREADS = 2;
    /** A data source that leads only to a standby would otherwise be asked for new connections until the deadline. */
    private static final int MAX_REJECTED = 3;

    private final DataSource pool;
    private final Deadlines deadlines;
    private final DatabaseWarnings warnings;
    private final ThreadPoolExecutor executor;

    /** @param database for messages, without credentials */
    ConnectionGuard(DataSource pool, String database, Deadlines deadlines, ThreadFactory threads) {
        this.pool = pool;
        this.deadlines = deadlines;
        warnings = new DatabaseWarnings(database);
        executor = new ThreadPoolExecutor(IDLE_THREADS, MAX_THREADS, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), threads);
    }

    /**
     * Not a managed thread: any caller may need a new one, and Payara gives a managed thread the context of its creator. One that is created
     * during a request to /health ends without running. This one inherits no thread locals, context class loader or protection domains, each of
     * which could keep the calling application in memory.
     */
    @SuppressWarnings("removal")
    static Thread newThread(Runnable task) {
        Thread thread = AccessController.doPrivileged((PrivilegedAction<Thread>) () -> new Thread(null, task, "milena-database", 0, false));
        thread.setContextClassLoader(ConnectionGuard.class.getClassLoader());
        thread.setDaemon(true);
        return thread;
    }

    PlainDataSource forUse(Deadlines.Use use) {
        return () -> borrow(use);
    }

    /** Each attempt that times out doubles the time for the next one, so that a database that is slow but alive is reached. */
    private Connection borrow(Deadlines.Use use) throws SQLException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(deadlines.connectMs(use));
        int attemptMs = deadlines.probeMs();
        int rejectionsLeft = warnings.isReadOnly() ? 1 : MAX_REJECTED;
        while (true) {
            Loan loan = start();
            boolean connected = false;
            try {
                loan.awaitConnection(attemptMs);
                connected = true;
                Connection connection = loan.validate(Math.max(deadlines.probeMs(), Math.min(attemptMs, millisUntil(end))), use);
                warnings.recovered();
                return connection;
            } catch (SQLTimeoutException e) {
                attemptMs = Math.min(2 * attemptMs, millisUntil(end));
                if (attemptMs <= 0) {
                    throw new SQLTimeoutException("No working connection within " + deadlines.connectMs(use) + " ms", Loan.CONNECTION_FAILURE, e);
                }
            } catch (SQLException e) {
                if (!connected || --rejectionsLeft == 0 || millisUntil(end) <= 0) {
                    throw e;
                }
            }
        }
    }

    private Loan start() throws SQLException {
        Loan loan = new Loan(pool, deadlines, warnings);
        try {
            executor.execute(loan::run);
        } catch (RejectedExecutionException e) {
            throw new SQLException(executor.isShutdown() ? "The metadata database is closed"
                : MAX_THREADS + " earlier calls still wait for the database. Set socketTimeout in the data source, so that they end", "08003", e);
        }
        return loan;
    }

    private static int millisUntil(long nanoTime) {
        return (int) TimeUnit.NANOSECONDS.toMillis(nanoTime - System.nanoTime());
    }

    /** Waits briefly for the threads; one that is blocked in a pool ends when the pool returns. */
    @Override
    public void close() {
        executor.shutdownNow();
        try {
            executor.awaitTermination(deadlines.probeMs(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
