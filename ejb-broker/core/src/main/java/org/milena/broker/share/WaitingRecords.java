package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;

import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import org.milena.broker.group.share.state.StateRange;

/**
 * The unfinished records of a share-partition that take no lock, with what each one waits for. A record costs about 20 bytes. Not thread-safe.
 *
 * <p>A record moves only forward through the {@link Stage}s, and may skip any of them. It leaves when it is acquired or finished. Only
 * {@link #withhold} and {@link #block} move records back.
 */
final class WaitingRecords {

    /** What a record waits for. */
    enum Stage {
        /** To be read from the log, because the stored state does not have its key or its delivery time. */
        UNREAD,
        /** For the end of the transaction that wrote it. */
        UNDECIDED,
        /** For an earlier record of its key. */
        BLOCKED,
        /** For its delivery time, or the end of its backoff. */
        DELAYED,
        /** For a member that takes it. */
        READY
    }

    /** A record's stage, delivery count and {@linkplain StateRange#dueMs due time}. */
    record Entry(Stage stage, int deliveryCount, long dueMs) {
    }

    /** A row's value is its due time, and then its delivery count in these bits. */
    private static final int COUNT_BITS = 16;
    private static final int COUNT_MASK = (1 << COUNT_BITS) - 1;
    private static final int RECORD_BYTES = 20;
    /** Finding the records that are due looks at every chunk of the table, so it is not done more often than this. */
    private static final long PROMOTION_INTERVAL_MS = 10;

    private final Map<Stage, OffsetTable> stages = new EnumMap<>(Stage.class);
    private final OffsetTable undecided = new OffsetTable(1);
    private final OffsetTable delayed = new OffsetTable(1);
    private final OffsetTable ready = new OffsetTable(1);
    final Priorities priorities = new Priorities(ready);
    /** See {@link RecordDispatcher#takeMembersWithNews}. */
    final Set<String> membersWithNews = new LinkedHashSet<>();
    final SelectorCursors cursors = new SelectorCursors(ready, priorities, membersWithNews::add);
    private final OffsetTable.Visitor uncount = (offset, value) -> count(value, -1);
    private int size;
    private int redeliveries;
    private int withoutValidTime;
    /** No delayed record is due earlier. */
    private long nextDueMs = NONE;
    private long nextPromotionMs = Long.MIN_VALUE;

    WaitingRecords() {
        stages.put(Stage.UNREAD, new OffsetTable(1));
        stages.put(Stage.UNDECIDED, undecided);
        stages.put(Stage.BLOCKED, new OffsetTable(1));
        stages.put(Stage.DELAYED, delayed);
        stages.put(Stage.READY, ready);
    }

    int size() {
        return size;
    }

    int size(Stage stage) {
        return stages.get(stage).size();
    }

    /** The number of records that have been delivered before. */
    int redeliveries() {
        return redeliveries;
    }

    /** The number of records that are {@link StateRange#NEVER} due. */
    int withoutValidTime() {
        return withoutValidTime;
    }

    /** An estimate. */
    long heapBytes() {
        return (long) RECORD_BYTES * size + priorities.heapBytes() + cursors.heapBytes();
    }

    /** The first record from an offset on, or {@link OffsetTable#NONE}. */
    long next(long from) {
        long next = NONE;
        if (size > 0) {
            for (OffsetTable table : stages.values()) {
                next = Math.min(next, table.next(from));
            }
        }
        return next;
    }

    /** Like {@link #next(long)}, without the undecided records. */
    long nextDecided(long from) {
        long next = NONE;
        for (OffsetTable table : stages.values()) {
            next = table == undecided ? next : Math.min(next, table.next(from));
        }
        return next;
    }

    long next(Stage stage, long from) {
        return stages.get(stage).next(from);
    }

    /** Null if the record is not waiting. */
    Entry get(long offset) {
        for (Map.Entry<Stage, OffsetTable> stage : stages.entrySet()) {
            if (stage.getValue().contains(offset)) {
                long value = stage.getValue().get(offset, 1);
                return new Entry(stage.getKey(), (int) value & COUNT_MASK, value >>> COUNT_BITS);
            }
        }
        return null;
    }

