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
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaType;

/** Client quotas, for the console and other applications of the server. */
@Startup
@Singleton(name = "QuotaOperations")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class QuotaOperationsBean implements QuotaOperations {

    @Inject
    Parts parts;

    private QuotaOperations operations;

    @PostConstruct
    void start() {
        operations = parts.get(Broker.class).operations().quotas();
    }

    @Override
    public CompletionStage<List<Quota>> list(Caller caller) {
        return operations.list(caller);
    }

    @Override
    public CompletionStage<Void> alter(Caller caller, Entity entity, Map<QuotaType, Double> set, Set<QuotaType> remove) {
        return operations.alter(caller, entity, set, remove);
    }

    @Override
    public CompletionStage<List<ThrottledClient>> throttled(Caller caller) {
        return operations.throttled(caller);
    }
}
