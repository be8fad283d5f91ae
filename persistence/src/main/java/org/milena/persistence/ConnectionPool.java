package org.milena.persistence;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A minimal pool of JDBC connections to one open database. It limits only the number of idle connections.
 *
 * <p>A new connection is expensive with both supported databases. PostgreSQL starts a process for each. With H2, Hibernate asks each new connection
 * for its query timeout. To answer, H2 reads the state of the whole database file, which takes longer the more has been written.
 *
 * <p>Thread-safe.
 */
final class ConnectionPool {

    /** Opens a connection to the database. */
    interface Opener {
        Connection open() throws SQLException;
    }

    private final Opener opener;
    private final int maxIdle;
    private final Deque<Connection> idle = new ArrayDeque<>();
    private boolean isClosed;

    ConnectionPool(Opener opener, int maxIdle) {
        this.opener = opener;
        this.maxIdle = maxIdle;
    }

    /** Returns a connection in auto-commit mode. Closing it returns it to the pool. */
    Connection borrow() throws SQLException {
        Connection pooled = takeIdle();
        Connection connection = pooled == null ? opener.open() : pooled;
        return (Connection) Proxy.newProxyInstance(ConnectionPool.class.getClassLoader(), new Class<?>[] {Connection.class},
            new BorrowedConnection(connection)::call);
    }

    /** Skips connections that a failover has closed while they were idle. Returns null if none is left. */
    private synchronized Connection takeIdle() throws SQLException {
        Connection pooled = idle.poll();
        while (pooled != null && pooled.isClosed()) {
            pooled = idle.poll();
        }
        return pooled;
    }

    /** Ends pooling and drops the idle connections without closing them, for a database that is closed or about to be. */
    synchronized void abandon() {
        isClosed = true;
        idle.clear();
    }

    /** Ends pooling and closes the idle connections, for a database that stays open. */
    void close() {
        closeIdle(true);
    }

    private void closeIdle(boolean closePool) {
        List<Connection> closing;
        synchronized (this) {
            isClosed |= closePool;
            closing = List.copyOf(idle);
            idle.clear();
        }
        for (Connection connection : closing) {
            try {
                connection.close();
            } catch (SQLException e) {
                // The connection was already broken.
            }
        }
    }

    private void release(Connection connection) throws SQLException {
        boolean usable = tryReset(connection);
        synchronized (this) {
            if (usable && !isClosed && idle.size() < maxIdle) {
                idle.push(connection);
                return;
            }
        }
        if (!usable) { // The idle connections go to the same server, and each could take a timeout to fail.
            closeIdle(false);
        }
        connection.close();
    }

    /** Rolls back an open transaction and restores auto-commit. Returns false if the connection is closed or broken. */
    private static boolean tryReset(Connection connection) {
        try {
            if (!connection.isClosed() && !connection.getAutoCommit()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
            return !connection.isClosed();
        } catch (SQLException e) {
            return false;
        }
    }

    /** The handler of the proxy that one caller uses. Closing the proxy releases the connection, and the proxy is unusable afterwards. */
    private final class BorrowedConnection {

        private final Connection connection;
        private boolean closed;

        BorrowedConnection(Connection connection) {
            this.connection = connection;
        }

        Object call(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (method.getName().equals("close")) {
                if (!closed) {
                    closed = true;
                    release(connection);
                }
                return null;
            }
            if (method.getName().equals("isClosed") && closed) {
                return true;
            }
            if (closed && method.getDeclaringClass() != Object.class) {
                throw new SQLException("The connection is closed");
            }
            try {
                return method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }
}
