package org.milena.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.milena.protocol.message.BranchAction;

/**
 * The branches of distributed transactions that go by one name, and what a transaction manager does with them; as {@link XAResource} wants it, but
 * for who is associated with which. Open branches are known here; those of a process that is gone are asked of the broker. Thread-safe.
 *
 * <p>Whatever is temporary is XAER_RMFAIL: a transaction manager then comes again. XA_RBROLLBACK only where the branch can't be committed any more.
 */
public final class ResourceManager {

    /** Of the parts of a transactional id, so that none of one name can be taken for one of another. */
    public static final String SEPARATOR = "#";

    /** Whoever asks what became of others' branches waits no longer. */
    private static final long SETTLE_MS = 1_000;

    private static final System.Logger LOG = System.getLogger(ResourceManager.class.getName());

    private final ServerProcess process;
    private final TransactionalIds ids;
    private final AccessFailureLog accessFailures;
    private final SplitReports splits;
    private final DatabaseCommits.Starter databases;
    private final Map<BranchXid, Entry> branches = new ConcurrentHashMap<>();
    /** Not every transaction manager asks again. */
    private final Map<BranchXid, Unheard> unsettled = new ConcurrentHashMap<>();
    /** One finds out about {@link #unsettled} at a time. */
    private final ReentrantLock settling = new ReentrantLock();
    private final AtomicBoolean cleaned = new AtomicBoolean();
    private final AtomicBoolean recovered = new AtomicBoolean();

    /** A branch, and what was asked about it. */
    private static final class Entry {
        private final Branch branch;
        private volatile boolean prepareAsked;
        /** Null until the transaction manager has decided to commit. */
        private volatile DatabaseCommits databases;

        private Entry(Branch branch) {
            this.branch = branch;
        }
    }

    /** A branch of which nobody knows whether the broker heard how it is to end: as the transaction manager has decided. */
    private record Unheard(Branch branch, BranchAction decision) {
    }

    /**
     * @param process     this run of the server, whose name its branches go by; transactions that another of the same name has left open are rolled back
     * @param incarnation distinguishes it from others of this name in this process
     */
    public ResourceManager(ServerProcess process, String incarnation) {
        this(process, incarnation, System::nanoTime);
    }

    ResourceManager(ServerProcess process, String incarnation, LongSupplier nanoTime) {
        this(process, incarnation, nanoTime, DatabaseCommits.Starter.GUARDS);
    }

    ResourceManager(ServerProcess process, String incarnation, LongSupplier nanoTime, DatabaseCommits.Starter databases) {
        this.process = process;
        this.databases = databases;
        this.accessFailures = new AccessFailureLog(process.server());
        this.splits = new SplitReports(process.server(), nanoTime);
        this.ids = new TransactionalIds(process.prefix() + incarnation + SEPARATOR, nanoTime);
    }

    public String name() {
        return process.server();
    }

    // ---- open branches

    /** @throws XAException XAER_DUPID: there is one */
    public Branch begin(Cluster cluster, Xid xid, int timeoutMs) throws XAException {
        BranchXid own = BranchXid.of(xid);
        Entry entry = new Entry(new Branch(own, cluster, this, timeoutMs));
        if (branches.putIfAbsent(own, entry) != null) {
            throw failure(XAException.XAER_DUPID, "Branch " + own + " already exists", null);
        }
        return entry.branch;
    }

    /** @throws XAException XAER_NOTA: there is none; XAER_PROTO: it has ended */
    public Branch join(Xid xid) throws XAException {
        Entry entry = branches.get(BranchXid.of(xid));
        if (entry == null) {
            throw failure(XAException.XAER_NOTA, "There is no branch " + BranchXid.of(xid), null);
        }
        if (!entry.branch.isOpen()) {
            throw failure(XAException.XAER_PROTO, "Branch " + entry.branch.xid() + " has ended", null);
        }
        return entry.branch;
    }

    // ---- two phases

    /** @return XA_OK, or XA_RDONLY: nothing was sent in it, and nothing is left of it */
    public int prepare(Cluster cluster, Xid xid) throws XAException {
        Entry entry = branches.get(BranchXid.of(xid));
        if (entry == null) {
            throw failure(XAException.XAER_NOTA, "There is no branch " + BranchXid.of(xid), null);
        }
        BranchRequests.Result vote = vote(cluster, entry, BranchAction.PREPARE);
        if (vote == null) {
            if (!entry.branch.isWatched()) {
                return XAResource.XA_RDONLY;
            }
            entry.prepareAsked = true; // its watchers hold work in memory, and must learn the decision
            branches.put(entry.branch.xid(), entry);
            return XAResource.XA_OK;
        }
        switch (vote.code()) {
            case XAResource.XA_OK:
                return XAResource.XA_OK;
            case XAException.XA_RBROLLBACK, XAException.XAER_NOTA: // the broker has rolled it back
                throw rolledBack(entry);
            case XAException.XAER_PROTO: // only this caller knows that the transaction manager has not received an earlier vote
                rollback(cluster, xid);
                throw failure(XAException.XA_RBROLLBACK, "Branch " + entry.branch.xid() + " is rolled back, because the broker lacks a part of it",
                        null);
            default:
                throw failure(vote.code(), "Branch " + entry.branch.xid() + " could not be prepared", vote.accessFailure());
        }
    }

