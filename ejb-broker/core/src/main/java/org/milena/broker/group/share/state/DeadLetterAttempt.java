package org.milena.broker.group.share.state;

import java.util.List;

/**
 * The batch of dead letters or expired records that a leader is about to append. It is stored first, so that the next leader repeats it with the same
 * producer id and sequence, and the topic recognizes a duplicate. See decision 40.
 *
 * @param number     grows with each attempt of a share-partition, so that a late write does not replace a newer one
 * @param timeMs     when it was first made
 * @param cause      why the records failed; only leaders interpret it
 * @param ranges     the source's offsets with their delivery counts; sorted, disjoint and not empty
 * @param partition  of the topic
 * @param producerId -1 if none could be allocated
 */
public record DeadLetterAttempt(long number, long timeMs, int cause, List<StateRange> ranges, String topic, int partition, long producerId,
                                int sequence) {

    public DeadLetterAttempt {
        if (ranges.isEmpty()) {
            throw new IllegalArgumentException("An attempt to write dead letters needs offsets");
        }
        ranges = List.copyOf(ranges);
    }

    /** Either may be null. */
    static DeadLetterAttempt newer(DeadLetterAttempt one, DeadLetterAttempt other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return other.number > one.number || other.number == one.number && other.timeMs > one.timeMs ? other : one;
    }

    public long lastOffset() {
        return ranges.get(ranges.size() - 1).lastOffset();
    }

    /** Whether none of its records has been finished or accepted in a transaction since, which a leader of release 0.4 may have done. */
    public boolean isOpenIn(ShareState state) {
        return ranges.stream().allMatch(range -> range.firstOffset() >= state.startOffset()
                && state.finishedBetween(range.firstOffset(), range.lastOffset() + 1) == 0
                && state.pending().stream().noneMatch(each -> each.firstOffset() <= range.lastOffset() && range.firstOffset() <= each.lastOffset()));
    }
}
