package org.milena.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.XAConnection;
import org.postgresql.xa.PGXADataSource;

/**
 * Replaces {@link PGXADataSource}, and has the same properties. It refuses to prepare a transaction that PostgreSQL has aborted, and it completes
 * a prepared branch on a new connection if its own connection fails. If it has several hosts, it follows their primary. It needs
 * PostgreSQL 10 or newer.
 */
public class GuardedPostgreSqlDataSource extends PGXADataSource {

    /** Creates a data source whose properties are still to be set. */
    public GuardedPostgreSqlDataSource() {
        super();
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        if (PrimaryWatch.appliesTo(this)) {
            return PrimaryWatch.connect(this, user, password);
        }
        Connection connection = super.getConnection(user, password);
        return Replication.isForReading(this) ? connection : ReadOnlyConnection.wrapIfReadOnly(connection);
    }

    @Override
    public XAConnection getXAConnection(String user, String password) throws SQLException {
        String name = "PostgreSQL database " + Database.address(getUrl());
        Database.Login login = new Database.Login(getUrl(), user, password);
        boolean mayWrite = !Replication.isForReading(this);
        return GuardedConnection.open(new Database(name, login, mayWrite, () -> PostgreSqlSession.open(getConnection(user, password))));
    }
}
