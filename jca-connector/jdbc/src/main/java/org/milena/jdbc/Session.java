package org.milena.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** One connection of a driver, with the checks that depend on its database. */
interface Session extends AutoCloseable {

    /** A connection that has not responded to a decision or to a query of the guard for this long counts as lost. */
    int RESPONSE_TIMEOUT_MS = 30_000;

    /** The database's own identifiers of a transaction and of the process that runs it. */
    record TransactionId(long transaction, int process) {
    }

    /** What the database knows of a transaction that it does not list as prepared. */
    enum Status { COMMITTED, ROLLED_BACK, IN_PROGRESS, LOST, NOT_RECORDED }

    /** The driver's connection for a pool. */
    XAConnection pooled();

    /** The physical connection. Using it does not affect the handle that the pool has given to an application. */
    Connection jdbc();

    /** The driver's resource. */
    XAResource resource();

    /** Notes that the driver has begun a branch. */
    void branchStarted();

    /** @throws SQLException if the open transaction has lost its work, although the driver would commit it */
    void checkCommittable() throws SQLException;

    /** Returns the id of the open transaction, or null if this database has none. */
    TransactionId transactionId() throws SQLException;

    /** Lists all prepared branches, and fails if this server may not know all of them. */
    Xid[] preparedBranches() throws SQLException, XAException;

    /**
     * Returns whether another session may still prepare this branch. It asks that session to end, where that is possible.
     *
     * @param id null if it is unknown
     */
    boolean endOtherSession(Xid xid, TransactionId id) throws SQLException, XAException;

    /** @param id null if it is unknown */
    Status status(TransactionId id) throws SQLException;

    /** The database rolls back an open transaction of a closed session. */
    @Override
    default void close() {
        try {
            pooled().close();
        } catch (SQLException e) {
            System.getLogger(Session.class.getName()).log(Level.DEBUG, "A connection was not closed cleanly", e);
        }
    }
}
