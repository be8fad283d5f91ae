package org.milena.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.milena.jdbc.Session.Status;
import org.milena.jdbc.Session.TransactionId;

/**
 * Gives a transaction manager only answers that are true, where the driver would guess.
 *
 * <ul>
 *   <li>A vote to commit means that the database has the branch's work.
 *   <li>A failed prepare leaves no prepared branch behind.
 *   <li>A commit is reported as failed for good only if the database shows that the branch is gone.
 * </ul>
 *
 * <p>Thread-safe without a lock, because a transaction manager rolls back from its own thread while a statement runs.
 */
final class GuardedResource implements XAResource {

    /** How long a commit holds up its transaction, where the transaction manager keeps its decision afterwards. */
    private static final long COMMIT_WAIT_SECONDS = 30;

    /** The latest branch of this connection. The id is null until it is prepared, and in a database without ids. */
    private record Branch(Xid xid, boolean prepared, TransactionId id) {
    }

    private final Database database;
    private final Session session;
    private final XAResource driver;
    private volatile Branch latest;

    GuardedResource(Database database, Session session) {
        this.database = database;
        this.session = session;
        this.driver = session.resource();
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        try {
            driver.start(xid, flags);
        } catch (XAException e) {
            throw withValidCode(e);
        }
        if (flags == TMNOFLAGS) {
            latest = new Branch(xid, false, null);
            session.branchStarted();
        }
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        try {
            driver.end(xid, flags);
        } catch (XAException e) {
            throw withValidCode(e);
        }
    }

    /** MariaDB's driver reports a lost connection with the code XA_OK, which Narayana takes for a heuristic outcome. */
    private static XAException withValidCode(XAException failure) {
        return failure.errorCode == XA_OK ? Xa.failure(XAException.XAER_RMFAIL, Xa.reason(failure), failure) : failure;
    }

    /** Never votes XA_RDONLY. PostgreSQL's driver does for a read-only connection, although it has prepared the branch. */
    @Override
    public int prepare(Xid xid) throws XAException {
        try {
            if (own(xid) != null) {
                session.checkCommittable();
                latest = new Branch(xid, true, session.transactionId());
            }
            driver.prepare(xid);
            return XA_OK;
        } catch (SQLException | XAException e) {
            rollback(xid);
            int code = e instanceof XAException refusal && Xa.isRollback(refusal) ? refusal.errorCode : XAException.XA_RBOTHER;
            throw Xa.failure(code, "The branch in " + database.name() + " was not prepared, and is rolled back: " + Xa.reason(e), e);
        }
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        if (onePhase) {
            commitInOnePhase(xid);
            return;
        }
        try {
            commitWithTimeout(xid);
        } catch (SQLException | XAException e) {
            commitOnNewConnections(xid, e);
        }
    }

    private void commitInOnePhase(Xid xid) throws XAException {
        try {
            if (own(xid) != null) {
                session.checkCommittable();
            }
        } catch (SQLException e) {
            rollback(xid);
            // Payara reports the XA_RB codes of a one-phase commit as an unknown outcome.
            throw Xa.failure(XAException.XAER_RMERR, "The branch in " + database.name() + " is rolled back: " + e.getMessage(), e);
        }
        try {
            driver.commit(xid, true);
        } catch (XAException e) {
            throw withValidCode(e);
        }
    }

    private void commitWithTimeout(Xid xid) throws SQLException, XAException {
        Connection jdbc = session.jdbc();
        int configuredMs = jdbc.getNetworkTimeout();
        jdbc.setNetworkTimeout(Runnable::run, configuredMs == 0 ? Session.RESPONSE_TIMEOUT_MS : configuredMs);
        try {
            driver.commit(xid, false);
        } finally {
            if (!jdbc.isClosed()) {
                jdbc.setNetworkTimeout(Runnable::run, configuredMs);
            }
        }
    }

    private void commitOnNewConnections(Xid xid, Exception failure) throws XAException {
        Branch branch = own(xid);
        Status status = await(Completion.commit(database, xid, branch == null ? null : branch.id(), failure));
        String name = "Branch " + Xa.text(xid) + " in " + database.name();
        switch (status) {
            case IN_PROGRESS -> throw Xa.failure(XAException.XAER_RMFAIL, name + " is not committed yet, and the commit is repeated", failure);
            case ROLLED_BACK -> throw Xa.failure(XAException.XA_HEURRB, name + " was rolled back outside its transaction", failure);
            case LOST -> throw Xa.failure(XAException.XA_HEURHAZ, name + " was lost, as in a failover to an asynchronous standby", failure);
            case NOT_RECORDED -> rethrowIfUnknownBranch(failure);
            case COMMITTED -> { }
        }
    }

    /** After any other failure, a branch that is no longer prepared was committed by the attempt that got no response. */
    private static void rethrowIfUnknownBranch(Exception failure) throws XAException {
        if (failure instanceof XAException refusal && refusal.errorCode == XAException.XAER_NOTA) {
            throw refusal;
        }
    }

    /** Ignores interrupts, because Payara would drop its decision if this returned. */
    private static Status await(CompletableFuture<Status> outcome) throws XAException {
        try {
            return Payara.isRunning() ? outcome.join() : outcome.completeOnTimeout(Status.IN_PROGRESS, COMMIT_WAIT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw Xa.failure(XAException.XAER_RMFAIL, "The commit could not be repeated: " + e.getCause(), e.getCause());
        }
    }

    /** Does not wait for a database that is unavailable: without a logged decision, recovery also rolls back. */
    @Override
    public void rollback(Xid xid) throws XAException {
        Branch branch = own(xid);
        try {
            driver.rollback(xid);
        } catch (XAException e) {
            if (branch == null && e.errorCode == XAException.XAER_NOTA) {
                throw e;
            }
            if (!Xa.isRollback(e)) {
                rollBackWithoutConnection(xid, branch, e);
            }
        }
    }

    private void rollBackWithoutConnection(Xid xid, Branch branch, XAException failure) {
        if (branch == null) {
            Completion.rollBack(database, xid, null, failure);
            return;
        }
        session.close();
        if (branch.prepared()) {
            Completion.rollBack(database, xid, branch.id(), failure);
        }
    }

    /** A server keeps its connection for recovery across restarts of the database, so this does not depend on it. */
    @Override
    public Xid[] recover(int flags) throws XAException {
        if ((flags & TMSTARTRSCAN) == 0) {
            return new Xid[0];
        }
        try {
            return session.preparedBranches();
        } catch (SQLException | XAException e) {
            return Payara.listWithoutLosingDecisions(database);
        }
    }

    /** Neither database remembers a heuristic outcome, and the guard has logged it. */
    @Override
    public void forget(Xid xid) {
    }

    /** Neither database lets a second connection join a branch. */
    @Override
    public boolean isSameRM(XAResource other) {
        return other == this;
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return driver.getTransactionTimeout();
    }

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        return driver.setTransactionTimeout(seconds);
    }

    /** Returns null for a branch of another connection, as in recovery. */
    private Branch own(Xid xid) {
        Branch branch = latest;
        return branch != null && Xa.same(branch.xid(), xid) ? branch : null;
    }

    @Override
    public String toString() {
        return "guarded " + database.name();
    }
}
