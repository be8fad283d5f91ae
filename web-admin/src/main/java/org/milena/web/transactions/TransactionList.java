package org.milena.web.transactions;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.ClusterMonitoring.ClusterTransactions;
import org.milena.broker.api.cluster.ClusterMonitoring.CoordinatedTransaction;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.ListParameters;

/** The unfinished transactions of all coordinators, oldest first. */
@Named
@RequestScoped
public class TransactionList {

    /** The overview reports a transaction that is older. */
    private static final Duration ROUTINE_AGE = Duration.ofMinutes(1);

    @EJB
    private ClusterMonitoring cluster;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    private ClusterTransactions found;
    private int ownCount;

    public void load() {
        Instant now = Instant.now();
        ListQuery part = new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize());
        boolean isHiding = parameters.isHidingInternal();
        found = Await.result(cluster.transactions(me.caller(), part, each -> !isHiding || !isRoutine(each, now)));
        ownCount = Await.result(cluster.transactions(me.caller(), new ListQuery("", 0, 0), each -> isRoutine(each, now))).page().total();
    }

    /** Whether the transaction is one of those that Connect and SQL keep open all the time. An old one may block consumers, and is always listed. */
    static boolean isRoutine(UnfinishedTransaction transaction, Instant now) {
        boolean isYoung = transaction.since() != null && transaction.since().isAfter(now.minus(ROUTINE_AGE));
        return isYoung && transaction.branch() == null && NameOwner.ofTransaction(transaction.transactionalId()).isInternal();
    }

    /** The number of Milena's own transactions that the list can show or hide. */
    public int getOwnCount() {
        return ownCount;
    }

    public Page<CoordinatedTransaction> getPage() {
        return found == null ? null : found.page();
    }

    public List<MissingBroker> getMissing() {
        return found == null ? List.of() : found.missing();
    }

    /** Returns the URL of a transaction's page. */
    public String address(UnfinishedTransaction transaction) {
        return transaction.branch() == null ? CurrentUrl.of("transaction", "id", transaction.transactionalId())
                : CurrentUrl.of("transaction", "id", transaction.transactionalId(), "xid", transaction.branch().xid());
    }
}
