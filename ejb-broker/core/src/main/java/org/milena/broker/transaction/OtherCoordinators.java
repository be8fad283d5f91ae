package org.milena.broker.transaction;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.transaction.CoordinatorMessages.Action;

/** The transaction coordinators of other brokers: the leaders of the other partitions of {@code __transaction_state}. No method blocks. */
public abstract sealed class OtherCoordinators permits RemoteCoordinators, OtherCoordinators.None {

    /** The instance for a standalone broker, which coordinates every transaction itself. {@link #query} and {@link #execute} always fail. */
    public static final OtherCoordinators NONE = new None();

    /** Returns the check that a transactional write must pass. It consults the transaction's coordinator, on this broker or on another one. */
    public abstract TransactionAdmission admission(TransactionCoordinator local);

    /** Whether another broker can become the coordinator of this broker's partitions of {@code __transaction_state}. */
    abstract boolean canTakeOver();

    /** In a cluster, creates {@code __transaction_state} if it does not exist, and completes when this broker's metadata contains the topic. */
    abstract CompletableFuture<?> ensureStateTopic();

    /** Whether all brokers know the controller's deletion marks (rules 23). */
    abstract boolean supportsDeletionMarks();

    /** Whether every broker that may take over a vote knows {@linkplain Branch#early early ones}. */
    abstract boolean supportsEarlyVotes();

    /** Whether the controller is about to delete the topic, according to this broker's metadata. */
    abstract boolean isMarkedForDeletion(String topic);

    /** Completes when {@link #isMarkedForDeletion} knows every mark that was stored before this call. A failure is temporary. */
    abstract CompletableFuture<Void> readDeletionMarks();

    /**
     * Returns the id of the broker that leads a partition of {@code __transaction_state}, or -1 if the leader is this broker or there is none. After
     * -1, the caller uses the local coordinator, which returns the appropriate error if it does not own the partition.
     */
    abstract int remoteCoordinator(int partition);

    /**
     * Returns the transactions that a query finds in partitions of {@code __transaction_state} that another broker coordinates. Fails unless that
     * broker can respond for all of these partitions.
     *
     * @param action      one that lists branches, or {@link Action#FIND_OWNERS}
     * @param producerIds the producer ids to look up; used only by {@link Action#FIND_OWNERS}
     */
    abstract CompletableFuture<List<TransactionRecord>> query(int broker, Action action, Collection<Integer> partitions, Set<Long> producerIds);

    /** Has the coordinator on the given broker abort, fence, heuristically complete or forget one transaction, and returns the XA result. */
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
        boolean supportsDeletionMarks() {
            return false;
        }

        @Override
        boolean supportsEarlyVotes() {
            return true;
        }

        @Override
        boolean isMarkedForDeletion(String topic) {
            return false;
        }

        @Override
        CompletableFuture<Void> readDeletionMarks() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        int remoteCoordinator(int partition) {
            return -1;
        }

        @Override
        CompletableFuture<List<TransactionRecord>> query(int broker, Action action, Collection<Integer> partitions, Set<Long> producerIds) {
            return CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
        }

        @Override
        CompletableFuture<XaAnswer> execute(int broker, Action action, TransactionRecord transaction) {
            return CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
        }
    }
}
