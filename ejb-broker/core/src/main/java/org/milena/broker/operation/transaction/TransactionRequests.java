package org.milena.broker.operation.transaction;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.TransactionCoordination.BranchAnswer;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.handler.transaction.OperatorMessages;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.ListPaging;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.message.OperateXaBranchesResponseData;
import org.milena.protocol.message.OperatorAction;

/**
 * Implements {@link TransactionOperations} with ListTransactions, DescribeTransactions and InitProducerId.
 *
 * <p>An XA branch is a Kafka transaction that takes part in a two-phase commit. Branches are listed and completed with Milena's own OperateXaBranches
 * request, which the {@code milena-transactions} command also sends.
 */
public final class TransactionRequests implements TransactionOperations {

    private static final String ONGOING = "Ongoing";
    private static final List<String> ABORTED = List.of("PrepareAbort", "CompleteAbort");
    /** The transaction timeout in the InitProducerId of an abort. Any valid value will do, because the new producer epoch never writes. */
    private static final int SHORTEST_TIMEOUT_MS = 1;

    private final RequestRouter router;
    private final CoordinatorClient coordinators;
    private final UnfinishedTransactions unfinished;
    private final Runnable onAction;

    /** @param onAction is called after an attempt to end or forget a transaction, before the caller learns the outcome */
    public TransactionRequests(RequestRouter router, CoordinatorClient coordinators, Runnable onAction) {
        this.onAction = onAction;
        this.router = router;
        this.coordinators = coordinators;
        this.unfinished = new UnfinishedTransactions(router, coordinators);
    }

    @Override
    public CompletionStage<Page<Transaction>> list(Caller caller, ListQuery query) {
        return Failures.wrap("Transactions can't be listed", () -> coordinators.callAllBrokers(broker -> listTransactions(broker, caller))
                .thenApply(lists -> ListPaging.page(lists.stream().flatMap(List::stream), Transaction::transactionalId, query)));
    }

    private static CompletableFuture<List<Transaction>> listTransactions(RequestTarget broker, Caller caller) {
        return broker.send(caller, new ListTransactionsRequestData(), ListTransactionsResponseData.class).thenApply(response -> {
            Failures.check(response.errorCode(), null);
            return response.transactionStates().stream().map(transaction ->
                    new Transaction(transaction.transactionalId(), transaction.producerId(), transaction.transactionState())).toList();
        });
    }

    @Override
    public CompletionStage<Page<UnfinishedTransaction>> unfinished(Caller caller, ListQuery query) {
        return Failures.wrap("Transactions can't be listed", () -> unfinished.page(caller, query, () -> listBranches(router, caller)));
    }

    @Override
    public CompletionStage<TransactionDescription> describe(Caller caller, String transactionalId) {
        return Failures.wrap("Transactional id " + transactionalId + " can't be described", () ->
                coordinators.call(coordinator -> fetchState(coordinator, caller, transactionalId))
                        .thenApply(TransactionRequests::toDescription));
    }

    private static CompletableFuture<TransactionState> fetchState(RequestTarget coordinator, Caller caller, String transactionalId) {
        DescribeTransactionsRequestData request = new DescribeTransactionsRequestData().setTransactionalIds(List.of(transactionalId));
        return coordinator.send(caller, request, DescribeTransactionsResponseData.class).thenApply(response -> {
            TransactionState state = response.transactionStates().get(0);
            Failures.check(state.errorCode(), null);
            return state;
        });
    }

