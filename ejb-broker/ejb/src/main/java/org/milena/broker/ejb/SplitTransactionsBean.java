package org.milena.broker.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import org.milena.broker.Broker;
import org.milena.broker.api.access.SplitTransactions;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;

/** Exposes the reported split transactions to components in the same application server. */
@Startup
@Singleton(name = "SplitTransactions")
@DependsOn("Users")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SplitTransactionsBean implements SplitTransactions {

    /** The objects that the beans share during startup, including the {@link Broker}. */
    @Inject
    Parts parts;

    private SplitTransactions splits;

    @PostConstruct
    void start() {
        splits = parts.get(Broker.class).access().splits();
    }

    @Override
    public Page<Split> list(Caller caller, ListQuery query) {
        return splits.list(caller, query);
    }
}
