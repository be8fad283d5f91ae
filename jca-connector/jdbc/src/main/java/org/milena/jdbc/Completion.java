package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.milena.jdbc.Session.Status;
import org.milena.jdbc.Session.TransactionId;

/**
 * Repeats a decision that has failed on the branch's own connection, on new connections, until the database has carried it out. It never decides
 * anything itself, and the transaction manager's recovery may do the same meanwhile.
 *
 * <p>Each branch has a daemon thread until it is complete. No branch is prepared while the database is unavailable, so an outage leaves at most
 * one thread for each pooled connection.
 */
final class Completion {

    private static final Logger LOG = System.getLogger(Completion.class.getName());

    private static final long PAUSE_MS = 250;
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Database database;
    private final Xid xid;
    private final TransactionId id;
    private final boolean commit;

    private Completion(Database database, Xid xid, TransactionId id, boolean commit) {
        this.database = database;
        this.xid = xid;
        this.id = id;
        this.commit = commit;
    }

    /**
     * Returns what became of the branch, which is never IN_PROGRESS.
     *
     * @param id null if it is unknown
     */
    static CompletableFuture<Status> commit(Database database, Xid xid, TransactionId id, Exception failure) {
        return new Completion(database, xid, id, true).start(failure);
    }

    /** Rolls back a branch that is prepared or may still become so. */
    static void rollBack(Database database, Xid xid, TransactionId id, Exception failure) {
        new Completion(database, xid, id, false).start(failure);
    }

    private CompletableFuture<Status> start(Exception failure) {
        warn(failure);
        CompletableFuture<Status> outcome = new CompletableFuture<>();
        Thread thread = new Thread(null, () -> outcome.complete(repeat()), "milena-xa-completion", 0, false);
        thread.setContextClassLoader(Completion.class.getClassLoader());
        thread.setUncaughtExceptionHandler((ended, error) -> outcome.completeExceptionally(error));
        thread.setDaemon(true);
        thread.start();
        return outcome;
    }

    private Status repeat() {
        long warnedNanos = System.nanoTime();
        while (true) {
            try (Session session = database.connectForGuard()) {
                Status status = commit ? commitOn(session) : rollBackOn(session);
                if (status != Status.IN_PROGRESS) {
                    report(status);
                    return status;
                }
            } catch (SQLException | XAException | RuntimeException e) {
                if (System.nanoTime() - warnedNanos > WARNING_INTERVAL_NANOS) {
                    warnedNanos = System.nanoTime();
                    warn(e);
                }
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
        }
    }

    private Status commitOn(Session session) throws SQLException, XAException {
        if (!isPrepared(session)) {
            return session.status(id);
        }
        session.resource().commit(xid, false);
        return Status.COMMITTED;
    }

    /** The other session is checked first, because it may prepare the branch at any moment until it has ended. */
    private Status rollBackOn(Session session) throws SQLException, XAException {
        boolean open = session.endOtherSession(xid, id);
        if (isPrepared(session)) {
            session.resource().rollback(xid);
            return Status.ROLLED_BACK;
        }
        return open ? Status.IN_PROGRESS : Status.ROLLED_BACK;
    }

    private boolean isPrepared(Session session) throws SQLException, XAException {
        return Arrays.stream(session.preparedBranches()).anyMatch(prepared -> Xa.same(prepared, xid));
    }

    private void warn(Exception failure) {
        LOG.log(Level.WARNING, "The " + (commit ? "commit" : "rollback") + " of " + branch() + " has failed, and is repeated until the database"
                + " accepts it. Until then its rows may be locked: " + Xa.reason(failure));
    }

    private void report(Status status) {
        if (commit && (status == Status.ROLLED_BACK || status == Status.LOST)) {
            LOG.log(Level.ERROR, "The transaction of " + branch() + " was committed, but the database no longer has that branch, so its changes are"
                    + " missing. The branch was rolled back by hand, or lost in a failover or restore. Repeat its changes in the database");
        } else {
            LOG.log(Level.INFO, "The " + (commit ? "commit" : "rollback") + " of " + branch() + " is complete");
        }
    }

    private String branch() {
        return "XA branch " + Xa.text(xid) + " in " + database.name();
    }
}
