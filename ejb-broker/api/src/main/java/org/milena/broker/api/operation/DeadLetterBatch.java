package org.milena.broker.api.operation;

import java.util.List;
import org.milena.broker.api.operation.RecordOperations.NewRecord;

/**
 * Dead letters of one partition that {@link RecordOperations#closeDeadLetters} replays or discards together.
 *
 * @param letters at most {@value #MAX_LETTERS}, in the order of their offsets
 * @param target  the topic to which they are replayed; null to discard them. All copies go to the partition that the first one names or has by its
 *                key
 */
public record DeadLetterBatch(String topic, int partition, List<Letter> letters, String target) {

    public static final int MAX_LETTERS = 500;

    public DeadLetterBatch {
        letters = List.copyOf(letters);
    }

    /**
     * One dead letter. The offsets from {@code from} up to {@code end} must hold no other committed record. They are closed with it, so that
     * transaction markers do not remain between closed dead letters.
     *
     * @param end  exclusive
     * @param copy the record to replay, whose timestamp becomes the current time; null to discard the dead letter
     */
    public record Letter(long offset, long from, long end, NewRecord copy) {
    }

    /**
     * What became of a batch. Its other dead letters had been closed before.
     *
     * @param closed  the number that this call has replayed or discarded
     * @param inUse   the number that stay open because a consumer of a JMS dead-letter queue holds them
     * @param refusal names the first of those and its holder; null if there is none
     */
    public record Outcome(int closed, int inUse, String refusal) {
    }
}
