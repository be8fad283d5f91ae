package org.milena.broker.group.share.state;

import java.util.List;

/**
 * The durable state of a share-partition at one moment. An offset at or above the start offset that is in no range is available with a delivery
 * count of 0.
 *
 * @param stateEpoch  changes whenever finished records may become available again: by a reset, a deletion or a log truncation. Compare it for
 *                    equality only
 * @param logEpoch    the leader epoch of the data partition to whose log the offsets refer
 * @param startOffset all earlier records are finished
 * @param ranges      sorted, disjoint and at or above the start offset
 * @param pending     sorted and disjoint; they take precedence over available ranges
 */
public record ShareState(long stateEpoch, int logEpoch, long startOffset, List<StateRange> ranges, List<PendingRange> pending) {

    /** The state of a share-partition that has no start offset yet. */
    public static final ShareState UNINITIALIZED = new ShareState(-1, -1, -1, List.of(), List.of());

    public ShareState {
        ranges = List.copyOf(ranges);
        pending = List.copyOf(pending);
    }

    public boolean isInitialized() {
        return startOffset >= 0;
    }

    /** The number of finished offsets above the start offset. */
    public long finishedCount() {
        return ranges.stream().filter(StateRange::finished).mapToLong(StateRange::size).sum();
    }

    /** The number of unfinished offsets below the given one (KIP-1226). */
    public long lag(long logEndOffset) {
        return Math.max(0, logEndOffset - startOffset - finishedCount());
    }

    public boolean isFinished(long offset) {
        return offset < startOffset || ranges.stream().anyMatch(r -> r.finished() && r.firstOffset() <= offset && offset <= r.lastOffset());
    }

    public boolean isPending(long offset) {
        return pending.stream().anyMatch(range -> range.firstOffset() <= offset && offset <= range.lastOffset());
    }
}
