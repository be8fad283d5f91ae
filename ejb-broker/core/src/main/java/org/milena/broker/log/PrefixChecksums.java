package org.milena.broker.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The checksums of some prefixes of a segment. Two of them vouch for the batches in between, so a copy of a few batches need not read the whole
 * segment. They are only in memory, and come from the appends or from the scrub. Thread-safe.
 */
final class PrefixChecksums {

    /** The distance doubles whenever there are this many. */
    private static final int MAX_PREFIXES = 256;
    private static final int MIN_DISTANCE = 64 << 10;
    private static final long[] NONE = {};

    /** @param checksum see {@link SegmentChecksums#batches} */
    record Prefix(int size, long checksum) {

        static final Prefix EMPTY = new Prefix(0, 0);
    }

    /** Pairs of a size and a checksum, ascending. */
    private long[] entries = NONE;
    private int count;
    private int distance = MIN_DISTANCE;
    /** Whether they reach back to the segment's beginning. */
    private boolean isComplete;
    /** Where the latest copy has stopped, and how far its check has looked ahead. */
    private int copiedTo;
    private Prefix checked = Prefix.EMPTY;

    /** Notes the checksum of the batches before a position. Position 0 discards all others. */
    synchronized void add(int size, long checksum) {
        if (size == 0) {
            clear();
            isComplete = true;
        } else if (checksum != SegmentChecksums.UNKNOWN && size - get(count - 1).size() >= distance) {
            append(size, checksum);
        }
    }

    private void append(int size, long checksum) {
        if (count == MAX_PREFIXES) {
            count /= 2;
            distance *= 2;
            for (int index = 0; index < count; index++) {
                System.arraycopy(entries, 4 * index, entries, 2 * index, 2);
            }
        } else if (2 * count == entries.length) {
            entries = Arrays.copyOf(entries, Math.max(2, 4 * count));
        }
        entries[2 * count] = size;
        entries[2 * count++ + 1] = checksum;
    }

    /** Takes over the prefixes of a check that has confirmed the segment's checksum, and keeps those of later appends. */
    synchronized void complete(PrefixChecksums confirmed) {
        List<Prefix> all = Stream.of(List.of(Prefix.EMPTY), confirmed.toList(), toList()).flatMap(List::stream).toList();
        all.forEach(prefix -> add(prefix.size(), prefix.checksum()));
    }

    private synchronized List<Prefix> toList() {
        List<Prefix> all = new ArrayList<>(count);
        for (int index = 0; index < count; index++) {
            all.add(get(index));
        }
        return all;
    }

    synchronized void clear() {
        entries = NONE;
        count = 0;
        distance = MIN_DISTANCE;
        isComplete = false;
        noteCopy(0, Prefix.EMPTY);
    }

    synchronized boolean isComplete() {
        return isComplete;
    }

    synchronized void noteCopy(int end, Prefix checkedPrefix) {
        copiedTo = end;
        checked = checkedPrefix;
    }

    /** Where the check of a copy from this position begins. Only a copy that continues the latest one relies on that one's check. */
    synchronized Prefix startFor(int position) {
        if (position == copiedTo && position > 0) {
            return checked;
        }
        int index = count - 1;
        while (index >= 0 && entries[2 * index] > position) {
            index--;
        }
        return get(index);
    }

    /** The shortest prefix of at least this size, or null. */
    synchronized Prefix ceiling(int size) {
        for (int index = 0; index < count; index++) {
            if (entries[2 * index] >= size) {
                return get(index);
            }
        }
        return null;
    }

    private Prefix get(int index) {
        return index < 0 ? Prefix.EMPTY : new Prefix((int) entries[2 * index], entries[2 * index + 1]);
    }
}
