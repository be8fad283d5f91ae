package org.milena.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The data source for a transaction log that WildFly keeps in PostgreSQL, and for nothing else. It has the properties of its superclass.
 *
 * <p>Narayana 7.3.3 takes a decision for written even if the commit of that write fails ({@code JDBCImple_driver.write_state}). It then commits
 * branches, and after a crash its recovery would roll back the others. So here that commit does not return until the decision is in the database,
 * and in its synchronous standby. {@link LogFence} does the same for the decisions of an earlier process.
 */
public class TransactionLogDataSource extends FailoverPostgreSqlDataSource {

    private static final long serialVersionUID = 1L;
    /** Narayana's transactions last milliseconds. */
    private static final int IDLE_TRANSACTION_MS = 15_000;

    /** Null until the first connection. */
    private transient LogFence fence;

    /** Creates a data source whose properties are still to be set. */
    public TransactionLogDataSource() {
        super();
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return DecisionWriter.wrap(() -> connect(user, password), fence());
    }

    private synchronized LogFence fence() {
        if (fence == null) {
            fence = new LogFence();
        }
        return fence;
    }

    private Connection connect(String user, String password) throws SQLException {
        Connection connection = super.getConnection(user, password);
        try (Statement statement = connection.createStatement()) {
            if (connection.getNetworkTimeout() == 0) {
                connection.setNetworkTimeout(Runnable::run, Session.RESPONSE_TIMEOUT_MS);
            }
            statement.execute("SELECT " + Replication.RAISE_SETTINGS);
            // The server may not notice a lost connection for hours, and its uncommitted decision would block the repeat.
            statement.execute("SET idle_in_transaction_session_timeout = " + IDLE_TRANSACTION_MS);
            // Whatever the properties allow, a standby may lack a decision.
            if (Replication.isStandby(statement)) {
                throw new StandbyException();
            }
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }
}
