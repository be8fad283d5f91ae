package org.milena.jms.source;

import java.util.concurrent.TimeUnit;

/**
 * Decides how many records to acquire before they are asked for: about what the consumers have lately taken in 50 ms. Slow consumers therefore hold
 * nothing that another process could work on. Not thread-safe.
 */
final class ReadAhead {

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** So many records in a period cause no read-ahead yet. */
    private static final int FREE_TAKES = 8;

    /** In the first period, the takes so far are extrapolated to its length, by at most this factor. */
    private static final int MAX_EXTRAPOLATION = 8;

    private final int limit;
    private long periodStartNanos;
    private int current;
    private int previous;

    ReadAhead(int limit, long nowNanos) {
        this.limit = limit;
        this.periodStartNanos = nowNanos;
    }

    void taken(long nowNanos) {
        advance(nowNanos);
        if (previous == 0 && current == 0) {
            periodStartNanos = nowNanos;
        }
        current++;
    }

    int size(long nowNanos) {
        advance(nowNanos);
        long elapsedNanos = Math.max(nowNanos - periodStartNanos, PERIOD_NANOS / MAX_EXTRAPOLATION);
        long perPeriod = previous > 0 ? Math.max(previous, current) - FREE_TAKES : (current - FREE_TAKES) * PERIOD_NANOS / elapsedNanos;
        return (int) Math.max(0, Math.min(limit, perPeriod / 2));
    }

    void reset() {
        previous = 0;
        current = 0;
    }

    private void advance(long nowNanos) {
        long elapsed = nowNanos - periodStartNanos;
        if (elapsed >= PERIOD_NANOS) {
            previous = elapsed < 2 * PERIOD_NANOS ? current : 0;
            current = 0;
            periodStartNanos = nowNanos;
        }
    }
}
