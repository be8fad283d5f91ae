package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;

import java.util.function.LongPredicate;
import org.milena.protocol.jms.JmsFields;

/** Offsets by the priority of their records. A priority that no record has takes no memory. Not thread-safe. */
final class RankedOffsets {

    /** Stands for the highest priority of no records. */
    static final int NO_PRIORITY = -1;

    private final OffsetTable[] byPriority = new OffsetTable[JmsFields.MAX_PRIORITY + 1];

    void add(long offset, int priority) {
        if (byPriority[priority] == null) {
            byPriority[priority] = new OffsetTable(0);
        }
        byPriority[priority].add(offset);
    }

    void remove(long first, long last) {
        for (OffsetTable table : byPriority) {
            if (table != null) {
                table.remove(first, last, null);
            }
        }
    }

    /** The first offset of a priority from a given one on, or {@link OffsetTable#NONE}. */
    long next(int priority, long from) {
        return byPriority[priority] == null ? NONE : byPriority[priority].next(from);
    }

    /** Like {@link #next(int, long)}, but removes the offsets on the way that fail the test. */
    long next(int priority, long from, LongPredicate isCurrent) {
        long offset = next(priority, from);
        while (offset != NONE && !isCurrent.test(offset)) {
            byPriority[priority].remove(offset, offset, null);
            offset = next(priority, offset);
        }
        return offset;
    }

    int size() {
        int size = 0;
        for (OffsetTable table : byPriority) {
            size += table == null ? 0 : table.size();
        }
        return size;
    }
}
