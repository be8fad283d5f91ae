package org.milena.broker.transaction;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.TransactionCoordinatorFencedException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.coordinator.Result;
import org.milena.broker.coordinator.ShardTimer;
import org.milena.common.retry.Backoff;

/**
 * Has the markers of decided transactions written, again and again until each is, and says when all of a transaction are. Lives
 * as long as the shard's state: the next life writes the markers again, and hears nothing of these. Runs on the shard's thread.
 */
final class MarkerWriter {

    private static final System.Logger LOG = System.getLogger(MarkerWriter.class.getName());
    private static final long FIRST_RETRY_MS = 50;
    /** By then a partition whose leader has stopped has another: before, there is nothing to tell. */
    private static final long MOVED_MS = 32 * FIRST_RETRY_MS;
    private static final Backoff BACKOFF = new Backoff(FIRST_RETRY_MS, 5_000);

    private final TransactionMarkers markers;
    private final int coordinatorEpoch;
    private final ShardTimer timer;
    private final Consumer<Supplier<Result<Void>>> onShardThread;
    private final Function<String, Result<Void>> completed;
    private final Supplier<CompletableFuture<Void>> flushState;
    private final Map<String, Set<TopicPartition>> outstanding = new HashMap<>();
    /** Those of the outstanding ids whose markers are flushed although they are no XA branches. */
    private final Set<String> flushed = new HashSet<>();

    /**
     * @param onShardThread called from any thread; runs an operation while the shard's life lasts, and drops it afterwards
     * @param completed     all markers of this transactional id are written
     * @param flushState    puts all decisions on disk
     */
    MarkerWriter(TransactionMarkers markers, int coordinatorEpoch, ShardTimer timer, Consumer<Supplier<Result<Void>>> onShardThread,
                 Function<String, Result<Void>> completed, Supplier<CompletableFuture<Void>> flushState) {
        this.markers = markers;
        this.coordinatorEpoch = coordinatorEpoch;
        this.timer = timer;
        this.onShardThread = onShardThread;
        this.completed = completed;
        this.flushState = flushState;
    }

    /**
     * @param decided committed to the log: nothing may follow from a decision that can still be lost. That on an XA branch is put on
     *                disk first: a power cut must not take it back while its markers stay (rules 13)
     * @param isFlushed the same holds for this transaction, which is one of {@link FlushedTransactions}
     */
    void start(String transactionalId, TransactionMetadata decided, boolean isFlushed) {
        outstanding.put(transactionalId, new HashSet<>(decided.partitions()));
        if (isFlushed) {
            flushed.add(transactionalId);
        }
        if (decided.branch() == null && !isFlushed) {
            writeAll(transactionalId, decided);
        } else {
            flush(transactionalId, decided, FIRST_RETRY_MS);
        }
    }

    private void flush(String transactionalId, TransactionMetadata decided, long retryMs) {
        flushState.get().whenComplete((done, error) -> onShardThread.accept(() -> {
            if (error == null) {
                writeAll(transactionalId, decided);
                return Result.of(null);
            }
            LOG.log(Level.WARNING, "The decision on " + (decided.branch() == null ? "the transaction" : "branch " + decided.branch().xid())
                    + " of transactional id " + transactionalId
                    + " could not be flushed to disk. Retrying in " + retryMs + " ms; no transaction marker is written until then", error);
            timer.schedule("decision of " + transactionalId, retryMs, () -> {
                flush(transactionalId, decided, BACKOFF.nextDelayMs(retryMs));
                return Result.of(null);
            });
            return Result.of(null);
        }));
    }

    private void writeAll(String transactionalId, TransactionMetadata decided) {
        if (decided.partitions().isEmpty()) {
            onShardThread.accept(() -> finished(transactionalId));
        }
        decided.partitions().forEach(partition -> write(transactionalId, decided, partition, FIRST_RETRY_MS));
    }

    /** The partitions whose markers are not written yet. */
    Set<TopicPartition> outstanding(String transactionalId) {
        return outstanding.getOrDefault(transactionalId, Set.of());
    }

    private void write(String transactionalId, TransactionMetadata decided, TopicPartition partition, long retryMs) {
        CompletableFuture<Void> written;
        try {
            written = markers.write(partition, decided.producerId(), decided.producerEpoch(), coordinatorEpoch, decided.isCommit(),
                    decided.clientTransactionVersion(), decided.branch() != null || flushed.contains(transactionalId));
        } catch (RuntimeException e) {
            written = CompletableFuture.failedFuture(e);
        }
        written.whenComplete((done, error) -> onShardThread.accept(() ->
                written(transactionalId, decided, partition, Errors.maybeUnwrapException(error), retryMs)));
    }

    private Result<Void> written(String transactionalId, TransactionMetadata decided, TopicPartition partition, Throwable error, long retryMs) {
        if (error == null || error instanceof UnknownTopicOrPartitionException || error instanceof InvalidProducerEpochException) {
            Set<TopicPartition> left = outstanding.get(transactionalId);
            left.remove(partition);
            return left.isEmpty() ? finished(transactionalId) : Result.of(null);
        }
        if (error instanceof TransactionCoordinatorFencedException) {
            LOG.log(Level.WARNING, "The transaction marker of {0} for {1} is not written, because coordinator epoch {2,number,#} is fenced. "
                    + "The new coordinator writes it: {3}", transactionalId, partition, coordinatorEpoch, error.getMessage());
            return Result.of(null);
        }
        boolean isMoving = error instanceof NotLeaderOrFollowerException || error instanceof NetworkException;
        if (retryMs == (isMoving ? MOVED_MS : FIRST_RETRY_MS)) {
            LOG.log(Level.WARNING, "The marker of transactional id " + transactionalId + " (producer " + decided.producerId() + ", epoch "
                    + decided.producerEpoch() + ") for " + partition + " could not be written. The write is retried until it succeeds", error);
        }
        timer.schedule("marker of " + transactionalId + " for " + partition, retryMs, () -> {
            write(transactionalId, decided, partition, BACKOFF.nextDelayMs(retryMs));
            return Result.of(null);
        });
        return Result.of(null);
    }

    private Result<Void> finished(String transactionalId) {
        outstanding.remove(transactionalId);
        flushed.remove(transactionalId);
        return completed.apply(transactionalId);
    }
}