    private static TransactionDescription toDescription(TransactionState state) {
        return new TransactionDescription(state.transactionalId(), state.producerId(), state.producerEpoch(), state.transactionState(),
                state.transactionTimeoutMs(), state.transactionStartTimeMs() < 0 ? null : Instant.ofEpochMilli(state.transactionStartTimeMs()),
                state.topics().stream().flatMap(topic -> topic.partitions().stream().map(partition -> new TopicPartition(topic.topic(), partition)))
                        .sorted(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition))
                        .map(TopicPartition::toString).toList());
    }

    /**
     * Sends InitProducerId, as a new producer with the same transactional id does. The coordinator responds with CONCURRENT_TRANSACTIONS while it
     * writes the abort markers, so the outcome is checked by describing the transaction again.
     */
    @Override
    public CompletionStage<Void> abort(Caller caller, String transactionalId) {
        return Failures.wrap("The transaction of " + transactionalId + " can't be aborted", () ->
                coordinators.call(coordinator -> fenceProducer(coordinator, caller, transactionalId)).thenCompose(before ->
                        coordinators.call(coordinator -> fetchState(coordinator, caller, transactionalId))
                                .thenAccept(after -> ensureAborted(before, after))).whenComplete((done, error) -> onAction.run()));
    }

    /** Returns the state of the transaction before InitProducerId was sent. */
    private static CompletableFuture<TransactionState> fenceProducer(RequestTarget coordinator, Caller caller, String transactionalId) {
        return fetchState(coordinator, caller, transactionalId).thenCompose(before -> {
            ensureOpen(before);
            InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId(transactionalId)
                    .setTransactionTimeoutMs(SHORTEST_TIMEOUT_MS).setProducerId(-1).setProducerEpoch((short) -1);
            return coordinator.send(caller, request, InitProducerIdResponseData.class).thenApply(response -> {
                if (response.errorCode() != Errors.CONCURRENT_TRANSACTIONS.code()) {
                    Failures.check(response.errorCode(), null);
                }
                return before;
            });
        });
    }

    /** The producer may have ended the transaction, and begun another, before InitProducerId arrived. The start time tells the two apart. */
    private static void ensureAborted(TransactionState before, TransactionState after) {
        boolean isSameTransaction = after.transactionStartTimeMs() == before.transactionStartTimeMs();
        if (isSameTransaction && after.transactionState().equals(ONGOING)) {
            throw Errors.CONCURRENT_TRANSACTIONS.exception("It is prepared as an XA branch, or its state is changing");
        }
        if (!isSameTransaction || !ABORTED.contains(after.transactionState())) {
            throw Errors.INVALID_TXN_STATE.exception("It ended in the meantime and may have been committed. Its producer may have been fenced");
        }
    }

    private static void ensureOpen(TransactionState state) {
        if (!state.transactionState().equals(ONGOING)) {
            throw Errors.INVALID_TXN_STATE.exception("No transaction is open; the state is " + state.transactionState());
        }
    }

    // ---- XA branches

    private static CompletableFuture<List<OperatorMessages.Answer>> sendXaRequest(RequestTarget target, Caller caller, OperatorAction action,
            BranchRequest... branches) {
        return target.send(caller, OperatorMessages.request(action, branches),
                        OperateXaBranchesResponseData.class)
                .thenApply(response -> {
                    ensureAvailable(OperatorMessages.answer(response));
                    return OperatorMessages.answers(response);
                });
    }

    private static void ensureAvailable(XaAnswer result) {
        if (result == XaAnswer.UNAVAILABLE) {
            throw Errors.COORDINATOR_NOT_AVAILABLE.exception("The transaction coordinator is not available. Try again");
        }
    }

    @Override
    public CompletionStage<List<WaitingBranch>> waitingBranches(Caller caller) {
        return Failures.wrap("XA branches can't be listed", () -> listBranches(router, caller));
    }

    /** Any broker returns the branches of all coordinators in the cluster. */
    static CompletableFuture<List<WaitingBranch>> listBranches(RequestRouter router, Caller caller) {
        return sendXaRequest(router, caller, OperatorAction.LIST).thenApply(results ->
                results.stream().map(TransactionRequests::toWaitingBranch).sorted(Comparator.comparing(WaitingBranch::preparedAt)).toList());
    }

    private static WaitingBranch toWaitingBranch(OperatorMessages.Answer result) {
        BranchRequest branch = result.branch();
        return new WaitingBranch(branch.xid().toString(), branch.resourceManager(), branch.transactionalId(), branch.producerId(),
                branch.producerEpoch(), Instant.ofEpochMilli(result.preparedTimeMs()), WaitingBranch.State.values()[result.state()],
                result.partitions().stream().map(TopicPartition::toString).toList());
    }

    @Override
    public CompletionStage<BranchAnswer> completeBranch(Caller caller, WaitingBranch branch, boolean commit) {
        return Failures.wrap("XA branch " + branch.xid() + " can't be " + (commit ? "committed" : "rolled back"),
                () -> applyBranchAction(caller, commit ? OperatorAction.COMMIT : OperatorAction.ROLLBACK, branch));
    }

    @Override
    public CompletionStage<BranchAnswer> forgetBranch(Caller caller, WaitingBranch branch) {
        return Failures.wrap("XA branch " + branch.xid() + " can't be forgotten", () -> applyBranchAction(caller, OperatorAction.FORGET, branch));
    }

    private CompletableFuture<BranchAnswer> applyBranchAction(Caller caller, OperatorAction action, WaitingBranch branch) {
        BranchRequest request = new BranchRequest(branch.transactionalId(), branch.producerId(), branch.producerEpoch(), xid(branch),
                branch.resourceManager());
        return coordinators.call(coordinator -> sendXaRequest(coordinator, caller, action, request)).thenApply(results -> {
                    XaAnswer result = results.get(0).answer();
                    ensureAvailable(result);
                    return switch (result) {
                        case OK -> BranchAnswer.DONE;
                        case HEURISTICALLY_COMMITTED -> BranchAnswer.COMMITTED_BEFORE;
                        case HEURISTICALLY_ROLLED_BACK -> BranchAnswer.ROLLED_BACK_BEFORE;
                        case INCOMPLETE -> throw Errors.INVALID_TXN_STATE.exception("Records of the branch are missing, as after a power failure"
                                + " during its prepare. Roll back this branch, and those of the same transaction in other resources");
                        default -> BranchAnswer.NOT_WAITING;
                    };
                }).whenComplete((answer, error) -> onAction.run());
    }

    private static BranchId xid(WaitingBranch branch) {
        try {
            return BranchId.parse(branch.xid());
        } catch (IllegalArgumentException e) {
            throw Errors.INVALID_REQUEST.exception(e.getMessage());
        }
    }
}
