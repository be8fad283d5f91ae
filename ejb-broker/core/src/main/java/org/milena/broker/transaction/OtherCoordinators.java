package org.milena.broker.transaction;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.transaction.CoordinatorMessages.Action;

/** The transaction coordinators of other brokers: the leaders of the other partitions of {@code __transaction_state}. No method blocks. */
public abstract sealed class OtherCoordinators permits RemoteCoordinators, OtherCoordinators.None {

    /** A standalone broker coordinates every transaction itself. */
    public static final OtherCoordinators NONE = new None();

    /** Admits transactional writes to this broker's partitions, wherever their coordinator is. */
    public abstract TransactionAdmission admission(TransactionCoordinator local);

    /** Whether another broker can be elected for a partition that this one coordinates. */
    abstract boolean canTakeOver();

    /** Completes when this broker's metadata shows {@code __transaction_state}, if another broker has created it. */
    abstract CompletableFuture<?> ensureStateTopic();

    /**
     * The coordinator of a state partition if that is another broker. Returns -1 if it is this broker or there is none; a local call then gives the
     * right error.
     */
    abstract int remoteCoordinator(int partition);

    /** Queries state partitions that another broker coordinates; fails unless that broker can respond for all of them. */
    abstract CompletableFuture<List<TransactionRecord>> list(int broker, Action action, Collection<Integer> partitions, Set<Long> producerIds);

    /** Requests an action from the coordinator of a transaction. */
    abstract CompletableFuture<XaAnswer> execute(int broker, Action action, TransactionRecord transaction);

    /** See {@link #NONE}. */
    static final class None extends OtherCoordinators {

        @Override
        public TransactionAdmission admission(TransactionCoordinator local) {
            return local;
        }

        @Override
        boolean canTakeOver() {
            return false;
        }

        @Override
        CompletableFuture<?> ensureStateTopic() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        int remoteCoordinator(int partition) {
            return -1;
        }

        @Override
        CompletableFuture<List<TransactionRecord>> list(int broker, Action action, Collection<Integer> partitions, Set<Long> producerIds) {
            return CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
        }

        @Override
        CompletableFuture<XaAnswer> execute(int broker, Action action, TransactionRecord transaction) {
            return CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
        }
    }
}
