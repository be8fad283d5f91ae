package org.milena.jdbc;

import java.sql.SQLException;
import javax.sql.XAConnection;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * Replaces {@link MariaDbDataSource} in XA transactions, and has the same properties. It completes a prepared branch on a new connection if its
 * own connection fails. It needs MariaDB 10.5 or newer, because earlier versions roll a prepared branch back when its session ends.
 */
public class GuardedMariaDbDataSource extends MariaDbDataSource {

    /** Creates a data source whose properties are still to be set. */
    public GuardedMariaDbDataSource() {
        super();
    }

    @Override
    public XAConnection getXAConnection() throws SQLException {
        return open(getUser(), null, () -> MariaDbSession.open(super.getXAConnection()));
    }

    @Override
    public XAConnection getXAConnection(String user, String password) throws SQLException {
        return open(user, password, () -> MariaDbSession.open(super.getXAConnection(user, password)));
    }

    private XAConnection open(String user, String password, Database.Connector connector) throws SQLException {
        String name = "MariaDB database " + Database.address(getUrl());
        return GuardedConnection.open(new Database(name, new Database.Login(getUrl(), user, password), true, connector));
    }
}
