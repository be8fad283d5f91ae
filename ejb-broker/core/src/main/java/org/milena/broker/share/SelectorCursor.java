package org.milena.broker.share;

import org.milena.protocol.selector.Selector;

/**
 * How far one member's selector has examined the ready records of a share-partition, so that it reads a record that does not match only once. Not
 * thread-safe.
 */
final class SelectorCursor {

    /** With more records to revisit, the cursor moves back instead. */
    private static final int MAX_REVISITS = 4096;

    /** What the selector demands of its index; null if it has none, so that every ready record is a candidate. */
    final SelectorIndex.Value value;

    private final Selector selector;
    private final OffsetTable ready;
    private final Priorities priorities;
    /** Records below the position that have become ready since it passed them. */
    private final OffsetTable revisits = new OffsetTable(0);
    /** May include records that another member has taken since. */
    private final RankedOffsets matches = new RankedOffsets();
    /** All other candidates below it have been examined. */
    private long position;
    long lastUsedMs;

    /** @param ready a live view, which the cursor does not change */
    SelectorCursor(Selector selector, OffsetTable ready, Priorities priorities, SelectorIndex.Value value) {
        this.value = value;
        this.selector = selector;
        this.ready = ready;
        this.priorities = priorities;
    }

    boolean hasSelector(Selector other) {
        return selector == other || selector.text().equals(other.text());
    }

    void becameReady(long offset) {
        if (offset < position) {
            revisits.add(offset);
            if (revisits.size() > MAX_REVISITS) {
                position = revisits.next(0);
                revisits.clear();
            }
        }
    }

    /** The first ready record of a priority from an offset on that is known to match, or {@link OffsetTable#NONE}. */
    long nextMatch(int priority, long from) {
        return matches.next(priority, from, ready::contains);
    }

    /** The first ready record from an offset on that has not been examined, or {@link OffsetTable#NONE}. */
    long nextUnexamined(long from) {
        long next = Math.min(revisits.nextIn(ready, from), nextCandidate(Math.max(from, position)));
        return value == null ? next : Math.min(next, value.index().nextUnread(from));
    }

    private long nextCandidate(long from) {
        return value == null ? ready.next(from) : value.nextCandidate(from);
    }

    void examined(InspectedRecords records) {
        for (int i = 0; i < records.size(); i++) {
            if (records.matches(i) && ready.contains(records.offset(i))) {
                matches.add(records.offset(i), priorities.of(records.offset(i)));
            }
        }
        revisits.remove(records.firstOffset(), records.lastOffset(), null);
        if (nextCandidate(position) >= records.firstOffset()) {
            position = Math.max(position, records.lastOffset() + 1);
        }
    }
}
