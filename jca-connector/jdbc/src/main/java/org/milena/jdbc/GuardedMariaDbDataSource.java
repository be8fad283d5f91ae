package org.milena.jdbc;

import java.sql.SQLException;
import javax.sql.XAConnection;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * Replaces {@link MariaDbDataSource} in XA transactions, and has the same properties. It completes a prepared branch on a new connection if its
 * own connection fails. It needs MariaDB 10.5 or newer, because earlier versions roll a prepared branch back when its session ends.
 */
public class GuardedMariaDbDataSource extends MariaDbDataSource {

    private static final String NAME = "MariaDB";

    /** Creates a data source whose properties are still to be set. */
    public GuardedMariaDbDataSource() {
        super();
    }

    @Override
    public XAConnection getXAConnection() throws SQLException {
        return GuardedConnection.open(new Database(NAME, () -> new MariaDbSession(super.getXAConnection())));
    }

    @Override
    public XAConnection getXAConnection(String user, String password) throws SQLException {
        return GuardedConnection.open(new Database(NAME, () -> new MariaDbSession(super.getXAConnection(user, password))));
    }
}
