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
import org.milena.broker.Broker;
import org.milena.broker.api.TransactionCoordination.BranchAnswer;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.operation.UnfinishedTransaction;

/** Exposes the operations on transactions and XA branches to components in the same application server. */
@Startup
@Singleton(name = "TransactionOperations")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class TransactionOperationsBean implements TransactionOperations {

    /** The objects that the beans share during startup, including the {@link Broker}. */
    @Inject
    Parts parts;

    private TransactionOperations operations;

    @PostConstruct
    void start() {
        operations = parts.get(Broker.class).operations().transactions();
    }

    @Override
    public CompletionStage<Page<Transaction>> list(Caller caller, ListQuery query) {
        return operations.list(caller, query);
    }

    @Override
    public CompletionStage<Page<UnfinishedTransaction>> unfinished(Caller caller, ListQuery query) {
        return operations.unfinished(caller, query);
    }

    @Override
    public CompletionStage<TransactionDescription> describe(Caller caller, String transactionalId) {
        return operations.describe(caller, transactionalId);
    }

    @Override
    public CompletionStage<Void> abort(Caller caller, String transactionalId) {
        return operations.abort(caller, transactionalId);
    }

    @Override
    public CompletionStage<List<WaitingBranch>> waitingBranches(Caller caller) {
        return operations.waitingBranches(caller);
    }

    @Override
    public CompletionStage<BranchAnswer> completeBranch(Caller caller, WaitingBranch branch, boolean commit) {
        return operations.completeBranch(caller, branch, commit);
    }

    @Override
    public CompletionStage<BranchAnswer> forgetBranch(Caller caller, WaitingBranch branch) {
        return operations.forgetBranch(caller, branch);
    }
}