    public void commit(Cluster cluster, Xid xid, boolean onePhase) throws XAException {
        Entry entry = branches.get(BranchXid.of(xid));
        if (entry == null) {
            commitRecovered(cluster, inDoubt(cluster, xid));
        } else if (entry.prepareAsked) {
            commit(cluster, entry);
        } else if (onePhase) {
            commitInOnePhase(cluster, entry);
        } else {
            throw failure(XAException.XAER_PROTO, "Branch " + entry.branch.xid() + " is not prepared", null);
        }
    }

    private void commitRecovered(Cluster cluster, BranchName branch) throws XAException {
        DatabaseCommits commits = databases.start(branch.xid(), true);
        if (!commits.await()) {
            commits.whenDone(() -> commitOnce(cluster, branch));
            throw waitsForDatabase(branch.xid());
        }
        check(requests(cluster).ask(BranchAction.COMMIT, branch), branch.xid());
    }

    /** Saves the wait for the next pass of recovery, which repeats the commit if this fails. */
    private void commitOnce(Cluster cluster, BranchName branch) {
        try {
            requests(cluster).askOnce(BranchAction.COMMIT, branch, Deadline.after(SETTLE_MS));
        } catch (ClientException e) {
            LOG.log(System.Logger.Level.DEBUG, "The commit of branch " + branch.xid() + " of " + name() + " is left to recovery", e);
        }
    }

    /** The branch becomes unsettled only when the databases are done, because {@link #settle} commits at once. */
    private void commitDatabases(Cluster cluster, Entry entry) throws XAException {
        Branch branch = entry.branch;
        boolean isFirstAttempt = entry.databases == null;
        if (isFirstAttempt) {
            entry.databases = databases.start(branch.xid(), false);
        }
        if (entry.databases.await()) {
            return;
        }
        branch.tellWatchers(true);
        if (isFirstAttempt) {
            entry.databases.whenDone(() -> {
                Unheard unheard = new Unheard(branch, BranchAction.COMMIT);
                unsettled.put(branch.xid(), unheard);
                settle(cluster, unheard, Deadline.after(SETTLE_MS));
            });
        }
        throw waitsForDatabase(branch.xid());
    }

    private static XAException waitsForDatabase(Xid xid) {
        return failure(XAException.XAER_RMFAIL, "Branch " + xid + " stays prepared until the pending commit of its transaction's database is done."
                + " The connector then commits it", null);
    }

    private void commit(Cluster cluster, Entry entry) throws XAException {
        BranchXid xid = entry.branch.xid();
        if (entry.branch.name() == null) {
            branches.remove(xid);
            entry.branch.tellWatchers(true);
            return;
        }
        commitDatabases(cluster, entry);
        int code = requests(cluster).ask(BranchAction.COMMIT, entry.branch.name());
        entry.branch.tellWatchers(code == XAResource.XA_OK || code == XAException.XAER_RMFAIL || code == XAException.XA_HEURCOM);
        if (code == XAException.XAER_RMFAIL) { // it stays known, with its transactional id: whoever asks again is to hear that it is committed
            unsettled.put(xid, new Unheard(entry.branch, BranchAction.COMMIT));
        } else {
            unsettled.remove(xid);
            branches.remove(xid);
        }
        if (code == XAResource.XA_OK) {
            entry.branch.release();
        }
        check(code, xid);
    }

    private void commitInOnePhase(Cluster cluster, Entry entry) throws XAException {
        BranchRequests.Result result = vote(cluster, entry, BranchAction.COMMIT_ONE_PHASE);
        if (result == null) {
            entry.branch.tellWatchers(true);
            return;
        }
        entry.branch.tellWatchers(result.code() == XAResource.XA_OK);
        switch (result.code()) {
            case XAResource.XA_OK -> end(entry);
            case XAException.XA_RBROLLBACK, XAException.XA_HEURRB, XAException.XAER_NOTA -> throw rolledBack(entry);
            default -> {
                branches.remove(entry.branch.xid());
                unsettled.put(entry.branch.xid(), new Unheard(entry.branch, BranchAction.COMMIT_ONE_PHASE));
                // No transaction manager asks again in one phase. This code all hand on to whoever committed, XAER_RMFAIL they don't.
                throw failure(XAException.XA_HEURHAZ, "It is unknown whether branch " + entry.branch.xid() + " was committed. "
                        + "The outcome will be logged when the broker reports it", result.accessFailure());
            }
        }
    }

