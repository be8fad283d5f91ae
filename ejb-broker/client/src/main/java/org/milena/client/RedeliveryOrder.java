package org.milena.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Keeps later records from overtaking one whose transaction was rolled back after its acknowledgement. The leader learns of that rollback only from
 * the transaction's marker, and hands out later records meanwhile. The caller must fetch nothing until their releases are stored.
 * It gives up soon. Brokers from release 0.5 on keep the order for as long as it takes: see {@link ShareConsumer#awaitOutcome}. Thread-safe.
 */
public final class RedeliveryOrder {

    private static final long RETRY_MS = 20;

    private final long patienceNanos;
    private TopicIdPartition partition;
    private long offset;
    private long endNanos;

    /** @param patienceMs how long to wait for the record, which never returns if another member has acquired it */
    public RedeliveryOrder(long patienceMs) {
        this.patienceNanos = TimeUnit.MILLISECONDS.toNanos(patienceMs);
    }

    /** Must be called before the lock is released. */
    public synchronized void await(RecordLock lock) {
        partition = lock.partition();
        offset = lock.firstOffset();
        endNanos = System.nanoTime() + patienceNanos;
    }

    /** Returns the records that may be delivered, and releases the others uncounted. */
    public synchronized List<AcquiredRecord> admit(List<AcquiredRecord> records) {
        if (partition == null) {
            return records;
        }
        List<AcquiredRecord> admitted = new ArrayList<>();
        for (AcquiredRecord each : records) {
            boolean samePartition = each.lock().partition().equals(partition);
            if (samePartition && each.record().offset() == offset || System.nanoTime() - endNanos > 0) {
                partition = null;
            } else if (samePartition && each.record().offset() > offset) {
                each.lock().releaseUncountedAfter(RETRY_MS);
                continue;
            }
            admitted.add(each);
        }
        return admitted;
    }
}
