package org.milena.broker.group.share.state;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The durable state of a share-partition at one moment: the merge of its ranges and its pages. An offset at or above the start offset that is in
 * neither is available with a delivery count of 0.
 *
 * @param stateEpoch  changes whenever finished records may become available again: by a reset, a deletion or a log truncation. Compare it for
 *                    equality only
 * @param logEpoch    the leader epoch of the data partition to whose log the offsets refer
 * @param startOffset all earlier records are finished
 * @param ranges      sorted, disjoint and at or above the start offset
 * @param pending     sorted and disjoint; they take precedence over available ranges
 * @param skipped     the number of unfinished offsets that were deleted from the log, since the group's offsets were last reset
 * @param attempt     the latest one, or null. It may have been completed
 */
public record ShareState(long stateEpoch, int logEpoch, long startOffset, List<StateRange> ranges, List<PendingRange> pending, StatePages pages,
                         long skipped, DeadLetterAttempt attempt) {

    /** The state of a share-partition that has no start offset yet. */
    public static final ShareState UNINITIALIZED = new ShareState(-1, -1, -1, List.of(), List.of());

    public ShareState {
        ranges = List.copyOf(ranges);
        pending = List.copyOf(pending);
    }

    public ShareState(long stateEpoch, int logEpoch, long startOffset, List<StateRange> ranges, List<PendingRange> pending) {
        this(stateEpoch, logEpoch, startOffset, ranges, pending, StatePages.NONE, 0, null);
    }

    public boolean isInitialized() {
        return startOffset >= 0;
    }

    /** The number of finished offsets above the start offset. */
    public long finishedCount() {
        return finishedBetween(startOffset, Long.MAX_VALUE);
    }

    /** The number of finished offsets from {@code from}, which is not below the start offset, up to {@code to}, which is exclusive. */
    public long finishedBetween(long from, long to) {
        return pages.finishedBetween(from, to) + StateRange.clip(ranges, from, to).stream().filter(StateRange::finished)
                .mapToLong(range -> range.size() - pages.finishedBetween(range.firstOffset(), range.lastOffset() + 1)).sum();
    }

    /** The number of unfinished offsets below the given one (KIP-1226). */
    public long lag(long logEndOffset) {
        return Math.max(0, logEndOffset - startOffset - finishedCount());
    }

    public boolean isFinished(long offset) {
        return offset < startOffset || finishedBetween(offset, offset + 1) > 0;
    }

    public boolean isPending(long offset) {
        return pending.stream().anyMatch(range -> range.firstOffset() <= offset && offset <= range.lastOffset());
    }

    /** Visits the merged ranges from the start offset on, in ascending order. Only one page at a time is decoded. */
    public void forEachRange(Consumer<StateRange> visitor) {
        forEachRange(startOffset, page -> false, visitor);
    }

    /** @param takesWhole is offered each page that has the whole state of its offsets. If it returns true, the page's ranges are not visited */
    void forEachRange(long fromOffset, Predicate<StatePage> takesWhole, Consumer<StateRange> visitor) {
        int next = 0;
        for (long from = Math.max(fromOffset, startOffset); from != Long.MAX_VALUE; from = pages.keyAfter(from)) {
            long to = pages.keyAfter(from);
            int end = next;
            while (end < ranges.size() && ranges.get(end).firstOffset() < to) {
                end++;
            }
            StatePage page = pages.byOffset().get(from);
            if (end == next && page != null && page.endOffset() <= to && takesWhole.test(page)) {
                continue;
            }
            List<StateRange> all = new ArrayList<>(pages.between(from, to));
            all.addAll(StateRange.clip(ranges.subList(next, end), from, to));
            (end == next ? all : StateRange.union(all)).forEach(visitor);
            next = end > next && ranges.get(end - 1).lastOffset() >= to ? end - 1 : end;
        }
    }

    ShareState with(StatePages all) {
        return new ShareState(stateEpoch, logEpoch, startOffset, ranges, pending, all, skipped, attempt);
    }
}
