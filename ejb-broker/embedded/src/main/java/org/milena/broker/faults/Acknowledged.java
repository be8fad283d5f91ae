package org.milena.broker.faults;

import java.util.Arrays;

/** The offsets that one producer was told for its records, by their numbers. Eight bytes each: a run may take hours. */
final class Acknowledged {

    private static final long NONE = -1;

    private long[] offsets = new long[1 << 10];

    Acknowledged() {
        Arrays.fill(offsets, NONE);
    }

    synchronized void put(int number, long offset) {
        if (number >= offsets.length) {
            int length = offsets.length;
            offsets = Arrays.copyOf(offsets, Math.max(2 * length, number + 1));
            Arrays.fill(offsets, length, offsets.length, NONE);
        }
        offsets[number] = offset;
    }

    /** Negative when the record was not acknowledged. */
    synchronized long get(int number) {
        return number < offsets.length ? offsets[number] : NONE;
    }

    /** How many records of a partition were acknowledged, which has the numbers that leave this remainder. */
    synchronized int count(int partition, int partitions) {
        int count = 0;
        for (int number = partition; number < offsets.length; number += partitions) {
            count += offsets[number] == NONE ? 0 : 1;
        }
        return count;
    }
}
