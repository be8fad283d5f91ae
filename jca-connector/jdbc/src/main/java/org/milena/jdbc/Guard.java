package org.milena.jdbc;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;

/**
 * The prepared branches of all guarded data sources of this class loader. Milena's connector finds this object through {@link GuardBean}, and has
 * it commit them before its own branch, so that whoever gets a record finds its row (decision 98).
 *
 * <p>A branch is kept from its prepare until the transaction manager has had its outcome. Of those whose manager does not come back, the latest
 * {@link #MAX_UNCLAIMED} are kept. Thread-safe, and a commit that succeeds takes no shared lock.
 */
final class Guard implements BiFunction<Xid, Boolean, CompletableFuture<Void>>, Supplier<List<Map<String, String>>> {

    static final int MAX_UNCLAIMED = 1_000;
    static final Guard INSTANCE = GuardBean.publish(new Guard());

    private record GlobalId(int format, ByteBuffer bytes) {

        GlobalId(Xid xid) {
            this(xid.getFormatId(), ByteBuffer.wrap(xid.getGlobalTransactionId()));
        }
    }

    private final KnownDatabases databases = new KnownDatabases(System::nanoTime);
    /** The lists are immutable. */
    private final Map<GlobalId, List<PreparedBranch>> transactions = new ConcurrentHashMap<>();
    private final Map<GlobalId, BranchSearch> searches = new ConcurrentHashMap<>();
    private final LossReports losses = new LossReports();
    /** By URL. */
    private final Map<String, CommitHistory> histories = new ConcurrentHashMap<>();
    /** Oldest first. Guarded by itself. */
    private final Set<PreparedBranch> unclaimed = new LinkedHashSet<>();

    private Guard() {
    }

    KnownDatabases databases() {
        return databases;
    }

    LossReports losses() {
        return losses;
    }

    CommitHistory historyOf(Database database) {
        String url = String.valueOf(database.login().url());
        CommitHistory known = histories.get(url);
        return known != null ? known : histories.computeIfAbsent(url, absent -> new CommitHistory(url, losses));
    }

    /**
     * Commits the guarded branches of a transaction whose manager has decided to commit it.
     *
     * @param xid       of any branch of the transaction
     * @param recovered whether another process may have prepared the branches
     * @return completes when none of them is pending, and never exceptionally
     */
    @Override
    public CompletableFuture<Void> apply(Xid xid, Boolean recovered) {
        try {
            return recovered ? search(xid, System.currentTimeMillis()) : commitKnown(xid);
        } catch (LinkageError e) {
            System.getLogger(Guard.class.getName()).log(Level.DEBUG, "This guard has been undeployed, so it commits nothing", e);
            return CompletableFuture.completedFuture(null);
        }
    }

    CompletableFuture<Void> commitKnown(Xid xid) {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (PreparedBranch branch : branchesOf(xid)) {
            all = CompletableFuture.allOf(all, branch.commit().exceptionally(error -> null));
        }
        return all;
    }

    /** Continues the commits that an earlier process has left pending in this database. Their transaction manager has decided them. */
    void resumeCommitsIn(Database database) {
        if (database.mayWrite()) {
            PendingNotes notes = database.history().pending();
            notes.resume((xid, sinceMs) -> search(xid, sinceMs).thenRun(() -> notes.remove(xid)));
        }
    }

    private CompletableFuture<Void> search(Xid xid, long sinceMs) {
        GlobalId transaction = new GlobalId(xid);
        BranchSearch search = new BranchSearch(this, xid, sinceMs);
        BranchSearch running = searches.putIfAbsent(transaction, search);
        if (running != null) {
            return running.done();
        }
        search.done().thenRun(() -> searches.remove(transaction));
        search.start();
        return search.done();
    }

    /** Returns the commits that have failed, are slow or may be lost, with their {@code xid}, {@code database}, {@code since} and {@code cause}. */
    @Override
    public List<Map<String, String>> get() {
        List<Map<String, String>> pending = new ArrayList<>(losses.list());
        branches().forEach(branch -> branch.describeIfPending().ifPresent(pending::add));
        searches.values().forEach(search -> pending.addAll(search.describe()));
        return pending;
    }

    /** Returns the branch that is kept for this one's Xid, which is this one unless there already was another. */
    PreparedBranch keep(PreparedBranch branch) {
        List<PreparedBranch> kept = transactions.merge(new GlobalId(branch.xid()), List.of(branch),
                (known, added) -> find(known, branch.xid()) != null ? known : Stream.concat(known.stream(), added.stream()).toList());
        return find(kept, branch.xid());
    }

    /** Returns null if the branch is not kept. */
    PreparedBranch find(Xid xid) {
        return find(branchesOf(xid), xid);
    }

    private static PreparedBranch find(List<PreparedBranch> branches, Xid xid) {
        for (PreparedBranch branch : branches) {
            if (Xa.same(branch.xid(), xid)) {
                return branch;
            }
        }
        return null;
    }

    void forget(PreparedBranch branch) {
        transactions.computeIfPresent(new GlobalId(branch.xid()), (transaction, known) -> {
            List<PreparedBranch> others = new ArrayList<>(known);
            others.remove(branch);
            return others.isEmpty() ? null : List.copyOf(others);
        });
    }

    /** Notes that the transaction manager may never ask for this branch. One that is pending in its turn is noted again when it is complete. */
    void limitMemoryOf(PreparedBranch branch) {
        if (find(branch.xid()) != branch) {
            return;
        }
        synchronized (unclaimed) {
            unclaimed.add(branch);
            if (unclaimed.size() > MAX_UNCLAIMED) {
                Iterator<PreparedBranch> oldestFirst = unclaimed.iterator();
                PreparedBranch oldest = oldestFirst.next();
                oldestFirst.remove();
                if (!oldest.isPending()) {
                    forget(oldest);
                }
            }
        }
    }

    /** Returns the branches that recovery must not take for committed, although the database may no longer list them. */
    List<Xid> unfinishedIn(Database database) {
        return branches().filter(branch -> branch.database().name().equals(database.name()))
                .filter(branch -> branch.isPending() || branch.hasHeuristicOutcome()).map(PreparedBranch::xid).toList();
    }

    /** Whether a branch of the transaction is kept for this database. */
    boolean hasBranchIn(Database database, Xid xid) {
        return branchesOf(xid).stream().anyMatch(branch -> branch.database().name().equals(database.name()));
    }

    private List<PreparedBranch> branchesOf(Xid xid) {
        return transactions.getOrDefault(new GlobalId(xid), List.of());
    }

    private Stream<PreparedBranch> branches() {
        return transactions.values().stream().flatMap(List::stream);
    }
}
