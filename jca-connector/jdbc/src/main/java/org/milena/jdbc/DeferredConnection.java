package org.milena.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.ConnectionEventListener;
import javax.sql.StatementEventListener;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * What Payara's recovery gets while the database is unavailable, so that it does not leave the database out. Payara opens its connections before
 * it has read its log, so the choice between waiting and failing is deferred to {@link #recover}. It serves only recovery, and has no events.
 */
final class DeferredConnection implements XAConnection, XAResource {

    private final Database database;
    private final SQLException failure;
    /** Null unless Payara has asked for a handle. */
    private Session session;

    DeferredConnection(Database database, SQLException failure) {
        this.database = database;
        this.failure = failure;
    }

    @Override
    public Xid[] recover(int flags) throws XAException {
        return GuardedResource.recover(database, flags);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        GuardedResource.commitPrepared(database, xid);
    }

    @Override
    public void rollback(Xid xid) {
        Completion.rollBack(database, xid, null, failure);
    }

    /** Payara asks for a handle only to set a pool's isolation level. */
    @Override
    public synchronized Connection getConnection() throws SQLException {
        if (session == null) {
            try {
                Payara.listWithoutLosingDecisions(database);
            } catch (XAException e) {
                throw new SQLException(e.getMessage(), failure.getSQLState(), e);
            }
            session = database.connector().connect();
        }
        return session.pooled().getConnection();
    }

    @Override
    public synchronized void close() {
        if (session != null) {
            session.close();
        }
    }

    @Override
    public XAResource getXAResource() {
        return this;
    }

    @Override
    public boolean isSameRM(XAResource other) {
        return other == this;
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        throw unavailable();
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        throw unavailable();
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        throw unavailable();
    }

    @Override
    public void forget(Xid xid) throws XAException {
        throw unavailable();
    }

    private XAException unavailable() {
        return Xa.failure(XAException.XAER_RMFAIL, "This connection to " + database.name() + " serves only recovery", failure);
    }

    @Override
    public int getTransactionTimeout() {
        return 0;
    }

    @Override
    public boolean setTransactionTimeout(int seconds) {
        return false;
    }

    @Override
    public void addConnectionEventListener(ConnectionEventListener listener) {
    }

    @Override
    public void removeConnectionEventListener(ConnectionEventListener listener) {
    }

    @Override
    public void addStatementEventListener(StatementEventListener listener) {
    }

    @Override
    public void removeStatementEventListener(StatementEventListener listener) {
    }
}
