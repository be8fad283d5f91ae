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
 * Connections to one open H2 database, kept after use for whoever comes next. Hibernate asks each new one for its query timeout, and H2
 * answers that by reading the state of the whole file, which takes longer the more has been written. Connections to PostgreSQL are kept in the
 * same way, as each new one costs the database a process.
 *
 * <p>Thread-safe.
 */
final class KeptConnections {

    /** Opens a connection to the database. */
    interface Opener {
        Connection open() throws SQLException;
    }

    private final Opener opener;
    private final int mostKept;
    private final Deque<Connection> unused = new ArrayDeque<>();
    private boolean ended;

    KeptConnections(Opener opener, int mostKept) {
        this.opener = opener;
        this.mostKept = mostKept;
    }

    /** A connection in auto-commit mode; closing it gives it back. */
    Connection take() throws SQLException {
        Connection kept;
        synchronized (this) {
            kept = unused.poll();
        }
        Connection connection = kept == null ? opener.open() : kept;
        return (Connection) Proxy.newProxyInstance(KeptConnections.class.getClassLoader(), new Class<?>[] {Connection.class},
            new Lent(connection)::call);
    }

    /** The database is closed, or will be: what is given back from now on is not kept. */
    synchronized void end() {
        ended = true;
        unused.clear();
    }

    /** As {@link #end}, for a database that stays open: the unused connections are closed. */
    void close() {
        closeUnused(true);
    }

    private void closeUnused(boolean end) {
        List<Connection> closing;
        synchronized (this) {
            ended |= end;
            closing = List.copyOf(unused);
            unused.clear();
        }
        for (Connection connection : closing) {
            try {
                connection.close();
            } catch (SQLException e) {
                // it was broken already
            }
        }
    }

    private void giveBack(Connection connection) throws SQLException {
        boolean usable = isReset(connection);
        synchronized (this) {
            if (usable && !ended && unused.size() < mostKept) {
                unused.push(connection);
                return;
            }
        }
        if (!usable) { // the others lead to the same server, and each could take a timeout to find out
            closeUnused(false);
        }
        connection.close();
    }

    /** False when its database was closed meanwhile. */
    private static boolean isReset(Connection connection) {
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

    /** In the hands of one user, until he closes it. */
    private final class Lent {

        private final Connection connection;
        private boolean closed;

        Lent(Connection connection) {
            this.connection = connection;
        }

        Object call(Object self, Method method, Object[] arguments) throws Throwable {
            if (method.getName().equals("close")) {
                if (!closed) {
                    closed = true;
                    giveBack(connection);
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
