package org.milena.broker.share;

import java.util.ArrayList;
import java.util.List;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.share.WaitingRecords.Stage;

/** Rebuilds the waiting records of a share-partition from its stored state. Keys, outcomes and due times that are not stored need the log. */
final class StateRestorer {

    /** A longer gap between two ranges takes less memory as a gap of the {@link RunMap}. An operator can cause one of any length. */
    private static final int MAX_LISTED_GAP = 64;

    private final UnfinishedRecords records;
    private final int deliveryCountLimit;
    private final long wallMs;
    private final List<StateRange> failed = new ArrayList<>();
    /** The offsets from {@code listedFrom} up to {@code position} are finished or waiting, and not yet in the run map. */
    private long listedFrom;
    private long position;

    private StateRestorer(UnfinishedRecords records, int deliveryCountLimit) {
        this.records = records;
        this.deliveryCountLimit = deliveryCountLimit;
        this.wallMs = records.wallMs();
        this.listedFrom = records.startOffset();
        this.position = listedFrom;
    }

    /** Returns the ranges that were rejected or have reached the delivery limit. They are waiting too, and the caller must archive them. */
    static List<StateRange> restore(ShareState state, UnfinishedRecords records, int deliveryCountLimit) {
        StateRestorer restorer = new StateRestorer(records, deliveryCountLimit);
        state.forEachRange(restorer::add);
        restorer.closeListed();
        return restorer.failed;
    }

    private void add(StateRange range) {
        if (range.firstOffset() - position > MAX_LISTED_GAP) {
            closeListed();
            listedFrom = range.firstOffset();
        } else {
            list(position, range.firstOffset() - 1, 0, 0);
        }
        if (!range.finished()) {
            list(range.firstOffset(), range.lastOffset(), range.deliveryCount() % InFlightRecords.REJECTED_COUNT, range.dueMs());
            // A record in a backoff had not reached the limit, which has been lowered since. It gets one more delivery, as at the last leader.
            if (range.deliveryCount() >= (range.dueMs() == 0 ? deliveryCountLimit : InFlightRecords.REJECTED_COUNT)) {
                failed.add(range);
            }
        }
        position = range.lastOffset() + 1;
    }

    private void list(long first, long last, int deliveryCount, long storedDueMs) {
        QueueOptions mode = records.mode;
        long dueMs = deliveryCount > 0 || mode.delayed() ? storedDueMs : 0;
        for (long offset = first; offset <= last; offset++) {
            if (mode.ordered() || mode.passing() || mode.prioritized() || mode.delayed() && deliveryCount == 0 && dueMs == 0) {
                records.waiting.add(offset, Stage.UNREAD, deliveryCount, dueMs);
            } else {
                records.waiting.addUnblocked(offset, deliveryCount, dueMs, wallMs);
            }
        }
    }

    private void closeListed() {
        records.runs.pass(listedFrom, position - 1);
    }
}
