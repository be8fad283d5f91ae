package org.milena.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.BaseStatement;

/**
 * A connection to a standby or another read-only server of PostgreSQL that closes itself when a write fails. A data source may be meant for reading
 * without saying so, or its server may be read-only only for a while. In the second case a pool would keep the connection, because it is valid. The
 * SQLState also tells the connector that the server has refused the write, and not a transaction that has made itself read-only.
 */
final class ReadOnlyConnection {

    private static final String READ_ONLY_TRANSACTION = "25006";

    private final Connection connection;

    private ReadOnlyConnection(Connection connection) {
        this.connection = connection;
    }

    /** Takes over a new connection, and closes it after a failure. One that can write is returned as it is. */
    static Connection wrapIfReadOnly(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            int configuredMs = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, Session.RESPONSE_TIMEOUT_MS);
            boolean isReadOnly = Replication.isReadOnly(statement);
            connection.setNetworkTimeout(Runnable::run, configuredMs);
            return isReadOnly ? new ReadOnlyConnection(connection).wrap() : connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private Connection wrap() {
        return (Connection) Proxies.create((proxy, method, arguments) -> {
            Object result = call(connection, method, arguments);
            boolean createsStatement = Statement.class.isAssignableFrom(method.getReturnType());
            return createsStatement ? wrap(result, method.getReturnType()) : result;
        }, BaseConnection.class);
    }

    private Object wrap(Object statement, Class<?> type) {
        return Proxies.create((proxy, method, arguments) -> call(statement, method, arguments), type, BaseStatement.class);
    }

    private Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return Proxies.invoke(target, method, arguments);
        } catch (SQLException e) {
            if (!READ_ONLY_TRANSACTION.equals(e.getSQLState())) {
                throw e;
            }
            Abort.now(connection);
            throw new SQLException(e.getMessage() + ". The server is read-only, so the connection is closed", StandbyException.STATE, e);
        }
    }
}
