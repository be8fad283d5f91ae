package org.milena.broker.share;

import static org.milena.broker.share.RecordState.AVAILABLE;
import static org.milena.broker.share.RecordState.FINISHED;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.share.WaitingRecords.Stage;

/**
 * Where each offset of a share-partition is. One that takes a lock is in a run of the {@link RunMap}. One that waits is in the
 * {@link WaitingRecords}, and the run map treats it as finished. A gap of the run map has not been looked at. This class moves offsets between the
 * three, and collects what must become durable. Not thread-safe.
 */
final class UnfinishedRecords {

    final RunMap runs;
    final WaitingRecords waiting = new WaitingRecords();
    final KeyOrder keys = new KeyOrder();
    final FollowedKeys followed = new FollowedKeys(this);
    final NotDueRecords notDue = new NotDueRecords(this);
    final LookAhead lookAhead = new LookAhead(this);
    final Expiry expiry = new Expiry(this);
    final PassedTransactions passed = new PassedTransactions(this);
    final DurableChanges changes = new DurableChanges();
    /** Offsets that the stored state had in a transaction or awaiting a dead letter, until their keys and priorities are read. */
    final OffsetTable unlinked = new OffsetTable(0);
    /** As they were when the state was loaded. Only the switches are used, and they must not change. */
    final QueueOptions mode;
    private final LongSupplier wallClock;
    private boolean hasSkipped;

    UnfinishedRecords(long startOffset, QueueOptions mode, LongSupplier wallClock) {
        this.runs = new RunMap(startOffset);
        this.mode = mode;
        this.wallClock = wallClock;
    }

    long wallMs() {
        return wallClock.getAsLong();
    }

    long startOffset() {
        return Math.min(runs.startOffset(), waiting.next(0));
    }

    /** The first offset from a given one on that is not finished. It may be beyond the end of the log. */
    long next(long from) {
        return Math.min(waiting.next(from), nextNotWaiting(from));
    }

    /** Like {@link #next}, without the records that are known to be undecided. */
    long nextDecided(long from) {
        return Math.min(waiting.nextDecided(from), nextNotWaiting(from));
    }

    private long nextNotWaiting(long from) {
        long offset = Math.max(from, runs.startOffset());
        Run run = runs.at(offset);
        return run != null && run.state == FINISHED ? run.last + 1 : offset;
    }

    /** The first offset that the leader has not read, or whose key or delivery time it has lost. */
    long firstUnread() {
        return Math.min(runs.firstGap(), Math.min(waiting.next(Stage.UNREAD, 0), unlinked.next(0)));
    }

    void finish(Run run) {
        changes.add(StateRange.finished(run.first, run.last));
        runs.move(run, FINISHED);
    }

    /** Frees the locks of a run, whose records then wait until a time, and followers also for their keys. */
    void park(Run run, long dueMs) {
        long wallMs = wallMs();
        notDue.joinDue(wallMs);
        for (long offset = run.first; offset <= run.last; offset++) {
            if (unlinked.remove(offset, offset, null) > 0) {
                waiting.add(offset, Stage.UNREAD, run.deliveryCount, dueMs);
            } else if (run.follows && keys.isBlocked(offset)) {
                waiting.add(offset, Stage.BLOCKED, run.deliveryCount, dueMs);
            } else {
                waiting.addUnblocked(offset, run.deliveryCount, dueMs, wallMs);
            }
        }
        runs.move(run, FINISHED);
    }

    /** Turns consecutive waiting records into an available run, which the caller must move on. */
    Run unpark(long first, long last, int deliveryCount) {
        waiting.remove(first, last);
        Run run = runs.reopen(first, last);
        run.deliveryCount = deliveryCount;
        return run;
    }

    /** Returns available runs for the offsets of a range that are neither finished nor in use. The caller must move them on. */
    List<Run> claim(long first, long last) {
        for (long offset = waiting.next(first); offset <= last; offset = waiting.next(offset)) {
            unpark(offset, offset, waiting.get(offset).deliveryCount());
        }
        return available(first, last);
    }

    /** The available runs in a range, after adding runs for its gaps. */
    private List<Run> available(long from, long last) {
        long first = Math.max(from, runs.startOffset());
        if (first > last) {
            return List.of();
        }
        for (long offset = first; offset <= last;) {
            Run run = runs.at(offset);
            offset = (run != null ? run : runs.add(offset, Math.min(last, runs.endOfGap(offset)))).last + 1;
        }
        List<Run> found = runs.carve(first, last);
        found.removeIf(run -> run.state != AVAILABLE);
        return found;
    }

    /** Finishes the offsets of a range that are not in use, and returns their number. */
    long skip(long first, long last) {
        long from = Math.max(first, startOffset());
        long count = 0;
        for (Run run : available(from, last)) {
            count += run.size();
            finish(run);
        }
        unlinked.remove(first, last, null);
        int removed = waiting.remove(from, last);
        if (removed > 0) { // as few ranges as possible, not one for each record
            hasSkipped = true;
            for (Run inUse : runs.carve(from, last)) {
                finished(from, inUse.first - 1);
                from = inUse.last + 1;
            }
            finished(from, last);
        }
        return count + removed;
    }

    /** Whether a record has been finished without a delivery since the last call. */
    boolean takeSkipped() {
        boolean skipped = hasSkipped;
        hasSkipped = false;
        return skipped;
    }

    /** The dead letters or copies of these records are written. */
    void archived(Run run) {
        hasSkipped = true;
        finish(run);
    }

    private void finished(long first, long last) {
        if (first <= last) {
            changes.add(StateRange.finished(first, last));
        }
    }

    /** Lets the records follow that have waited for these. */
    void durablyFinished(long first, long last) {
        if (mode.ordered()) {
            notDue.finished(first, last);
            keys.finish(first, last, followed::removed, offset -> {
                followed.withdraw(offset);
                waiting.unblock(offset, wallMs());
            });
        }
        waiting.priorities.finished(first, last);
        expiry.finished(first, last);
    }

    /** Frees the locks of all available runs, which a selector may never take. */
    void parkAvailable() {
        List<Run> available = new ArrayList<>(runs.all());
        available.removeIf(run -> run.state != AVAILABLE);
        available.forEach(run -> park(run, 0));
    }

    long heapBytes() {
        return waiting.heapBytes() + keys.heapBytes() + notDue.heapBytes() + expiry.heapBytes() + (mode.passing() ? passed.heapBytes() : 0);
    }
}
