package org.milena.broker.transaction;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.transaction.HangingTransactions.Owner;

/**
 * Writes a transaction marker that a client has requested with WriteTxnMarkers, for example to abort a hanging transaction.
 *
 * <p>The marker is written directly to a partition only if the coordinator does not list that partition in the producer's transaction. Ending a
 * listed transaction in only some of its partitions would break its atomicity. The coordinator aborts it in all its partitions instead, and fences
 * the producer. A request to commit a listed transaction, or to abort a prepared XA branch, is refused.
 */
final class ClientMarkerWriter {

    private final TransactionCoordinator coordinator;
    private final TransactionMarkers markers;
    private final TransactionEnd marker;

    ClientMarkerWriter(TransactionCoordinator coordinator, TransactionMarkers markers, TransactionEnd marker) {
        this.coordinator = coordinator;
        this.markers = markers;
        this.marker = marker;
    }

    /**
     * Writes the marker to the partitions, or has the coordinator abort the transaction, and returns the error code for each partition.
     *
     * @param owner the transactional id that has the marker's producer id, or had it last; null if no coordinator knows the producer id
     */
    CompletableFuture<Map<TopicPartition, Errors>> write(Owner owner, Collection<TopicPartition> partitions) {
        boolean hasSameProducerId = owner != null && owner.transaction().producerId() == marker.producerId();
        Set<TopicPartition> open = hasSameProducerId ? owner.transaction().partitions() : Set.of();
        List<TopicPartition> inTransaction = partitions.stream().filter(open::contains).toList();
        CompletableFuture<Errors> aborted = inTransaction.isEmpty() ? null : abort(owner, inTransaction).handle((done, error) -> toError(error));
        Map<TopicPartition, CompletableFuture<Errors>> results = new HashMap<>();
        partitions.forEach(partition -> results.put(partition, open.contains(partition) ? aborted : write(partition)));
        return CompletableFuture.allOf(results.values().toArray(CompletableFuture[]::new)).thenApply(done -> {
            Map<TopicPartition, Errors> errors = new HashMap<>();
            results.forEach((partition, result) -> errors.put(partition, result.join()));
            return errors;
        });
    }

    private CompletableFuture<Errors> write(TopicPartition partition) {
        return markers.write(partition, marker.producerId(), marker.producerEpoch(), marker.coordinatorEpoch(), marker.commit(),
                marker.transactionVersion(), /* flushed= */ false).handle((done, error) -> toError(error));
    }

    private CompletableFuture<Void> abort(Owner owner, List<TopicPartition> inTransaction) {
        if (marker.commit()) {
            return CompletableFuture.failedFuture(Errors.CONCURRENT_TRANSACTIONS.exception());
        }
        try {
            // The partition would refuse the marker of an older coordinator.
            if (inTransaction.stream()
                    .anyMatch(partition -> markers.lastCoordinatorEpoch(partition, marker.producerId()) > marker.coordinatorEpoch())) {
                return CompletableFuture.failedFuture(Errors.TRANSACTION_COORDINATOR_FENCED.exception());
            }
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
        return coordinator.abort(owner.transactionalId(), marker.producerId(), marker.producerEpoch());
    }

    private static Errors toError(Throwable error) {
        return error == null ? Errors.NONE : TransactionCoordinator.error(error);
    }
}
