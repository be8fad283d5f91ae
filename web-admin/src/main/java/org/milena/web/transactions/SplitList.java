package org.milena.web.transactions;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.access.SplitTransactions;
import org.milena.broker.api.access.SplitTransactions.Split;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.ListParameters;

/** The latest split transactions, below the unfinished ones. They are in the metadata database, whose outage must not hide the rest of the page. */
@Named
@RequestScoped
public class SplitList {

    private static final int MAX_ROWS = 50;

    @EJB
    private SplitTransactions splits;
    @Inject
    private CurrentUser me;
    @Inject
    private ListParameters parameters;

    private Page<Split> page = new Page<>(List.of(), 0);
    private boolean unavailable;

    public void load() {
        Check database = BrokerStatus.current().readiness().get(CheckNames.METADATA);
        unavailable = database != null && database.data().containsKey(Check.WARNING);
        if (unavailable) {
            return; // a query would wait for its timeout
        }
        try {
            page = splits.list(me.caller(), new ListQuery(parameters.getSearch(), 0, MAX_ROWS));
        } catch (OperationException e) {
            if (!e.retriable()) {
                throw e;
            }
            unavailable = true;
        }
    }

    public Page<Split> getPage() {
        return page;
    }

    public boolean isUnavailable() {
        return unavailable;
    }
}
