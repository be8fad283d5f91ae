package org.milena.broker.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The runs of a share-partition from its start offset on. An offset that is in no run has not been looked at. Adjacent finished runs are merged and
 * those at the start offset are dropped, so there are at most about twice as many runs as unfinished records. Not thread-safe.
 */
final class RunMap {

    private final TreeMap<Long, Run> runs = new TreeMap<>();
    private final long[] offsetsByState = new long[RecordState.values().length];
    private long unfinished;
    private long startOffset;
    /** No earlier offset is available or undelivered. */
    private long scanFrom;
    /** No earlier offset is in a gap. */
    private long gapFrom;
    /** No lock ends earlier. */
    private long nextDeadlineMs = Long.MAX_VALUE;

    RunMap(long startOffset) {
        this.startOffset = startOffset;
    }

    long startOffset() {
        return startOffset;
    }

    /** The offset after the last run. */
    long endOffset() {
        return runs.isEmpty() ? startOffset : runs.lastEntry().getValue().last + 1;
    }

    /** The number of offsets in a state other than {@link RecordState#FINISHED}. */
    long count(RecordState state) {
        return offsetsByState[state.ordinal()];
    }

    /** The number of record locks in use. */
    long unfinished() {
        return unfinished;
    }

    /** A view, which is invalid after the next change. */
    Collection<Run> all() {
        return runs.values();
    }

    /** Null if the offset is in no run. */
    Run at(long offset) {
        Map.Entry<Long, Run> floor = runs.floorEntry(offset);
        return floor != null && floor.getValue().last >= offset ? floor.getValue() : null;
    }

    /** The last offset before the next run, for an offset that is in none. */
    long endOfGap(long offset) {
        Long next = runs.higherKey(offset);
        return next == null ? Long.MAX_VALUE : next - 1;
    }

    /** The first run in this state that ends at or after the offset, or null. */
    Run next(RecordState state, long offset) {
        if (count(state) > 0) {
            Run covering = at(offset);
            for (Run run : runs.tailMap(covering == null ? offset : covering.first, true).values()) {
                if (run.state == state) {
                    return run;
                }
            }
        }
        return null;
    }

    /** The first offset that is available or has never been delivered. */
    long firstUnclaimed() {
        scanFrom = Math.max(scanFrom, startOffset);
        for (Run run = at(scanFrom); run != null && run.state != RecordState.AVAILABLE; run = at(scanFrom)) {
            scanFrom = run.last + 1;
        }
        return scanFrom;
    }

    /** The first offset that is in no run. */
    long firstGap() {
        gapFrom = Math.max(gapFrom, startOffset);
        for (Run run = at(gapFrom); run != null; run = at(gapFrom)) {
            gapFrom = run.last + 1;
        }
        return gapFrom;
    }

    long nextDeadlineMs() {
        return nextDeadlineMs;
    }

    void setDeadline(Run run, long deadlineMs) {
        run.deadlineMs = deadlineMs;
        nextDeadlineMs = Math.min(nextDeadlineMs, deadlineMs);
    }

    /** Returns the acquired runs whose locks have ended. The caller must move them. */
    List<Run> takeExpired(long nowMs) {
        if (nowMs < nextDeadlineMs) {
            return List.of();
        }
        nextDeadlineMs = Long.MAX_VALUE;
        List<Run> expired = new ArrayList<>();
        for (Run run : runs.values()) {
            if (run.state == RecordState.ACQUIRED && run.deadlineMs <= nowMs) {
                expired.add(run);
            } else if (run.state == RecordState.ACQUIRED) {
                setDeadline(run, run.deadlineMs);
            }
        }
        return expired;
    }

    /** Marks offsets that are in no run as finished. The range may be empty. */
    void pass(long first, long last) {
        if (first <= last) {
            move(add(first, last), RecordState.FINISHED);
        }
    }

    /** Adds an available run for consecutive offsets that count as finished. It must be moved to another state at once. */
    Run reopen(long first, long last) {
        Run around = at(first);
        long end = around == null ? startOffset - 1 : around.last;
        if (around == null) {
            startOffset = first;
        } else if (around.first < first) {
            around.last = first - 1;
        }
        if (last < end) {
            runs.put(last + 1, new Run(last + 1, end, RecordState.FINISHED, 0));
        }
        return add(first, last);
    }

    /** Adds an available run for offsets that are in none. */
    Run add(long first, long last) {
        Run run = new Run(first, last, RecordState.AVAILABLE, 0);
        runs.put(first, run);
        offsetsByState[run.state.ordinal()] += run.size();
        unfinished += run.size();
        return run;
    }

    /** Splits the runs at both ends of a range, and returns those inside it that are not finished. */
    List<Run> carve(long first, long last) {
        split(first);
        split(last + 1);
        List<Run> inside = new ArrayList<>(2);
        for (Run run : runs.subMap(first, true, last, true).values()) {
            if (run.state != RecordState.FINISHED) {
                inside.add(run);
            }
        }
        return inside;
    }

    private void split(long offset) {
        Run run = at(offset);
        if (run != null && run.first < offset && run.state != RecordState.FINISHED) {
            runs.put(offset, run.splitAt(offset));
        }
    }

    /** Changes the state of an unfinished run. A run that becomes finished must not be used afterwards. */
    void move(Run run, RecordState state) {
        offsetsByState[run.state.ordinal()] -= run.size();
        run.state = state;
        if (state == RecordState.FINISHED) {
            unfinished -= run.size();
            mergeFinished(run);
            return;
        }
        offsetsByState[state.ordinal()] += run.size();
        if (state == RecordState.AVAILABLE) {
            scanFrom = Math.min(scanFrom, run.first);
        }
    }

    /**
     * Joins a newly acquired run to its predecessor if both belong to one acquisition, so that small batches do not need a run each.
     * Returns the run that has its records now.
     */
    Run mergeAcquired(Run run) {
        Run before = at(run.first - 1);
        if (before != null && before.isHeldBy(run.member) && before.deadlineMs == run.deadlineMs && before.deliveryCount == run.deliveryCount
                && !before.awaitsDeadLetter && before.follows == run.follows) {
            join(before, run);
            return before;
        }
        return run;
    }

    private void mergeFinished(Run finished) {
        Run run = finished;
        Run after = runs.get(run.last + 1);
        if (after != null && after.state == RecordState.FINISHED) {
            join(run, after);
        }
        Run before = at(run.first - 1);
        if (before != null && before.state == RecordState.FINISHED) {
            join(before, run);
            run = before;
        }
        if (run.first == startOffset) {
            runs.remove(run.first);
            startOffset = run.last + 1;
        }
    }

    private void join(Run first, Run second) {
        runs.remove(second.first);
        first.last = second.last;
    }
}
