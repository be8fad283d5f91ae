package org.milena.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.UUID;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * A session of MariaDB, which keeps no record of completed branches. Its driver gives out the physical connection as the handle.
 *
 * <p>No other session can complete a branch while the one that has prepared it lives, and the server may not notice a lost client for hours. So each
 * session holds a lock with a unique name, by which another one finds and ends it. A connection id would not do, because a restart reuses it.
 */
final class MariaDbSession implements Session {

    /** @param lock null for a session of another process */
    private record Id(String lock, long server) implements TransactionId {
    }

    private final XAConnection pooled;
    private final Connection jdbc;
    private final XAResource resource;
    private final Id own;

    private MariaDbSession(XAConnection pooled) throws SQLException {
        this.pooled = pooled;
        this.jdbc = pooled.getConnection();
        this.resource = pooled.getXAResource();
        String lock = "milena-" + UUID.randomUUID();
        int configuredMs = jdbc.getNetworkTimeout();
        jdbc.setNetworkTimeout(Runnable::run, RESPONSE_TIMEOUT_MS);
        this.own = new Id(lock, query("SELECT @@server_id, GET_LOCK(?, 0)", lock));
        jdbc.setNetworkTimeout(Runnable::run, configuredMs);
    }

    /** Takes over a new connection, and closes it after a failure. */
    static Session open(XAConnection pooled) throws SQLException {
        try {
            return new MariaDbSession(pooled);
        } catch (SQLException e) {
            pooled.close();
            throw e;
        }
    }

    @Override
    public XAConnection pooled() {
        return pooled;
    }

    @Override
    public Connection jdbc() {
        return jdbc;
    }

    @Override
    public XAResource resource() {
        return resource;
    }

    @Override
    public void dedicateToGuard() {
        // Any session can list and complete all branches.
    }

    @Override
    public void branchStarted() {
        // MariaDB tracks the state of the branch itself.
    }

    @Override
    public void checkCommittable() {
        // A failed statement leaves the transaction intact, and MariaDB refuses to prepare one that a deadlock has rolled back.
    }

    @Override
    public boolean hasFailedOnReadOnlyServer() {
        return false;
    }

    @Override
    public TransactionId beforePrepare() {
        return own;
    }

    /** MariaDB does not tell a session whether a replica has confirmed its commit. */
    @Override
    public void runReplicated(Work driverCall) throws SQLException, XAException {
        driverCall.run();
    }

    @Override
    public void commit(Xid xid, TransactionId id) throws SQLException, XAException {
        requireDetached((Id) id);
        resource.commit(xid, false);
    }

    @Override
    public void rollBack(Xid xid, TransactionId id) throws SQLException, XAException {
        requireDetached((Id) id);
        resource.rollback(xid);
    }

    private void requireDetached(Id id) throws SQLException {
        if (!id.equals(own) && endSession(id)) {
            throw new SQLException("The session that has prepared the branch still holds it, and is being ended");
        }
    }

    /** Returns whether the session still existed. */
    private boolean endSession(Id id) throws SQLException {
        long session = id.lock() == null ? 0 : query("SELECT IS_USED_LOCK(?)", id.lock());
        if (session == 0) {
            return false;
        }
        try (PreparedStatement kill = jdbc.prepareStatement("KILL CONNECTION ?")) {
            kill.setLong(1, session);
            kill.execute();
        }
        return true;
    }

    @Override
    public Xid[] preparedBranches() throws XAException {
        return resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
    }

    @Override
    public TransactionId findPrepared(Xid xid, TransactionId known) throws XAException {
        if (Arrays.stream(preparedBranches()).noneMatch(prepared -> Xa.same(prepared, xid))) {
            return null;
        }
        return new Id(known instanceof Id id ? id.lock() : null, own.server());
    }

    /** A branch cannot be started while any session has one with the same Xid. */
    @Override
    public boolean endOtherSession(Xid xid, TransactionId known) throws SQLException, XAException {
        if (known instanceof Id id && endSession(id)) {
            return true;
        }
        try {
            resource.start(xid, XAResource.TMNOFLAGS);
        } catch (XAException e) {
            if (e.errorCode == XAException.XAER_DUPID) {
                return true;
            }
            throw e;
        }
        resource.end(xid, XAResource.TMSUCCESS);
        resource.rollback(xid);
        return false;
    }

    /** On the server that had the branch, the attempt that got no response has committed it. A former replica may never have had it. */
    @Override
    public Status status(TransactionId id) {
        return ((Id) id).server() == own.server() ? Status.COMMITTED : Status.UNKNOWN;
    }

    @Override
    public void awaitReplication() {
        // Semi-synchronous replication continues without a replica after a timeout, so it promises nothing to wait for.
    }

    /** Returns the first column, and 0 for NULL. */
    private long query(String sql, String parameter) throws SQLException {
        try (PreparedStatement query = jdbc.prepareStatement(sql)) {
            query.setString(1, parameter);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }
}
