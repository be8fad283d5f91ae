package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.milena.jdbc.Session.Status;
import org.milena.jdbc.Session.TransactionId;

/**
 * Repeats a decision that has failed on the branch's own connection, on new connections, until the database has carried it out. It never decides
 * anything itself. A commit is carried out only when it is as durable as the database promises.
 *
 * <p>Each branch has a daemon thread until it is complete. No branch is prepared while the database is unavailable, so an outage leaves at most
 * one thread for each pooled connection.
 */
final class Completion {

    private static final Logger LOG = System.getLogger(Completion.class.getName());

    private static final long PAUSE_MS = 250;
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** WildFly rolls the other branches back if the first commit finds its branch rolled back. */
    private static final String REMEDY = "Repeat missing changes in the database only if the records of the transaction are committed";

    /** The branches that are being rolled back, which each scan of recovery requests again. */
    private static final Set<String> ROLLBACKS = ConcurrentHashMap.newKeySet();

    private final Database database;
    private final Xid xid;
    private final boolean commit;
    private final Progress progress;
    /** Null until the branch has been seen prepared, if it is from recovery. */
    private volatile TransactionId id;
    /** Null until an attempt has failed. */
    private volatile Long warnedNanos;

    private Completion(Database database, Xid xid, TransactionId id, boolean commit, Progress progress) {
        this.database = database;
        this.xid = xid;
        this.id = id;
        this.commit = commit;
        this.progress = progress;
    }

    /**
     * Returns what became of the branch, which is never IN_PROGRESS.
     *
     * @param id      null if it is unknown
     * @param failure null if there was no earlier attempt
     */
    static CompletableFuture<Status> commit(Database database, Xid xid, TransactionId id, Progress progress, Exception failure) {
        return new Completion(database, xid, id, true, progress).start(failure);
    }

    /** Rolls back a branch that is prepared or may still become so. */
    static void rollBack(Database database, Xid xid, TransactionId id, Exception failure) {
        Completion completion = new Completion(database, xid, id, false, new Progress());
        String branch = completion.branch();
        if (ROLLBACKS.add(branch)) {
            completion.start(failure).whenComplete((status, error) -> ROLLBACKS.remove(branch));
        }
    }

    /** Runs a task on a daemon thread of its own. */
    static <T> CompletableFuture<T> inBackground(String name, Supplier<T> task) {
        try {
            return CompletableFuture.supplyAsync(task, runnable -> {
                Thread thread = new Thread(null, runnable, name, 0, false);
                thread.setContextClassLoader(Completion.class.getClassLoader());
                thread.setDaemon(true);
                thread.start();
            });
        } catch (OutOfMemoryError noThread) {
            return CompletableFuture.failedFuture(noThread);
        }
    }

    private CompletableFuture<Status> start(Exception failure) {
        if (failure != null) {
            failed(failure);
        }
        return inBackground("milena-xa-completion", this::repeat);
    }

    private Status repeat() {
        while (true) {
            try (Session session = database.connectForGuard()) {
                Status status = commit ? commitOn(session) : rollBackOn(session);
                if (status != Status.IN_PROGRESS) {
                    report(status);
                    return status;
                }
            } catch (SQLException | XAException | RuntimeException e) {
                failed(e);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
        }
    }

    private Status commitOn(Session session) throws SQLException, XAException {
        TransactionId prepared = session.findPrepared(xid, id);
        if (prepared != null) {
            id = prepared;
            database.history().committed(database, xid, session.commit(xid, prepared));
            return Status.COMMITTED;
        }
        Status status = id == null ? Status.NOT_FOUND : session.status(id);
        if (status == Status.COMMITTED || status == Status.NOT_FOUND) {
            session.awaitReplication();
        }
        if (status == Status.COMMITTED) {
            if (!id.server().equals(session.server().id())) {
                CommitHistory.noteRestart(database, "the commit of XA branch " + Xa.text(xid) + ", which got no response");
            }
            database.history().committed(database, xid, session.adopt(id));
        }
        return status;
    }

    /** The other session is checked first, because it may prepare the branch at any moment until it has ended. */
    private Status rollBackOn(Session session) throws SQLException, XAException {
        boolean open = session.endOtherSession(xid, id);
        TransactionId prepared = session.findPrepared(xid, id);
        if (prepared != null) {
            session.rollBack(xid, prepared);
            return Status.ROLLED_BACK;
        }
        return open ? Status.IN_PROGRESS : Status.ROLLED_BACK;
    }

    private void failed(Exception failure) {
        progress.failed(failure);
        if (warnedNanos == null || System.nanoTime() - warnedNanos > WARNING_INTERVAL_NANOS) {
            warnedNanos = System.nanoTime();
            LOG.log(Level.WARNING, "The " + (commit ? "commit" : "rollback") + " of " + branch() + " has failed, and is repeated until the database"
                    + " accepts it. Until then its rows may be locked: " + Xa.reason(failure));
        }
    }

    private void report(Status status) {
        if (commit && status.isHeuristic() && Payara.isRunning()) { // Payara keeps no heuristic outcome from which a sender could report the split
            Guard.INSTANCE.losses().report(Xa.text(xid), database, "the transaction " + Xa.text(xid) + " was to be committed, but its branch in"
                    + " the database may have been rolled back or lost", "");
        }
        if (status == Status.UNKNOWN) {
            LOG.log(Level.ERROR, "The transaction of " + branch() + " was to be committed, but the outcome of that branch is unknown, because the"
                    + " database has failed over or was restored. Check whether its changes exist. " + REMEDY);
        } else if (commit && status.isHeuristic()) {
            LOG.log(Level.ERROR, "The transaction of " + branch() + " was to be committed, but the database no longer has that branch, so its"
                    + " changes are missing. The branch was rolled back by hand, or lost in a failover or restore. " + REMEDY);
        } else {
            LOG.log(warnedNanos == null ? Level.DEBUG : Level.INFO, "The " + (commit ? "commit" : "rollback") + " of " + branch() + " is complete");
        }
    }

    private String branch() {
        return "XA branch " + Xa.text(xid) + " in " + database.name();
    }
}
