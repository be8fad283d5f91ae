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
import java.util.concurrent.CompletionStage;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.QueueOverviews;

/** The list of queues, for the console. */
@Startup
@Singleton(name = "QueueOverviews")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class QueueOverviewsBean implements QueueOverviews {

    @Inject
    Parts parts;

    private QueueOverviews operations;

    @PostConstruct
    void start() {
        operations = parts.get(Broker.class).operations().queues();
    }

    @Override
    public CompletionStage<Page<Queue>> list(Caller caller, ListQuery query, Kind kind, Order order, boolean descending) {
        return operations.list(caller, query, kind, order, descending);
    }

    @Override
    public CompletionStage<Queue> describe(Caller caller, String id) {
        return operations.describe(caller, id);
    }
}