    public void rollback(Cluster cluster, Xid xid) throws XAException {
        Entry entry = branches.remove(BranchXid.of(xid));
        if (entry == null) {
            check(requests(cluster).ask(BranchAction.ROLLBACK, inDoubt(cluster, xid)), xid);
            return;
        }
        entry.branch.cut();
        BranchName sent = entry.branch.name();
        if (sent == null) {
            entry.branch.tellWatchers(false).forEach(Branch.Watcher::awaitRollback);
            return;
        }
        BranchRequests.Result result = requests(cluster).ask(BranchAction.ROLLBACK, sent, BranchContents.NONE);
        entry.branch.tellWatchers(false).forEach(Branch.Watcher::awaitRollback);
        int code = result.code();
        if (code == XAResource.XA_OK) {
            entry.branch.release();
        } else if (entry.prepareAsked) {
            if (code == XAException.XAER_RMFAIL) {
                unsettled.put(entry.branch.xid(), new Unheard(entry.branch, BranchAction.ROLLBACK));
            }
            check(code, xid);
        } else if (result.accessFailure() != null || code == XAException.XAER_RMFAIL) { // tried again, since it holds up partitions
            unsettled.put(entry.branch.xid(), new Unheard(entry.branch, BranchAction.ROLLBACK));
        }
        // Else nobody can commit it, and the broker rolls it back by its timeout.
    }

    public void forget(Cluster cluster, Xid xid) throws XAException {
        if (unsettled.containsKey(BranchXid.of(xid))) {
            return; // told that nobody knows, it wants to know no more
        }
        branches.remove(BranchXid.of(xid));
        check(requests(cluster).ask(BranchAction.FORGET, inDoubt(cluster, xid)), xid);
    }

    /**
     * All that are prepared, or were ended by an operator, of this and of former processes. The first time it waits longer for the broker, which may
     * be starting in the same server: some transaction managers recover once, and what they don't hear of then they roll back later.
     *
     * @throws XAException XAER_RMFAIL: nobody can tell now
     */
    public Xid[] recover(Cluster cluster) throws XAException {
        settle(cluster, Deadline.after(SETTLE_MS)); // what this ends need not be listed
        List<BranchName> found = listed(cluster, recovered.compareAndSet(false, true));
        clean(cluster);
        return found.stream().map(BranchName::xid).toArray(Xid[]::new);
    }

    /** The branches that former runs of this server have prepared, and that only its transaction manager can end. @throws ClientException nobody can tell now */
    public List<Xid> leftInDoubt(Cluster cluster) throws ClientException {
        return requests(cluster).leftInDoubt().stream().map(each -> (Xid) each.xid()).toList();
    }

    /**
     * What a process of the same name has left open when it died is rolled back now, rather than when its time is over: until then it hides
     * all later records from read_committed consumers. Does nothing the second time.
     */
    private void clean(Cluster cluster) {
        if (!cleaned.compareAndSet(false, true)) {
            return;
        }
        try {
            new Predecessors(process).rollBack(cluster, Deadline.after(cluster.config().requestTimeoutMs()));
        } catch (ClientException e) {
            cleaned.set(false);
            LOG.log(System.Logger.Level.DEBUG, "The transactions that a previous run of " + name() + " left open could not be aborted yet", e);
        }
    }

    /**
     * Finds out what became of branches of which nobody knew. What was prepared ends as the transaction manager has decided. What was to be committed
     * in one phase, and was not, is rolled back: whoever was told that nobody knows may have done it over. It is done by whoever comes by, as no thread
     * is ours: with a branch of his own, to recover, or just for this; the transaction manager may do the same meanwhile.
     */
    public void settle(Cluster cluster) {
        settle(cluster, Deadline.after(SETTLE_MS));
    }

    private void settle(Cluster cluster, Deadline deadline) {
        if (!settling.tryLock()) {
            return; // somebody else is asking
        }
        try {
            List<Unheard> all = new ArrayList<>(unsettled.values());
            Collections.shuffle(all); // one whose coordinator hangs, and takes all the time, is not always the first
            all.forEach(each -> settle(cluster, each, deadline));
            splits.repeat(cluster, deadline);
        } finally {
            settling.unlock();
        }
    }

