package org.milena.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A session of MariaDB, which keeps no record of completed branches. Its driver gives out the physical connection as the handle. */
record MariaDbSession(XAConnection pooled, Connection jdbc, XAResource resource) implements Session {

    MariaDbSession(XAConnection pooled) throws SQLException {
        this(pooled, pooled.getConnection(), pooled.getXAResource());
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
    public TransactionId transactionId() {
        return null;
    }

    @Override
    public Xid[] preparedBranches() throws XAException {
        return resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
    }

    /** A branch cannot be started while any session has one with the same Xid. */
    @Override
    public boolean endOtherSession(Xid xid, TransactionId id) throws XAException {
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

    @Override
    public Status status(TransactionId id) {
        return Status.NOT_RECORDED;
    }
}
