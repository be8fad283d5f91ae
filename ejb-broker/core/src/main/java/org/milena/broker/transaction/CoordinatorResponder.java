package org.milena.broker.transaction;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.transaction.CoordinatorMessages.Action;
import org.milena.protocol.message.CoordinateTransactionsRequestData;
import org.milena.protocol.message.CoordinateTransactionsResponseData;

/**
 * Handles the CoordinateTransactions requests of other brokers, which list transactions and XA branches, abort or fence a transaction, or complete
 * an XA branch heuristically; see {@link CoordinatorMessages}. The sender has looked up the coordinator, so a request is executed by this broker's
 * coordinator and never forwarded.
 */
final class CoordinatorResponder {

    private static final System.Logger LOG = System.getLogger(CoordinatorResponder.class.getName());

    private final TransactionCoordinator coordinator;
    private final TransactionQueries queries;

    CoordinatorResponder(TransactionCoordinator coordinator, TransactionQueries queries) {
        this.coordinator = coordinator;
        this.queries = queries;
    }

    /** Runs the query or action that the request names. If that fails, the future completes with an error response. */
    CompletableFuture<CoordinateTransactionsResponseData> handle(CoordinateTransactionsRequestData request) {
        Action action = Action.values()[request.action()];
        return (switch (action) {
            case LIST_WAITING_BRANCHES, LIST_UNFINISHED_BRANCHES, FIND_OWNERS ->
                    queries.here(action, Set.copyOf(request.producerIds()), request.partitions())
                    .thenApply(CoordinatorMessages::response);
            case LIST_BRANCHES_BEFORE_DELETION ->
                    queries.hereAfterReadingMarks(request.partitions()).thenApply(CoordinatorMessages::response);
            default -> execute(action, CoordinatorMessages.transaction(request)).thenApply(CoordinatorMessages::response);
        }).exceptionally(e -> {
            Throwable cause = Errors.maybeUnwrapException(e);
            LOG.log(cause instanceof ApiException ? Level.DEBUG : Level.ERROR, "A transaction request of another broker failed", cause);
            return CoordinatorMessages.response(TransactionCoordinator.error(cause));
        });
    }

    private CompletableFuture<XaAnswer> execute(Action action, TransactionRecord transaction) {
        TransactionMetadata value = transaction.value();
        return switch (action) {
            case ABORT -> coordinator.abortHere(transaction.transactionalId(), value.producerId(), value.producerEpoch())
                    .thenApply(done -> XaAnswer.OK);
            // The request carries no reason, because a producer is fenced only when its transaction has lost records in a power failure.
            case FENCE -> coordinator.fenceHere(transaction.transactionalId(), value, HangingTransactions.TORN_BY_POWER_CUT)
                    .thenApply(done -> XaAnswer.OK);
            case COMMIT_HEURISTICALLY -> coordinator.branches().completeHere(branch(transaction), true);
            case ROLL_BACK_HEURISTICALLY -> coordinator.branches().completeHere(branch(transaction), false);
            case FORGET_HEURISTICALLY -> coordinator.branches().forgetHere(branch(transaction));
            default -> throw new IllegalArgumentException(action + " does not apply to a transaction");
        };
    }

    private static BranchRequest branch(TransactionRecord transaction) {
        return RecoveredBranch.of(transaction).request();
    }
}
