package org.milena.broker.testing;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.time.Timer;
import org.milena.broker.transaction.TransactionMarkers;

/**
 * Writes transaction markers late and in their original order, as a busy broker does. A test that reads right after a commit then misses the
 * records on an idle machine too.
 */
final class DelayedMarkers implements TransactionMarkers {

    private final TransactionMarkers markers;
    private final Timer timer;
    private final LongSupplier delayMs;
    /** Completes when the latest marker has been passed on, which is before it is written. */
    private CompletableFuture<?> previous = CompletableFuture.completedFuture(null);

    DelayedMarkers(TransactionMarkers markers, Timer timer, LongSupplier delayMs) {
        this.markers = markers;
        this.timer = timer;
        this.delayMs = delayMs;
    }

    @Override
    public synchronized CompletableFuture<Void> write(TopicPartition partition, long producerId, short producerEpoch, int coordinatorEpoch,
                                                      boolean commit, short transactionVersion, boolean flushed) {
        CompletableFuture<Void> due = new CompletableFuture<>();
        timer.schedule(delayMs.getAsLong(), () -> due.complete(null));
        CompletableFuture<CompletableFuture<Void>> passedOn = CompletableFuture.allOf(previous, due).handle((ready, failureOfPrevious) ->
                markers.write(partition, producerId, producerEpoch, coordinatorEpoch, commit, transactionVersion, flushed));
        previous = passedOn;
        return passedOn.thenCompose(Function.identity());
    }

    @Override
    public boolean hangs(long producerId, Set<TopicPartition> known) {
        return markers.hangs(producerId, known);
    }

    @Override
    public int lastCoordinatorEpoch(TopicPartition partition, long producerId) {
        return markers.lastCoordinatorEpoch(partition, producerId);
    }

    @Override
    public short lastEpoch(long producerId) {
        return markers.lastEpoch(producerId);
    }
}
