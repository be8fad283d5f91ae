package org.milena.broker.share;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Links the unfinished records of each key in the order in which they are added. That is the order of their offsets, except for
 * {@link NotDueRecords}.
 * Only the first of a key may be delivered, and its {@link FollowedKeys}.
 *
 * <p>Keys are known by a hash of 64 bits. Two keys with the same hash would wait for each other, and each would still be in order. Not thread-safe.
 */
final class KeyOrder {

    private static final int HASH = 1;
    /** The next offset of the key plus one, shifted left past the two flags; 0 for none. */
    private static final int LINK = 2;
    private static final int FLAG_BITS = 2;
    private static final long FIRST = 1;
    private static final long FINISHED = 2;
    private static final int RECORD_BYTES = 32;
    private static final int KEY_BYTES = 80;

    private final OffsetTable records = new OffsetTable(2);
    private final Map<Long, Long> lastOffsets = new HashMap<>();

    /** Adds a record after all others of its key, and returns the previous one; {@link OffsetTable#NONE} if it is the first. */
    long add(long offset, long keyHash) {
        Long previous = lastOffsets.put(keyHash, offset);
        records.set(offset, HASH, keyHash);
        records.set(offset, LINK, previous == null ? FIRST : 0);
        if (previous != null) {
            records.set(previous, LINK, records.get(previous, LINK) | offset + 1 << FLAG_BITS);
        }
        return previous == null ? OffsetTable.NONE : previous;
    }

    /** The first record with a key from an offset on, or {@link OffsetTable#NONE}. */
    long nextRecord(long from) {
        return records.next(from);
    }

    /** The next record of this one's key, or {@link OffsetTable#NONE}. */
    long successor(long offset) {
        long next = records.contains(offset) ? records.get(offset, LINK) >>> FLAG_BITS : 0;
        return next == 0 ? OffsetTable.NONE : next - 1;
    }

    /** The record must be unfinished, and have a key. */
    long hash(long offset) {
        return records.get(offset, HASH);
    }

    /** Whether a record has a key of which an earlier record is unfinished. */
    boolean isBlocked(long offset) {
        return records.contains(offset) && (records.get(offset, LINK) & FIRST) == 0;
    }

    boolean hasUnfinished(long keyHash) {
        return lastOffsets.containsKey(keyHash);
    }

    /**
     * Removes records. They must be durably finished: otherwise the next leader could deliver one of them after its successor.
     *
     * @param removed  receives the records that no longer have an unfinished one before them
     * @param nowFirst receives the records that have become the first of their keys
     */
    void finish(long first, long last, LongConsumer removed, LongConsumer nowFirst) {
        for (long offset = records.next(first); offset <= last; offset = records.next(offset + 1)) {
            long link = records.get(offset, LINK);
            if ((link & FIRST) == 0) {
                records.set(offset, LINK, link | FINISHED);
            } else {
                removeFirst(offset, removed, nowFirst);
            }
        }
    }

    /** Also removes the successors that were finished out of turn, as by an operator. */
    private void removeFirst(long first, LongConsumer removed, LongConsumer nowFirst) {
        long offset = first;
        do {
            long next = successor(offset);
            if (next == OffsetTable.NONE) {
                lastOffsets.remove(records.get(offset, HASH));
            }
            records.remove(offset, offset, null);
            removed.accept(offset);
            offset = next;
        } while (offset != OffsetTable.NONE && (records.get(offset, LINK) & FINISHED) != 0);
        if (offset != OffsetTable.NONE) {
            records.set(offset, LINK, records.get(offset, LINK) | FIRST);
            nowFirst.accept(offset);
        }
    }

    /** An estimate. */
    long heapBytes() {
        return (long) RECORD_BYTES * records.size() + (long) KEY_BYTES * lastOffsets.size();
    }
}
