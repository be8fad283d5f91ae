package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.milena.jdbc.Database.Login;

/**
 * Finds and commits the branches of a recovered transaction in all {@link KnownDatabases}, on a daemon thread. A database that it leaves out costs
 * only the order of the commits, because the transaction manager commits each branch too.
 */
final class BranchSearch {

    private static final Logger LOG = System.getLogger(BranchSearch.class.getName());

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A database that has not listed its branches yet. */
    private record Request(Database database, Progress progress) {
    }

    private final Guard guard;
    private final Xid xid;
    private final Map<Login, Request> unanswered = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    /** @param xid of any branch of the transaction */
    BranchSearch(Guard guard, Xid xid) {
        this.guard = guard;
        this.xid = xid;
    }

    CompletableFuture<Void> done() {
        return done;
    }

    void start() {
        Completion.inBackground(this::search).whenComplete((nothing, error) -> {
            if (error != null) {
                LOG.log(Level.WARNING, "The search for the branches of transaction " + Xa.text(xid) + " has failed, so its records may be delivered"
                        + " before its rows are committed. The server's recovery commits them", error);
            }
            done.complete(null);
        });
    }

    List<Map<String, String>> describe() {
        return unanswered.values().stream().flatMap(request -> request.progress().describe(xid, request.database()).stream()).toList();
    }

    private Void search() {
        Set<Login> finished = new HashSet<>();
        while (true) {
            List<Database> remaining = guard.databases().writable().stream().filter(database -> !finished.contains(database.login())).toList();
            unanswered.keySet().retainAll(remaining.stream().map(Database::login).toList());
            for (Database database : remaining) {
                if (searchIn(database)) {
                    finished.add(database.login());
                    unanswered.remove(database.login());
                }
            }
            if (unanswered.isEmpty()) {
                return guard.commitKnown(xid).join();
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Returns false if it is to be repeated. */
    private boolean searchIn(Database database) {
        boolean isFirst = !unanswered.containsKey(database.login());
        Request request = unanswered.computeIfAbsent(database.login(), login -> new Request(database, new Progress()));
        try {
            for (Xid prepared : database.preparedBranches()) {
                if (Xa.sameTransaction(prepared, xid)) {
                    guard.keep(new PreparedBranch(database, prepared, null, null)).commit();
                }
            }
            return true;
        } catch (XAException e) {
            request.progress().failed(e);
            if (!guard.databases().failed(database, e)) {
                LOG.log(Level.WARNING, "Transaction " + Xa.text(xid) + " is committed without waiting for " + database.name() + ", whose data source"
                        + " is refused or no longer in use. If the transaction has rows there, correct that data source: " + Xa.reason(e));
                return true;
            }
            if (isFirst) {
                LOG.log(Level.WARNING, "The commit of transaction " + Xa.text(xid) + " waits for " + database.name() + ", which may have one of its"
                        + " branches. Make that database available, or remove its data source: " + Xa.reason(e));
            }
            return false;
        }
    }
}
