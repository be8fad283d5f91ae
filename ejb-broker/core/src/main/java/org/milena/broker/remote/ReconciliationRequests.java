package org.milena.broker.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.metadata.ReconciliationRequest;
import org.milena.broker.replication.Partition;

/** Sends the requests of this broker's leaders to the controller. Those that arrive during one call share the next. Thread-safe; nothing blocks. */
public final class ReconciliationRequests {

    private record Pending(ReconciliationRequest request, CompletableFuture<Void> stored) {
    }

    private final int broker;
    private final Function<List<ReconciliationRequest>, CompletableFuture<List<Errors>>> controller;
    private final FeatureGate features;
    private final Executor executor;
    private final List<Pending> queued = new ArrayList<>();
    private boolean isSending;

    public ReconciliationRequests(int broker, Function<List<ReconciliationRequest>, CompletableFuture<List<Errors>>> controller,
                                  FeatureGate features, Executor executor) {
        this.broker = broker;
        this.controller = controller;
        this.features = features;
        this.executor = executor;
    }

    /** Whether all brokers know a {@link Reconciliation}. */
    boolean isSupported() {
        return features.isSupported(Feature.RECONCILIATION);
    }

    /** Whether no broker can join that would delete displaced objects. */
    boolean isFinal() {
        return features.isFinal(Feature.RECONCILIATION);
    }

    /** After a failure, the change may have been stored or not. */
    CompletableFuture<Void> request(Partition partition, int nextEpoch, Reconciliation next) {
        Pending pending = new Pending(new ReconciliationRequest(partition.topicId(), partition.topicPartition().partition(), broker,
                partition.leaderEpoch(), nextEpoch, next), new CompletableFuture<>());
        synchronized (this) {
            queued.add(pending);
            if (isSending) {
                return pending.stored();
            }
            isSending = true;
        }
        executor.execute(this::send);
        return pending.stored();
    }

    private synchronized List<Pending> take() {
        List<Pending> batch = List.copyOf(queued);
        queued.clear();
        isSending = !batch.isEmpty();
        return batch;
    }

    private void send() {
        List<Pending> batch = take();
        if (batch.isEmpty()) {
            return;
        }
        List<ReconciliationRequest> requests = batch.stream().map(Pending::request).toList();
        CompletableFuture.completedFuture(requests).thenCompose(controller).whenCompleteAsync((results, error) -> {
            for (int i = 0; i < batch.size(); i++) {
                Errors result = error != null ? null : results.get(results.size() == batch.size() ? i : 0);
                if (result == Errors.NONE) {
                    batch.get(i).stored().complete(null);
                } else {
                    batch.get(i).stored().completeExceptionally(new RefusedException(result != null ? result.message()
                            : Errors.maybeUnwrapException(error).getMessage()));
                }
            }
            send();
        }, executor);
    }

    /** The controller is unavailable, is of an earlier release, or has elected another leader. */
    static final class RefusedException extends NotControllerException {

        private static final long serialVersionUID = 1L;

        RefusedException(String cause) {
            super("The controller has not stored the result of the comparison with remote storage: " + cause);
        }
    }
}
