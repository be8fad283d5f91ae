package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;

import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.milena.broker.share.WaitingRecords.Stage;

/**
 * Removes the admitted records of a JMS queue or subscription whose expiration time has come, whatever they wait for. A record in use is left to its
 * member. Nothing is stored until a record is moved: the next leader reads the headers again. Not thread-safe.
 */
final class Expiry {

    private static final int RECORD_BYTES = 20;
    /** Finding the expired records looks at every chunk of the table, so it is not done more often than this. */
    private static final long SEARCH_INTERVAL_MS = 10;
    /** When to look again at a record that is in use or undecided. */
    private static final long RETRY_MS = 1_000;
    /** Bounds the time for which the share-partition's monitor is held. */
    private static final int MAX_RECORDS_PER_CALL = 20_000;
    /** Records take locks while they are moved, so an expiry topic that refuses them must not get all. */
    private static final int LOCKS_PER_MOVED_RECORD = 4;

    /** What becomes of an expired record. */
    enum Action { DISCARD, MOVE, LEAVE_TO_CONSUMERS }

    /** @param topic the destination's expiry topic, or null */
    record Policy(Action action, String topic) {
    }

    private final UnfinishedRecords records;
    private final OffsetTable timed = new OffsetTable(1);
    private final OffsetTable expired = new OffsetTable(0);
    /** Discarded or being moved, and not yet durably finished. */
    private final OffsetTable leaving = new OffsetTable(0);
    /** Null for a group whose records do not expire. */
    private Supplier<Policy> policy;
    private String lastTarget;
    /** No timed record expires earlier. */
    private long nextMs = NONE;
    private long nextSearchMs = Long.MIN_VALUE;

    Expiry(UnfinishedRecords records) {
        this.records = records;
    }

    void enable(Supplier<Policy> current) {
        policy = current;
    }

    /** @param expirationMs on the wall clock; 0 for never */
    void add(long offset, long expirationMs, long wallMs) {
        if (policy == null) {
            return;
        }
        if (expirationMs > wallMs) {
            timed.set(offset, 1, expirationMs);
            nextMs = Math.min(nextMs, expirationMs);
        } else if (expirationMs != 0) {
            expired.add(offset);
        }
    }

    boolean isEnabled() {
        return policy != null;
    }

    boolean isEmpty() {
        return timed.size() == 0 && expired.size() == 0;
    }

    /** Whether an expired record may still hold up its key, until a write has completed. */
    boolean isRemoving() {
        return leaving.size() > 0;
    }

    /** Where the records go that are being moved; null if they are to be discarded after all. */
    String target() {
        return policy != null && policy.get().action() == Action.DISCARD ? null : lastTarget;
    }

    void setTarget(String topic) {
        lastTarget = topic;
    }

    /** Whether a member may leave an expired record to {@link #removeReported}. */
    boolean takesReports() {
        return policy != null && policy.get().action() != Action.LEAVE_TO_CONSUMERS;
    }

    /** Removes records that their member has found to be expired. Returns false if that is left to consumers. */
    boolean removeReported(Run run) {
        Policy current = policy == null ? null : policy.get();
        if (current == null || current.action() == Action.LEAVE_TO_CONSUMERS) {
            return false;
        }
        LongStream.rangeClosed(run.first, run.last).forEach(leaving::add);
        if (current.action() == Action.DISCARD) {
            records.finish(run);
        } else {
            move(run, current.topic());
        }
        return true;
    }

    void removeExpired(long nowMs, int maxLocks) {
        if (isEmpty()) {
            return;
        }
        long wallMs = records.wallMs();
        if (nextMs <= wallMs && nextSearchMs <= nowMs) {
            nextSearchMs = nowMs + SEARCH_INTERVAL_MS;
            timed.removeValuesBelow(wallMs + 1, (offset, expirationMs) -> expired.add(offset));
            nextMs = timed.minValue();
        }
        Policy current = expired.size() == 0 ? null : policy.get();
        for (int count = 0; count < MAX_RECORDS_PER_CALL && expired.size() > 0 && hasRoom(current, maxLocks); count++) {
            long offset = expired.next(0);
            expired.remove(offset, offset, null);
            if (isRemovable(offset)) {
                remove(offset, current);
            } else if (records.next(offset) == offset) {
                add(offset, wallMs + RETRY_MS, wallMs);
            }
        }
    }

    private boolean hasRoom(Policy current, int maxLocks) {
        return switch (current.action()) {
            case DISCARD -> !records.changes.areMany();
            case MOVE -> records.runs.count(RecordState.ARCHIVING) < Math.max(1, maxLocks / LOCKS_PER_MOVED_RECORD);
            case LEAVE_TO_CONSUMERS -> false;
        };
    }

    private boolean isRemovable(long offset) {
        WaitingRecords.Entry entry = records.waiting.get(offset);
        if (entry != null) {
            return entry.stage() != Stage.UNDECIDED;
        }
        Run run = records.runs.at(offset);
        return run != null && run.state == RecordState.AVAILABLE;
    }

    private void remove(long offset, Policy current) {
        leaving.add(offset);
        if (current.action() == Action.DISCARD) {
            records.skip(offset, offset);
            return;
        }
        records.claim(offset, offset).forEach(run -> move(run, current.topic()));
    }

    private void move(Run run, String topic) {
        lastTarget = topic;
        run.failure = Run.Failure.EXPIRED;
        records.runs.move(run, RecordState.ARCHIVING);
    }

    void finished(long first, long last) {
        timed.remove(first, last, null);
        expired.remove(first, last, null);
        leaving.remove(first, last, null);
    }

    /** An estimate. */
    long heapBytes() {
        return (long) RECORD_BYTES * (timed.size() + expired.size());
    }
}
