package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;
import static org.milena.protocol.jms.JmsFields.DEFAULT_PRIORITY;

import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.share.WaitingRecords.Stage;

/**
 * Decides what the leader reads of a backlog before a fetch reaches it: to find higher priorities, expired records, invalid delivery times, and the
 * keys behind a busy one. Not thread-safe.
 *
 * <p>Admitting a record takes heap, and most backlogs have neither priorities nor expiration times. A long backlog is therefore first
 * <em>scanned</em>, which keeps only the last offset of each kind, and is admitted only that far.
 */
final class LookAhead {

    /** A backlog of up to this many offsets is admitted without a scan, so that its records are read once. */
    private static final int SHORT_BACKLOG = 1_000;

    /** What to read next. */
    record Step(long offset, boolean admits) {
    }

    private final UnfinishedRecords records;
    private int limit;
    /** The records below it have been scanned or admitted. */
    private long scannedEnd;
    private long lastWithPriority = -1;
    private long lastWithExpiration = -1;
    private long lastWithInvalidTime = -1;
    /** The next fetch begins here, so that a busy key below does not hide the other keys; {@link OffsetTable#NONE} to begin at the lowest record. */
    private long otherKeysFrom = NONE;

    LookAhead(UnfinishedRecords records) {
        this.records = records;
    }

    /** @param maxWaiting the number of waiting records up to which it admits */
    void configure(int maxWaiting) {
        limit = maxWaiting;
    }

    /** How many more records may be admitted. */
    long room() {
        return Math.max(0, limit - admitted());
    }

    private int admitted() {
        return records.waiting.size() - records.waiting.size(Stage.UNREAD);
    }

    /** Whether loading the state again would repeat a scan. */
    boolean isAhead() {
        return scannedEnd > records.firstUnread();
    }

    /** What to read before a fetch acquires records; null for nothing. */
    Step beforeFetch(long bound) {
        boolean seeksOtherKeys = otherKeysFrom != NONE && records.waiting.next(Stage.READY, otherKeysFrom) == NONE;
        if (!records.mode.prioritized() && !seeksOtherKeys) {
            return null;
        }
        long unread = records.firstUnread();
        boolean isShort = bound - unread + admitted() <= SHORT_BACKLOG;
        boolean mayOvertake = unread <= lastWithPriority || records.waiting.priorities.differ();
        return step(unread, bound, seeksOtherKeys || isShort || mayOvertake);
    }

    /** What to read so that all expiration times are known; null for nothing. */
    Step forExpiry(long bound) {
        long unread = records.firstUnread();
        return step(unread, bound, unread <= lastWithExpiration);
    }

    /** What to read so that all invalid delivery times are known; null for nothing. */
    Step forInvalidTimes(long bound) {
        long unread = records.firstUnread();
        return records.mode.delayed() ? step(unread, bound, unread <= lastWithInvalidTime) : null;
    }

    /**
     * What to read after the state was loaded, to know what its records wait for; null for nothing. Records that wait for their keys are not
     * stored, so it goes on as a fetch would, until a record is ready.
     */
    Step forStatistics(long bound) {
        WaitingRecords waiting = records.waiting;
        boolean isUnknown = waiting.size(Stage.UNREAD) > 0 || waiting.size() > 0 && waiting.size(Stage.READY) == 0;
        return isUnknown && records.mode.readsRecords() ? step(records.firstUnread(), bound, true) : null;
    }

    private Step step(long unread, long bound, boolean admits) {
        long offset = admits ? unread : Math.max(unread, scannedEnd);
        return offset < bound && room() > 0 && !records.changes.areMany() ? new Step(offset, admits) : null;
    }

    /** Whether every record below the bound is admitted, or is known not to expire. */
    boolean knowsExpirations(long bound) {
        long unread = records.firstUnread();
        return unread > lastWithExpiration && Math.max(unread, scannedEnd) >= bound;
    }

    void scanned(InspectedRecords inspected) {
        for (int index = 0; index < inspected.size(); index++) {
            if (inspected.priority(index) != DEFAULT_PRIORITY) {
                lastWithPriority = inspected.offset(index);
            }
            if (inspected.expirationMs(index) != 0) {
                lastWithExpiration = inspected.offset(index);
            }
            if (inspected.dueMs(index) == StateRange.NEVER) {
                lastWithInvalidTime = inspected.offset(index);
            }
        }
        scannedUpTo(inspected.lastOffset() + 1);
    }

    /** @param end exclusive */
    void scannedUpTo(long end) {
        scannedEnd = Math.max(scannedEnd, end);
    }

    /** A fetch that began at the lowest record has room left, although records wait for their keys. */
    void turnToOtherKeys(long from) {
        otherKeysFrom = from;
    }

    /** Returns the offset of {@link #turnToOtherKeys} once, so that the busy key has every other turn. */
    long takeOtherKeysTurn() {
        long from = otherKeysFrom;
        otherKeysFrom = NONE;
        return from;
    }
}
