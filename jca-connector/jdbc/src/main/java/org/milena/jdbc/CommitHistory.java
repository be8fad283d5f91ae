package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.milena.jdbc.Session.TransactionId;

/**
 * Notices that a failover or restore has removed commits of one database that had succeeded (decision 98).
 *
 * <p>It keeps the latest {@link #CAPACITY} commits of prepared branches. When another server responds, or the same one after a restart, it asks
 * that server for each. A branch that is prepared again is committed again, and the missing ones are reported. Of an earlier process only the
 * timeline and one commit of its last second are known, so a promotion since then is reported unless the database replicates synchronously.
 *
 * <p>Thread-safe. Recording a commit takes no lock, and makes no request.
 */
final class CommitHistory {

    static final int CAPACITY = 1_000;

    private static final Logger LOG = System.getLogger(CommitHistory.class.getName());

    private static final long FAILURE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SAVE_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Commit(long sequence, Xid xid, TransactionId id, long timeMs) {

        int slot() {
            return (int) (sequence % CAPACITY);
        }
    }

    private final LossReports reports;
    private final HistoryFile timelineFile;
    private final HistoryFile lastCommitFile;
    private final PendingNotes pending;
    private final AtomicBoolean isSaveDue = new AtomicBoolean();
    private final AtomicReferenceArray<Commit> commits = new AtomicReferenceArray<>(CAPACITY);
    private final AtomicLong nextSequence = new AtomicLong();
    /** The requests for a check in the background. Its thread runs while there are any. */
    private final AtomicInteger requestedChecks = new AtomicInteger();
    /** Held during the requests of a check, so that recovery waits for one that is running. */
    private final Object checkLock = new Object();

    /** The server whose commits need no check, or null. It is a replica if a data source of MariaDB is meant for reading. */
    private volatile String latestServerId;
    /** The latest primary that this process has seen, or null. Written under this object's lock, like the fields below. */
    private volatile Server primary;
    /** The latest timeline that this or an earlier process has seen, or null. */
    private volatile String timeline;
    private volatile boolean isWritten;
    private volatile boolean mayLackEarlierBranches;

    CommitHistory(String url, LossReports reports) {
        this.reports = reports;
        this.timelineFile = HistoryFile.ofTimeline(url);
        this.lastCommitFile = HistoryFile.ofLastCommit(url);
        this.pending = new PendingNotes(url);
        this.timeline = timelineFile.read();
        this.isWritten = timeline != null;
        LastCommit last = LastCommit.parse(lastCommitFile.readWords());
        if (last != null) {
            commits.set(0, new Commit(nextSequence.getAndIncrement(), last.xid(), last.id(), last.timeMs()));
        }
    }

    PendingNotes pending() {
        return pending;
    }

    /** Whether this or an earlier process has prepared a branch on a primary, so that the data source is not meant for a standby. */
    boolean isWritten() {
        return isWritten;
    }

    /** Notes that a branch is about to be prepared. Only the first call writes the file. */
    void preparing() {
        if (!isWritten && primary != null) {
            startWriting();
        }
    }

    private synchronized void startWriting() {
        if (!isWritten && timeline != null) {
            timelineFile.write(timeline);
        }
        isWritten = true;
    }

    /** Notes a new connection of an application. */
    void connected(Database database, Server server) {
        if (!server.isStandby() && notePrimary(database, server) && !commitsOfOthers(server).isEmpty()) {
            requestCheck(database);
        }
    }

    void committed(Database database, Xid xid, TransactionId id) {
        Commit commit = new Commit(nextSequence.getAndIncrement(), xid, id, System.currentTimeMillis());
        commits.set(commit.slot(), commit);
        if (!id.server().equals(latestServerId)) {
            requestCheck(database);
        }
        saveSoon();
    }

    private void saveSoon() {
        if (isSaveDue.compareAndSet(false, true)) {
            Completion.inBackground("milena-commit-note", () -> {
                LockSupport.parkNanos(SAVE_DELAY_NANOS);
                return null;
            }).whenComplete((none, noThread) -> save());
        }
    }

    /** A commit that awaits its check takes precedence, because a later one would hide its loss from the next process. */
    private void save() {
        synchronized (lastCommitFile) {
            isSaveDue.set(false);
            Comparator<Commit> uncheckedLast = Comparator.comparing(commit -> !commit.id().server().equals(latestServerId));
            Optional<Commit> latest = kept().stream().max(uncheckedLast.thenComparingLong(Commit::sequence));
            lastCommitFile.writeWords(latest.map(commit -> new LastCommit(commit.xid(), commit.id(), commit.timeMs()).words()).orElse(List.of()));
        }
    }

    /** Notes that the database has no prepared branch of a recovered transaction. Either it was committed, or it never existed, or it is lost. */
    void notFound(Database database, Xid xid) {
        if (mayLackEarlierBranches && kept().stream().noneMatch(commit -> Xa.sameTransaction(commit.xid(), xid))) {
            reports.report(Xa.text(xid), database, "the recovered transaction " + Xa.text(xid) + " is committed, but the database has no branch"
                    + " of it, and may have lost one in an asynchronous failover", "");
        }
    }

