package org.milena.broker.metrics;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * A log-linear histogram of the durations in a sliding window of up to {@value #MINUTES} minutes. Each power of two is split into
 * {@value #SUB_BUCKETS} buckets of equal width, so a quantile is usually off by a few percent and at most by one bucket width. Recording takes no
 * lock and allocates nothing.
 */
final class LatencyWindow {

    /** @param count the number of durations in the window; if it is 0, the other values are meaningless */
    record Summary(long count, double medianMs, double p99Ms, double maxMs) {
        static final Summary NONE = new Summary(0, 0, 0, 0);
    }

    static final int MINUTES = 5;
    private static final int SUB_BUCKETS = 8;
    private static final int SUB_BUCKET_BITS = 3;
    /** The resolution is 2^UNIT_BITS ns, about a microsecond. */
    private static final int UNIT_BITS = 10;
    /** Covers at least 2^40 ns, about 18 minutes. */
    private static final int BUCKETS = (40 - UNIT_BITS + 1) * SUB_BUCKETS;

    /** The number of durations in each bucket since this object was created. The window's counts are differences of these. */
    private final LongAdder[] counts = new LongAdder[BUCKETS];
    private final AtomicLong currentMaxNanos = new AtomicLong();

    /** Ring buffers of the cumulative counts at the end of each minute, and of each minute's maximum. Guarded by this. */
    private final long[][] countsByMinute = new long[MINUTES][BUCKETS];
    private final long[] maxNanosByMinute = new long[MINUTES];
    private int oldestSlot;

    LatencyWindow() {
        for (int i = 0; i < BUCKETS; i++) {
            counts[i] = new LongAdder();
        }
    }

    void record(long nanos) {
        counts[bucket(nanos)].increment();
        if (nanos > currentMaxNanos.get()) {
            currentMaxNanos.accumulateAndGet(nanos, Math::max);
        }
    }

    static int bucket(long nanos) {
        long units = nanos >> UNIT_BITS;
        if (units < SUB_BUCKETS) {
            return (int) Math.max(0, units);
        }
        int doublings = Long.SIZE - 1 - Long.numberOfLeadingZeros(units) - SUB_BUCKET_BITS;
        return Math.min(BUCKETS - 1, doublings * SUB_BUCKETS + (int) (units >> doublings));
    }

    /** Returns the lower bound of a bucket. */
    static long floorNanos(int bucket) {
        int doublings = Math.max(0, bucket / SUB_BUCKETS - 1);
        return (long) (bucket - doublings * SUB_BUCKETS) << doublings + UNIT_BITS;
    }

    synchronized void nextMinute() {
        for (int i = 0; i < BUCKETS; i++) {
            countsByMinute[oldestSlot][i] = counts[i].sum();
        }
        maxNanosByMinute[oldestSlot] = currentMaxNanos.getAndSet(0);
        oldestSlot = (oldestSlot + 1) % MINUTES;
    }

    synchronized Summary summary() {
        long[] windowCounts = new long[BUCKETS];
        long count = 0;
        for (int i = 0; i < BUCKETS; i++) {
            windowCounts[i] = counts[i].sum() - countsByMinute[oldestSlot][i];
            count += windowCounts[i];
        }
        long max = currentMaxNanos.get();
        for (int i = 1; i < MINUTES; i++) { // skips the oldest minute, which ended when the window began
            max = Math.max(max, maxNanosByMinute[(oldestSlot + i) % MINUTES]);
        }
        return count == 0 ? Summary.NONE
                : new Summary(count, quantileMs(windowCounts, count, 0.5, max), quantileMs(windowCounts, count, 0.99, max), max / 1e6);
    }

    /** Returns the quantile, interpolated linearly within its bucket. */
    private static double quantileMs(long[] windowCounts, long count, double quantile, long max) {
        double rank = quantile * count;
        long below = 0;
        int i = 0;
        while (below + windowCounts[i] < rank) {
            below += windowCounts[i++];
        }
        double nanos = floorNanos(i) + (floorNanos(i + 1) - floorNanos(i)) * (rank - below) / windowCounts[i];
        return Math.min(nanos, max) / 1e6;
    }
}
