package org.milena.jdbc;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.milena.jdbc.Session.Status;
import org.milena.jdbc.Session.TransactionId;

/**
 * A prepared branch, and its commit. The connector, the transaction manager and its recovery may each request that commit. The first request starts
 * it, and all get the same outcome. Thread-safe.
 */
final class PreparedBranch {

    /** How long a commit holds up its transaction, from its first request, where the transaction manager keeps its decision afterwards. */
    private static final long COMMIT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Database database;
    private final Xid xid;
    private final TransactionId id;
    /** The session that has prepared the branch, until the commit takes it or its pool does. */
    private final AtomicReference<Session> session;
    /** Null until the commit is requested. */
    private final AtomicReference<Progress> progress = new AtomicReference<>();
    private final CompletableFuture<Status> outcome = new CompletableFuture<>();

    /** The id and the session are null for a branch from recovery. */
    PreparedBranch(Database database, Xid xid, TransactionId id, Session session) {
        this.database = database;
        this.xid = xid;
        this.id = id;
        this.session = new AtomicReference<>(session);
    }

    Xid xid() {
        return xid;
    }

    Database database() {
        return database;
    }

    /** The first call tries the branch's own session on the calling thread. The outcome is never IN_PROGRESS. */
    CompletableFuture<Status> commit() {
        if (!isDecided() && progress.compareAndSet(null, new Progress())) {
            attempt(session.getAndSet(null));
        }
        return outcome;
    }

    private void attempt(Session own) {
        if (own == null) {
            repeat(null);
            return;
        }
        try {
            own.runWithTimeout(() -> database.history().committed(database, xid, own.commit(xid, id)));
            outcome.complete(Status.COMMITTED);
        } catch (SQLException | XAException | RuntimeException e) {
            repeat(e);
        } catch (Error e) { // Other callers wait for the outcome.
            abandon(e);
        }
    }

    private void repeat(Exception failure) {
        PendingNotes notes = database.history().pending();
        progress.get().pendingSince(notes.add(xid, progress.get().sinceMs()));
        Completion.commit(database, xid, id, progress.get(), failure).whenComplete((status, error) -> {
            notes.remove(xid);
            if (error != null) {
                abandon(error);
            } else {
                outcome.complete(status);
                Guard.INSTANCE.limitMemoryOf(this);
            }
        });
    }

    /** The transaction manager's next request then starts afresh. */
    private void abandon(Throwable error) {
        Guard.INSTANCE.forget(this);
        outcome.completeExceptionally(error);
    }

    /** Commits, and returns the outcome, or IN_PROGRESS after the wait. Ignores interrupts, because Payara would drop its decision. */
    Status commitAndWait() throws XAException {
        try {
            if (commit().isDone() || Payara.isRunning()) {
                return outcome.join();
            }
            long remainingNanos = COMMIT_WAIT_NANOS - progress.get().elapsedNanos();
            return outcome.copy().completeOnTimeout(Status.IN_PROGRESS, remainingNanos, TimeUnit.NANOSECONDS).join();
        } catch (CompletionException e) {
            throw Xa.failure(XAException.XAER_RMFAIL, "The commit could not be repeated: " + e.getCause(), e.getCause());
        }
    }

    /** Notes that the branch's session now serves other work, or is closed. */
    void releaseSession() {
        session.set(null);
    }

    boolean isDecided() {
        return progress.get() != null;
    }

    boolean isPending() {
        return isDecided() && !outcome.isDone();
    }

    boolean hasHeuristicOutcome() {
        return outcome.isDone() && !outcome.isCompletedExceptionally() && outcome.join().isHeuristic();
    }

    Optional<Map<String, String>> describeIfPending() {
        return isPending() ? progress.get().describe(xid, database) : Optional.empty();
    }
}
