package org.milena.broker.log;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;

/**
 * The last batches that a producer wrote under earlier leaders, kept to detect duplicates. A producer's limit of five in-flight requests applies per
 * connection, so it keeps writing to the new leader while its requests to the old leader are unanswered. When it retries the unanswered requests,
 * their batches are no longer among the last five, which the usual duplicate check covers. If they were rejected as out of order, the producer would
 * retry them until {@code delivery.timeout.ms} and report them as failed, although they are in the log.
 *
 * <p>In memory only; guarded by {@link ProducerStates}.
 */
final class InheritedBatches {

    /**
     * Covers three leader epochs, because the epoch may change again before the first leader responds: a reassignment bumps it when it starts, when
     * it ends and at the election.
     */
    private static final int MAX_BATCHES = 3 * ProducerEntry.BATCHES;

    private record SequencedBatch(int firstSequence, int lastSequence, ProducerEntry.Batch batch) {
    }

    private final Deque<SequencedBatch> batches = new ArrayDeque<>(ProducerEntry.BATCHES);

    /** Adds a batch. Must be called in offset order; a batch that is already known is ignored. */
    void add(int lastSequence, long lastOffset, int offsetDelta, long timestamp) {
        if (!batches.isEmpty() && batches.getLast().batch().lastOffset() >= lastOffset) {
            return;
        }
        if (batches.size() == MAX_BATCHES) {
            batches.removeFirst();
        }
        batches.addLast(new SequencedBatch(DefaultRecordBatch.decrementSequence(lastSequence, offsetDelta), lastSequence,
                new ProducerEntry.Batch(lastOffset - offsetDelta, lastOffset, timestamp)));
    }

    /** Returns the batch with these sequence numbers, or null if there is none. */
    ProducerEntry.Batch find(int firstSequence, int lastSequence) {
        for (SequencedBatch written : batches) {
            if (written.firstSequence() == firstSequence && written.lastSequence() == lastSequence) {
                return written.batch();
            }
        }
        return null;
    }
}
