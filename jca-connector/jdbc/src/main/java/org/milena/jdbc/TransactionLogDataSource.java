package org.milena.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * The data source for a transaction log that WildFly keeps in PostgreSQL, and for nothing else. It has the properties of its superclass.
 *
 * <p>Narayana 7.3.3 takes a decision for written even if the commit of that write fails ({@code JDBCImple_driver.write_state}). It then commits
 * branches, and after a crash its recovery would roll back the others. So here that commit does not return until the decision is in the database.
 */
public class TransactionLogDataSource extends FailoverPostgreSqlDataSource {

    private static final long serialVersionUID = 1L;

    /** Creates a data source whose properties are still to be set. */
    public TransactionLogDataSource() {
        super();
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return DecisionWriter.wrap(() -> connect(user, password));
    }

    private Connection connect(String user, String password) throws SQLException {
        Connection connection = super.getConnection(user, password);
        if (connection.getNetworkTimeout() == 0) {
            connection.setNetworkTimeout(Runnable::run, Session.RESPONSE_TIMEOUT_MS);
        }
        return connection;
    }
}