    private void settle(Cluster cluster, Unheard unheard, Deadline deadline) {
        Branch branch = unheard.branch;
        boolean toCommit = unheard.decision == BranchAction.COMMIT;
        int code;
        try {
            code = requests(cluster).askOnce(toCommit ? BranchAction.COMMIT : BranchAction.ROLLBACK, branch.name(), deadline);
        } catch (ClientException e) {
            LOG.log(System.Logger.Level.DEBUG, "The outcome of branch " + branch.xid() + " of " + name() + " is not known yet", e);
            return;
        }
        if (!unsettled.remove(branch.xid(), unheard)) {
            return; // the transaction manager has asked again, and knows
        }
        boolean committed = code == XAException.XA_HEURCOM || toCommit && code == XAResource.XA_OK;
        if (!toCommit && code == XAResource.XA_OK || committed && unheard.decision == BranchAction.COMMIT_ONE_PHASE) {
            branch.release(); // else it is committed, and still known; or ended by an operator: until that is forgotten the id is not free
        }
        LOG.log(System.Logger.Level.INFO, "Branch {0} of {1}, whose outcome was unknown, {2}", branch.xid(), name(),
                committed ? "was committed" : code == XAException.XAER_NOTA ? "is not known to the broker any more"
                        : "was not committed, and is rolled back");
    }

    /**
     * Reports a split transaction to the broker, for its log, metrics and console. Never throws, and blocks for about a second at most.
     * A report that does not arrive is repeated by {@link #settle}, {@link #recover} and new branches.
     */
    public void report(Cluster cluster, SplitTransaction split) {
        splits.report(cluster, split, Deadline.fixed(SETTLE_MS));
    }

    boolean hasPendingReports() {
        return splits.hasPending();
    }

    // ---- for branches

    /** @throws ClientException another server has this one's name, or nobody can say */
    TransactionalId takeId(Cluster cluster, Deadline deadline) throws ClientException {
        if (!cleaned.get()) {
            requests(cluster).takeName(deadline.within(BranchRequests.NAME_MS));
        }
        clean(cluster);
        settle(cluster, deadline.within(SETTLE_MS));
        return ids.take(() -> cluster.statePartitions(deadline));
    }

    void giveBack(TransactionalId id) {
        ids.giveBack(id);
    }

    // ----

    private BranchRequests requests(Cluster cluster) {
        return new BranchRequests(cluster, process, accessFailures);
    }

    /** Null: nothing was sent in it, and there is nothing to vote on. @throws XAException it was doomed, and is rolled back now */
    private BranchRequests.Result vote(Cluster cluster, Entry entry, BranchAction action) throws XAException {
        Branch branch = entry.branch;
        BranchRequests requests = requests(cluster);
        BranchRequests.Result chained = branch.finish(new ChainedVote(cluster, requests, branch, action));
        ClientException doom = branch.doomed();
        if (chained == null && doom != null) {
            rollback(cluster, branch.xid());
            throw failure(XAException.XA_RBROLLBACK, "Rolled back: " + doom.getMessage(), doom);
        }
        if (branch.name() == null) {
            branches.remove(branch.xid());
            return null;
        }
        if (action == BranchAction.PREPARE) {
            entry.prepareAsked = true;
        }
        return chained != null ? chained : requests.ask(action, branch.name(), branch.contents());
    }

    private void end(Entry entry) {
        branches.remove(entry.branch.xid());
        entry.branch.release();
    }

    /** Its transactional id is not used again: who knows what the broker has made of it. */
    private XAException rolledBack(Entry entry) {
        branches.remove(entry.branch.xid());
        entry.branch.tellWatchers(false);
        return failure(XAException.XA_RBROLLBACK, "The broker has rolled back branch " + entry.branch.xid(), entry.branch.doomed());
    }

    /** @throws XAException XAER_NOTA: the broker does not list it; XAER_RMFAIL: nobody can tell now */
    private BranchName inDoubt(Cluster cluster, Xid xid) throws XAException {
        BranchXid wanted = BranchXid.of(xid);
        return listed(cluster, false, wanted).stream().filter(each -> each.xid().equals(wanted)).findFirst()
                .orElseThrow(() -> failure(XAException.XAER_NOTA, "The broker lists no branch " + wanted + " of " + name(), null));
    }

    private List<BranchName> listed(Cluster cluster, boolean patient, BranchXid... decided) throws XAException {
        try {
            return requests(cluster).recover(patient, decided);
        } catch (ClientException e) {
            throw failure(XAException.XAER_RMFAIL, "The branches of " + name() + " can't be listed: " + e.getMessage(), e);
        }
    }

    private static void check(int code, Xid xid) throws XAException {
        if (code != XAResource.XA_OK) {
            throw failure(code, "Branch " + BranchXid.of(xid), null);
        }
    }

    private static XAException failure(int code, String message, Throwable cause) {
        XAException failure = new XAException(message);
        failure.errorCode = code;
        failure.initCause(cause);
        return failure;
    }
}
