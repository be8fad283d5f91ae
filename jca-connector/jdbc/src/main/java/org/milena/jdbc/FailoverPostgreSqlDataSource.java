package org.milena.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Replaces {@link PGSimpleDataSource}, and has the same properties. If it has several hosts, it follows their primary as
 * {@link GuardedPostgreSqlDataSource} does. It is for work outside XA transactions, such as the transaction manager's log.
 */
public class FailoverPostgreSqlDataSource extends PGSimpleDataSource {

    private static final long serialVersionUID = 1L;

    /** Creates a data source whose properties are still to be set. */
    public FailoverPostgreSqlDataSource() {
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
}