    /** The delivery count of a ready record. */
    int deliveryCount(long offset) {
        return (int) ready.get(offset, 1) & COUNT_MASK;
    }

    /** Adds a record that is not waiting yet. */
    void add(long offset, Stage stage, int deliveryCount, long dueMs) {
        long value = dueMs << COUNT_BITS | deliveryCount;
        stages.get(stage).set(offset, 1, value);
        count(value, 1);
        if (stage == Stage.DELAYED) {
            nextDueMs = Math.min(nextDueMs, dueMs);
        } else if (stage == Stage.READY) {
            priorities.becameReady(offset);
            cursors.becameReady(offset);
        }
    }

    /** Adds a record that waits at most for its time. */
    void addUnblocked(long offset, int deliveryCount, long dueMs, long wallMs) {
        add(offset, isDue(dueMs, wallMs) ? Stage.READY : Stage.DELAYED, deliveryCount, dueMs);
    }

    static boolean isDue(long dueMs, long wallMs) {
        return dueMs <= wallMs || dueMs == StateRange.BY_OPERATOR;
    }

    /** Has no effect unless the record is blocked. */
    void unblock(long offset, long wallMs) {
        stages.get(Stage.BLOCKED).remove(offset, offset, (same, value) -> moveOn(offset, value, wallMs));
    }

    /** Has no effect unless the record is delayed. */
    void block(long offset) {
        delayed.remove(offset, offset, (same, value) -> stages.get(Stage.BLOCKED).set(offset, 1, value));
    }

    /** Makes the records of a range undecided, except the unread ones. */
    void withhold(long first, long last) {
        OffsetTable.Visitor move = (offset, value) -> undecided.set(offset, 1, value);
        stages.get(Stage.BLOCKED).remove(first, last, move);
        delayed.remove(first, last, move);
        ready.remove(first, last, move);
    }

    /** Moves the undecided records of a range on, because their transaction has committed. */
    void release(long first, long last, LongPredicate isBlocked, long wallMs) {
        undecided.remove(first, last, (offset, value) -> {
            if (isBlocked.test(offset)) {
                stages.get(Stage.BLOCKED).set(offset, 1, value);
            } else {
                moveOn(offset, value, wallMs);
            }
        });
    }

    private void moveOn(long offset, long value, long wallMs) {
        count(value, -1);
        addUnblocked(offset, (int) value & COUNT_MASK, value >>> COUNT_BITS, wallMs);
    }

    /** Returns the number of records that were removed. */
    int remove(long first, long last) {
        int before = size;
        if (size > 0) {
            stages.values().forEach(table -> table.remove(first, last, uncount));
            cursors.removed(first, last);
        }
        return before - size;
    }

    private void count(long value, int change) {
        size += change;
        redeliveries += (value & COUNT_MASK) != 0 ? change : 0;
        withoutValidTime += value >>> COUNT_BITS == StateRange.NEVER ? change : 0;
    }

    // ---- time

    /** Makes the records ready that are due. */
    void promote(long nowMs, long wallMs) {
        if (nextDueMs <= wallMs && nextPromotionMs <= nowMs) {
            nextPromotionMs = nowMs + PROMOTION_INTERVAL_MS;
            delayed.removeValuesBelow(wallMs + 1 << COUNT_BITS, (offset, value) -> moveOn(offset, value, wallMs));
            nextDueMs = earliestDueMs();
        }
    }

    /** When to call {@link #promote}, on the monotonic clock; {@link Long#MAX_VALUE} for never. */
    long nextPromotionMs(long nowMs, long wallMs) {
        return nextDueMs == NONE ? NONE : Math.max(nextPromotionMs, nowMs + nextDueMs - wallMs);
    }

    /** The wall-clock time at which the first delayed record is due; {@link Long#MAX_VALUE} if none is. */
    long earliestDueMs() {
        long dueMs = delayed.minValue() >>> COUNT_BITS;
        return dueMs >= StateRange.NEVER ? NONE : dueMs;
    }
}
