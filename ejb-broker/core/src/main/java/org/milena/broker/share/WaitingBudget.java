package org.milena.broker.share;

import java.util.concurrent.atomic.AtomicLong;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.QueueOptions;

/** Bounds the heap that the waiting records of all share-partitions of a broker take. Thread-safe. */
final class WaitingBudget {

    /** So many records of a share-partition may wait even if the budget is used up, so that one group cannot stop the others. */
    static final int GUARANTEED_RECORDS = 10_000;

    private final ShareEnvironment environment;
    private final AtomicLong usedBytes = new AtomicLong();

    WaitingBudget(ShareEnvironment environment) {
        this.environment = environment;
    }

    void add(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /** How many of them may be read ahead. That takes at most half of the budget, so that a plain backlog displaces no record that must wait. */
    int lookAheadLimit(QueueOptions options) {
        long used = usedBytes.get();
        boolean halfUsed = used > 0 && used >= environment.config().get().longValue(QueueOptions.MAX_WAITING_BYTES) / 2;
        return Math.min(limit(options), halfUsed ? GUARANTEED_RECORDS : Integer.MAX_VALUE);
    }

    /** How many records of a share-partition may wait without a lock now. None may while a coordinator could be unable to store them. */
    int limit(QueueOptions options) {
        if (!environment.features().isFinal(Feature.QUEUE_OPTIONS)) {
            return 0;
        }
        long used = usedBytes.get();
        boolean usedUp = used > 0 && used >= environment.config().get().longValue(QueueOptions.MAX_WAITING_BYTES);
        return usedUp ? Math.min(GUARANTEED_RECORDS, options.maxWaiting()) : options.maxWaiting();
    }
}
