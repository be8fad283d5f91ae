package org.milena.broker.log;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;

/**
 * The last batches that a producer wrote under earlier leaders. Its five requests in flight count for each connection: while the old leader has not
 * answered them, it goes on writing to the new one. When it then sends them again, they are no longer among the last five. Refused as out of order,
 * they would be tried until {@code delivery.timeout.ms} and reported as lost, though the log has them.
 *
 * <p>In memory only; guarded by {@link ProducerStates}.
 */
final class InheritedBatches {

    /** Leaders may change again before the first one answers: a partition that is moved has a new epoch at the start, the end and the election. */
    private static final int MOST = 3 * ProducerEntry.BATCHES;

    private record Written(int firstSequence, int lastSequence, ProducerEntry.Batch batch) {
    }

    private final Deque<Written> batches = new ArrayDeque<>(ProducerEntry.BATCHES);

    /** In the log's order. One that is known already is left out. */
    void add(int lastSequence, long lastOffset, int offsetDelta, long timestamp) {
        if (!batches.isEmpty() && batches.getLast().batch().lastOffset() >= lastOffset) {
            return;
        }
        if (batches.size() == MOST) {
            batches.removeFirst();
        }
        batches.addLast(new Written(DefaultRecordBatch.decrementSequence(lastSequence, offsetDelta), lastSequence,
                new ProducerEntry.Batch(lastOffset - offsetDelta, lastOffset, timestamp)));
    }

    /** Null when none has these sequence numbers. */
    ProducerEntry.Batch find(int firstSequence, int lastSequence) {
        for (Written written : batches) {
            if (written.firstSequence() == firstSequence && written.lastSequence() == lastSequence) {
                return written.batch();
            }
        }
        return null;
    }
}
