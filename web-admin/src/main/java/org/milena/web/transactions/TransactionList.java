package org.milena.web.transactions;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.ListParameters;

/** The list of unfinished transactions, oldest first. */
@Named
@RequestScoped
public class TransactionList {

    @EJB
    private TransactionOperations transactions;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    private Page<UnfinishedTransaction> page;

    public void load() {
        page = Await.result(transactions.unfinished(me.caller(),
                new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize())));
    }

    public Page<UnfinishedTransaction> getPage() {
        return page;
    }

    /** Returns the URL of a transaction's page. */
    public String address(UnfinishedTransaction transaction) {
        return transaction.branch() == null ? CurrentUrl.of("transaction", "id", transaction.transactionalId())
                : CurrentUrl.of("transaction", "id", transaction.transactionalId(), "xid", transaction.branch().xid());
    }
}
