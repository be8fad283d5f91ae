package org.milena.broker;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.milena.broker.transaction.TransactionCoordinator;

/** What earlier stages need from the transaction coordinator, and what applies until it has started. Thread-safe. */
final class TransactionHooks {

    private final Deferred<TransactionCoordinator> coordinator = new Deferred<>("transaction coordinator");

    void connect(TransactionCoordinator started) {
        coordinator.set(started);
    }

    /** Runs the deletion of a topic, unless a prepared XA branch has records in it. */
    <T> CompletableFuture<T> deleteTopic(String topic, Supplier<CompletableFuture<T>> deletion) {
        return coordinator.ifStarted().map(started -> started.branches().deleteTopic(topic, deletion)).orElseGet(deletion);
    }

    long highestProducerId() {
        return coordinator.ifStarted().map(TransactionCoordinator::highestProducerId).orElse(-1L);
    }

    /** The producers whose transactions may be in doubt. */
    CompletableFuture<Set<Long>> promisedProducers() {
        return coordinator.ifStarted().map(started -> started.branches().promisedProducers()).orElseGet(() ->
                CompletableFuture.failedFuture(new CoordinatorLoadInProgressException("The transaction coordinator has not started yet")));
    }
}
