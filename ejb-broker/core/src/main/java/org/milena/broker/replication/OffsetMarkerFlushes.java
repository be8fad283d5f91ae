package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.time.Timer;

/**
 * Writes the markers of this broker's own transaction coordinator to the offsets topic, and postpones their flush by up to {@value #DELAY_MS} ms.
 * A marker there applies without a flush, and only the completion of its transaction waits for one. While a group is busy, the prepare of its next
 * branch flushes the marker anyway, so it costs no fsync of its own and that prepare does not queue behind one.
 *
 * <p>Not for the markers of other brokers: those send a partition's next marker only after the response to the previous one. Thread-safe.
 */
public final class OffsetMarkerFlushes implements PartitionMarkers.OffsetMarkers {

    /** Well below the time for which the next transaction of the same id waits for the completion, by default. */
    static final long DELAY_MS = 20;

    private final ReplicaManager replicas;
    private final String offsetsTopic;
    private final PartitionMarkers.OffsetMarkers coordinator;
    private final Timer timer;
    /** Guarded by this. The timer is set unless it is empty. */
    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();

    /** @param coordinator writes and applies the markers */
    public OffsetMarkerFlushes(ReplicaManager replicas, String offsetsTopic, PartitionMarkers.OffsetMarkers coordinator, Timer timer) {
        this.replicas = replicas;
        this.offsetsTopic = offsetsTopic;
        this.coordinator = coordinator;
        this.timer = timer;
    }

    @Override
    public CompletableFuture<Void> write(int index, TransactionEnd end, boolean flushed) {
        if (!flushed) {
            return coordinator.write(index, end, false);
        }
        Partition partition = replicas.partition(offsetsTopic, index);
        return coordinator.write(index, end, false).thenCompose(written -> flushLater(partition, partition.log().logEndOffset()));
    }

    /** Fails if the leader epoch has ended since before the marker was written, because the marker may then be in another log, or in none. */
    private CompletableFuture<Void> flushLater(Partition partition, long endOffset) {
        CompletableFuture<Void> waited = new CompletableFuture<>();
        CompletableFuture<Void> flushed = waited.thenCompose(now -> partition.flush(endOffset)).thenRun(partition::ensureNotEnded);
        if (add(waited)) {
            timer.schedule(DELAY_MS, () -> take().forEach(each -> each.complete(null)));
        }
        return flushed;
    }

    /** Returns whether it is the first, for which the timer must be set. */
    private synchronized boolean add(CompletableFuture<Void> waited) {
        waiting.add(waited);
        return waiting.size() == 1;
    }

    private synchronized List<CompletableFuture<Void>> take() {
        List<CompletableFuture<Void>> due = List.copyOf(waiting);
        waiting.clear();
        return due;
    }
}
