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
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.milena.broker.Broker;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.ConfigWarning;
import org.milena.broker.api.cluster.PendingCommits;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.security.RecentDenials;

/** Exposes the activity of all brokers to components in the same application server. */
@Startup
@Singleton(name = "ClusterMonitoring")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ClusterMonitoringBean implements ClusterMonitoring {

    /** The objects that the beans share during startup, including the {@link Broker}. */
    @Inject
    Parts parts;

    private ClusterMonitoring monitoring;

    @PostConstruct
    void start() {
        monitoring = parts.get(Broker.class).operations().cluster();
    }

    @Override
    public CompletionStage<ByBroker<BrokerSummary>> summaries(Caller caller) {
        return monitoring.summaries(caller);
    }

    @Override
    public CompletionStage<ByBroker<BrokerClients>> clients(Caller caller) {
        return monitoring.clients(caller);
    }

    @Override
    public CompletionStage<ClusterTransactions> transactions(Caller caller, ListQuery query) {
        return monitoring.transactions(caller, query);
    }

    @Override
    public CompletionStage<ClusterTransactions> transactions(Caller caller, ListQuery query, Predicate<UnfinishedTransaction> filter) {
        return monitoring.transactions(caller, query, filter);
    }

    @Override
    public CompletionStage<ByBroker<List<BrokerProblem>>> problems(Caller caller) {
        return monitoring.problems(caller);
    }

    @Override
    public CompletionStage<PendingCommits> pendingCommits(Caller caller) {
        return monitoring.pendingCommits(caller);
    }

    @Override
    public CompletionStage<RecentDenials> denials(Caller caller) {
        return monitoring.denials(caller);
    }

    @Override
    public CompletionStage<ByBroker<List<ConfigWarning>>> configWarnings(Caller caller) {
        return monitoring.configWarnings(caller);
    }

    @Override
    public CompletionStage<Long> remoteChanges() {
        return monitoring.remoteChanges();
    }
}