    /** Returns whether it is another server than the latest. */
    private synchronized boolean notePrimary(Database database, Server server) {
        Server previous = primary;
        if (previous != null && previous.id().equals(server.id())) {
            return false;
        }
        if (server.timeline() != null && !server.timeline().equals(timeline)) {
            boolean isPromoted = timeline != null || server.wasPromoted();
            if (isPromoted && !server.isSynchronous()) {
                mayLackEarlierBranches = true;
                if (previous == null && timeline != null) {
                    reports.report(LossReports.NO_XID, database, "the database has failed over without a synchronous standby while this"
                            + " application server was down, and may lack the last commits before that", "");
                }
            }
            timeline = server.timeline();
            if (isWritten) {
                timelineFile.write(timeline);
            }
        }
        primary = server;
        latestServerId = server.id();
        return true;
    }

    private void requestCheck(Database database) {
        if (requestedChecks.getAndIncrement() > 0) {
            return;
        }
        Completion.inBackground("milena-commit-check", () -> checkWhileRequested(database)).exceptionally(error -> {
            requestedChecks.set(0);
            LOG.log(Level.WARNING, "The check of the latest commits in " + database.name() + " has failed, and is left to recovery", error);
            return null;
        });
    }

    /** A check that fails is repeated for as long as the data source is in use. */
    private Void checkWhileRequested(Database database) {
        int served;
        do {
            served = requestedChecks.get();
            while (!tryCheck(database) && Guard.INSTANCE.databases().isInUse(database)) {
                LockSupport.parkNanos(FAILURE_PAUSE_NANOS);
            }
        } while (requestedChecks.addAndGet(-served) > 0);
        return null;
    }

    private boolean tryCheck(Database database) {
        try (Session session = database.connectForGuard()) {
            check(database, session);
            return true;
        } catch (SQLException | XAException e) {
            LOG.log(Level.DEBUG, "The latest commits in " + database.name() + " cannot be checked yet", e);
            return false;
        }
    }

    /** Checks the commits that another server has made. It must precede a scan of recovery, which would roll back those that are prepared again. */
    void check(Database database, Session session) throws SQLException, XAException {
        Server server = session.server();
        if (server.isStandby()) {
            latestServerId = server.id();
            return;
        }
        notePrimary(database, server);
        synchronized (checkLock) {
            List<Commit> unchecked = commitsOfOthers(server);
            if (unchecked.isEmpty()) {
                return;
            }
            Commit oldest = unchecked.get(0);
            List<Commit> missing = new ArrayList<>();
            for (Commit commit : unchecked) {
                TransactionId id = confirm(database, session, commit);
                if (id == null) {
                    missing.add(commit);
                } else {
                    commits.compareAndSet(commit.slot(), commit, new Commit(commit.sequence(), commit.xid(), id, commit.timeMs()));
                }
            }
            if (!missing.isEmpty()) {
                report(database, missing, missing.contains(oldest));
                missing.forEach(commit -> commits.compareAndSet(commit.slot(), commit, null));
            } else {
                noteRestart(database, "the commits up to " + Instant.ofEpochMilli(unchecked.get(unchecked.size() - 1).timeMs()));
            }
            save();
        }
    }

    /** Returns the commit's id on this server, or null if it may be missing. */
    private static TransactionId confirm(Database database, Session session, Commit commit) throws SQLException, XAException {
        TransactionId id = commit.id() instanceof LastCommit.StoredId stored ? session.restore(stored.fields()) : commit.id();
        if (session.hasCommit(id)) {
            return session.adopt(id);
        }
        TransactionId prepared = session.findPrepared(commit.xid(), null);
        if (prepared == null) {
            return null;
        }
        TransactionId committed = session.commit(commit.xid(), prepared);
        LOG.log(Level.WARNING, "XA branch " + Xa.text(commit.xid()) + " in " + database.name() + " was committed again, because a failover or"
                + " restore had undone its commit. Replicate synchronously, or the next failover may lose whole transactions");
        return committed;
    }

    /** Only the operator knows whether it was a restore. A copy can look like a database that has restarted, if others have written to it. */
    static void noteRestart(Database database, String commits) {
        LOG.log(Level.WARNING, database.name() + " has restarted or moved, and shows " + commits + ". If it was restored from a backup, the"
                + " outcome is unknown: check whether the rows of the records since that backup exist");
    }

    private void report(Database database, List<Commit> missing, boolean includesOldest) {
        Commit first = missing.get(0);
        Commit last = missing.get(missing.size() - 1);
        String event = "after a failover or restore, the database may lack " + missing.size() + " transaction(s) that were committed from "
                + Instant.ofEpochMilli(first.timeMs()) + " to " + Instant.ofEpochMilli(last.timeMs()) + (includesOldest ? ", and earlier ones" : "");
        String xids = missing.stream().map(commit -> Xa.text(commit.xid())).collect(Collectors.joining(", "));
        reports.report(Xa.text(first.xid()), database, event, ". Their Xids are " + xids);
    }

    /** Oldest first. */
    private List<Commit> commitsOfOthers(Server server) {
        return kept().stream().filter(commit -> !commit.id().server().equals(server.id()))
                .sorted(Comparator.comparingLong(Commit::sequence)).toList();
    }

    private List<Commit> kept() {
        return IntStream.range(0, CAPACITY).mapToObj(commits::get).filter(Objects::nonNull).toList();
    }
}
