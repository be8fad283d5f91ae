package org.milena.broker.share;

import org.milena.broker.group.share.state.PendingRange;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.share.WaitingRecords.Stage;

/**
 * The locks on records that an operator is moving. Such a lock is no delivery: it does not expire and does not count, and if the move fails, the
 * record waits again for its time and its key. Each locked record is a run of its own. All methods need the monitor of the share-partition.
 */
final class OperatorLocks {

    /** No member can have this id. */
    static final String MEMBER = "";

    private OperatorLocks() {
    }

    static boolean holds(Run run) {
        return MEMBER.equals(run.member);
    }

    /**
     * Locks a record that is not in use.
     *
     * @param headerDueMs the time in its header, which counts if no fetch has read it yet
     */
    static Run lock(InFlightRecords inFlight, long offset, long headerDueMs) {
        UnfinishedRecords records = inFlight.unfinished();
        WaitingRecords.Entry entry = records.waiting.get(offset);
        boolean unread = entry == null ? records.runs.at(offset) == null : entry.stage() == Stage.UNREAD;
        Run run = (unread ? inFlight.claimUnread(offset, offset) : records.claim(offset, offset)).get(0);
        run.dueMs = entry == null ? 0 : entry.dueMs();
        boolean headerDecides = unread && records.mode.delayed() && run.deliveryCount == 0 && run.dueMs == 0;
        if (headerDecides && headerDueMs > records.wallMs()) {
            run.dueMs = headerDueMs;
            records.changes.add(StateRange.waiting(offset, offset, 0, headerDueMs));
        }
        run.member = MEMBER;
        run.awaitsDeadLetter = false;
        run.follows = false;
        records.runs.move(run, RecordState.ACQUIRED);
        records.runs.setDeadline(run, Long.MAX_VALUE);
        return run;
    }

    /** Restores the locks in a pending range of the stored state. Only an operator accepts a record that is not due, without a new delivery. */
    static void resume(InFlightRecords inFlight, PendingRange range, PendingAcknowledgement pending) {
        UnfinishedRecords records = inFlight.unfinished();
        for (long offset = records.waiting.next(range.firstOffset()); offset <= range.lastOffset(); offset = records.waiting.next(offset + 1)) {
            WaitingRecords.Entry entry = records.waiting.get(offset);
            boolean wasDelivered = range.deliveryCount() > Math.max(1, entry.deliveryCount()); // The coordinator stores at least 1.
            if (!wasDelivered && !WaitingRecords.isDue(entry.dueMs(), records.wallMs())) {
                Run run = lock(inFlight, offset, 0);
                run.pending = pending;
                records.runs.move(run, RecordState.PENDING);
            }
        }
    }

    static void release(UnfinishedRecords records, Run run) {
        run.member = null;
        run.follows = records.mode.ordered(); // It may have been locked out of turn.
        records.park(run, run.dueMs);
    }
}
