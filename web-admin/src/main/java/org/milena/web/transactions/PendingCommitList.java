package org.milena.web.transactions;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.PendingCommits;
import org.milena.broker.api.cluster.PendingCommits.Commit;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.Format;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Texts;

/** The pending commits of the application servers' databases, as a list and next to the branches that wait for them. */
@Named
@RequestScoped
public class PendingCommitList {

    private static final int MAX_ROWS = 50;

    @EJB
    private ClusterMonitoring cluster;
    @Inject
    private CurrentUser me;
    @Inject
    private ListParameters parameters;

    private PendingCommits pending;
    private List<Commit> matching;

    /** Returns the oldest commits that match the search. */
    public List<Commit> getRows() {
        return matching().subList(0, Math.min(MAX_ROWS, getTotal()));
    }

    public int getTotal() {
        return matching().size();
    }

    /** Returns the number of commits that are only counted, and so cannot be searched. */
    public int getOmitted() {
        return pending().omitted();
    }

    /** Returns the commits of the same global transaction, or none if the argument is null or no XA branch. */
    public List<Commit> of(UnfinishedTransaction transaction) {
        return transaction == null || transaction.branch() == null ? List.of() : pending().ofTransaction(transaction.branch().xid());
    }

    /** Returns the note next to a branch that waits for the commit. */
    public String note(Commit commit) {
        return Texts.of("Transactions", "pending.branch", commit.database(), Format.age(commit.since()));
    }

    private List<Commit> matching() {
        if (matching == null) {
            matching = pending().matching(parameters.getSearch());
        }
        return matching;
    }

    private PendingCommits pending() {
        if (pending == null) {
            pending = Await.result(cluster.pendingCommits(me.caller()));
        }
        return pending;
    }
}
