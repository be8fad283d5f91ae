package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.net.Socket;
import java.net.SocketException;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Aborts a connection to PostgreSQL without waiting for a host that has gone silent.
 *
 * <p>The driver's abort only closes its socket. With TLS, that waits for a thread that is blocked in a write, and then for the socket timeout.
 * Options of the socket prevent both, but the driver has no accessor for it. {@code AbortTest} fails if a new driver hides it elsewhere.
 */
final class Abort {

    private static final Logger LOG = System.getLogger(Abort.class.getName());

    private Abort() {
    }

    /** Never fails. */
    static void now(Connection connection) {
        try {
            Socket socket = socketOf(connection);
            socket.setSoLinger(true, 0);
            socket.setSoTimeout(0);
        } catch (ReflectiveOperationException | SocketException | RuntimeException e) {
            LOG.log(Level.DEBUG, "The socket of a connection is closed or cannot be found, so its abort may wait", e);
        }
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            LOG.log(Level.DEBUG, "A connection to the database could not be aborted", e);
        }
    }

    private static Socket socketOf(Connection connection) throws ReflectiveOperationException {
        Object executor = connection.getClass().getMethod("getQueryExecutor").invoke(connection);
        Field field = executor.getClass().getSuperclass().getDeclaredField("pgStream");
        field.setAccessible(true);
        Object stream = field.get(executor);
        return (Socket) stream.getClass().getMethod("getSocket").invoke(stream);
    }
}
