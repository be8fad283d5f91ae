package org.milena.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import javax.sql.StatementEventListener;
import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;

/** A driver's connection whose XA resource is guarded. Applications get the driver's own handles, so statements cost nothing extra. */
final class GuardedConnection implements XAConnection {

    private final Database database;
    private final XAConnection driver;
    private final GuardedResource resource;
    private final Map<ConnectionEventListener, ConnectionEventListener> relays = new ConcurrentHashMap<>();

    private GuardedConnection(Database database, Session session) {
        this.database = database;
        this.driver = session.pooled();
        this.resource = new GuardedResource(database, session);
    }

    static XAConnection open(Database database) throws SQLException {
        KnownDatabases known = Guard.INSTANCE.databases();
        known.requested(database);
        Guard.INSTANCE.resumeCommitsIn(database);
        try {
            Session session = database.connector().connect();
            GuardedConnection connection = new GuardedConnection(database, session);
            known.opened(database, connection);
            database.history().connected(database, session.server());
            return connection;
        } catch (SQLException e) {
            if (Payara.isOpeningRecoveryConnections()) {
                return new DeferredConnection(database, e);
            }
            throw e;
        }
    }

    @Override
    public XAResource getXAResource() {
        return resource;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return driver.getConnection();
    }

    @Override
    public void close() throws SQLException {
        resource.releaseSession();
        Guard.INSTANCE.databases().closed(database, this);
        driver.close();
    }

    /** Pools find a connection by the source of its events, so that must be this object and not the driver's. */
    @Override
    public void addConnectionEventListener(ConnectionEventListener listener) {
        ConnectionEventListener relay = new ConnectionEventListener() {
            @Override
            public void connectionClosed(ConnectionEvent event) {
                listener.connectionClosed(new ConnectionEvent(GuardedConnection.this));
            }

            @Override
            public void connectionErrorOccurred(ConnectionEvent event) {
                listener.connectionErrorOccurred(new ConnectionEvent(GuardedConnection.this, event.getSQLException()));
            }
        };
        if (relays.putIfAbsent(listener, relay) == null) {
            driver.addConnectionEventListener(relay);
        }
    }

    @Override
    public void removeConnectionEventListener(ConnectionEventListener listener) {
        ConnectionEventListener relay = relays.remove(listener);
        if (relay != null) {
            driver.removeConnectionEventListener(relay);
        }
    }

    @Override
    public void addStatementEventListener(StatementEventListener listener) {
        driver.addStatementEventListener(listener);
    }

    @Override
    public void removeStatementEventListener(StatementEventListener listener) {
        driver.removeStatementEventListener(listener);
    }
}
