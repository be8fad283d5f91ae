package org.milena.protocol;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Selects the batches of a fetch response that a consumer sees: it drops control batches and the batches of aborted transactions. One instance
 * serves one partition of one response. Not thread-safe.
 */
public final class CommittedBatchFilter {

    private final Queue<AbortedTransaction> upcoming = new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    /** The producers whose aborted transaction has begun, and whose abort marker is still to come. */
    private final Set<Long> abortedProducers = new HashSet<>();

    /** @param aborted as the response lists them, in any order; null or empty for {@code read_uncommitted} */
    public CommittedBatchFilter(Collection<AbortedTransaction> aborted) {
        if (aborted != null) {
            upcoming.addAll(aborted);
        }
    }

    /** Must be called once for every batch, in offset order, including batches before the fetch offset. */
    public boolean accept(RecordBatch batch) {
        while (!upcoming.isEmpty() && upcoming.peek().firstOffset() <= batch.lastOffset()) {
            abortedProducers.add(upcoming.remove().producerId());
        }
        if (batch.isControlBatch()) {
            if (isAbortMarker(batch)) {
                abortedProducers.remove(batch.producerId());
            }
            return false;
        }
        return !batch.isTransactional() || !abortedProducers.contains(batch.producerId());
    }

    /** Compaction can leave a control batch empty. */
    private static boolean isAbortMarker(RecordBatch batch) {
        Iterator<Record> records = batch.iterator();
        return records.hasNext() && ControlRecordType.parse(records.next().key()) == ControlRecordType.ABORT;
    }
}
