package org.milena.broker.faults;

import java.util.Arrays;

/**
 * The acknowledged offsets of one producer's records, indexed by record number. The producer numbers its records from 0 in the order of sending. Each
 * record takes only eight bytes, because a test may run for hours.
 */
final class AcknowledgedOffsets {

    private static final long NONE = -1;

    private long[] offsets = new long[1 << 10];

    AcknowledgedOffsets() {
        Arrays.fill(offsets, NONE);
    }

    /** Stores the offset at which the record with this number was acknowledged. */
    synchronized void put(int number, long offset) {
        if (number >= offsets.length) {
            int length = offsets.length;
            offsets = Arrays.copyOf(offsets, Math.max(2 * length, number + 1));
            Arrays.fill(offsets, length, offsets.length, NONE);
        }
        offsets[number] = offset;
    }

    /** Returns the record's offset, or a negative value if the record was not acknowledged. */
    synchronized long get(int number) {
        return number < offsets.length ? offsets[number] : NONE;
    }

    /** Returns the number of acknowledged records in a partition. A record's partition is its number modulo the number of partitions. */
    synchronized int count(int partition, int partitions) {
        int count = 0;
        for (int number = partition; number < offsets.length; number += partitions) {
            count += offsets[number] == NONE ? 0 : 1;
        }
        return count;
    }
}
