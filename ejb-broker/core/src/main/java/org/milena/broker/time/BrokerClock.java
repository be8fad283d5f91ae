package org.milena.broker.time;

import java.util.OptionalLong;

/**
 * The time as the broker sees it; handed in, so that a simulation can hold it. There are two clocks: the wall clock tells dates and may
 * be set at any moment; the monotonic one tells how long something takes, and means nothing to another process.
 */
public interface BrokerClock {

    BrokerClock SYSTEM = new BrokerClock() {
        @Override public long millis() {
            return System.currentTimeMillis();
        }

        @Override public long nanoTime() {
            return System.nanoTime();
        }
    };

    /** Wall clock, milliseconds since the epoch: what goes into records and on disk. */
    long millis();

    /** Monotonic, nanoseconds: for deadlines and durations only. */
    long nanoTime();

    /** {@link #nanoTime} in milliseconds. */
    default long monotonicMillis() {
        return nanoTime() / 1_000_000;
    }

    /**
     * The moment of a date on the monotonic clock. Ask once, when the date is learnt, and count from the answer: then no later change of
     * the wall clock makes anything older or younger. A date in the future counts as now.
     */
    default long monotonicMillisOf(long dateMs) {
        return monotonicMillis() - Math.max(0, confirmed(millis()) - dateMs);
    }

    /** A reading of the wall clock, lowered to what a second clock confirms. Whatever is deleted by its age counts from this. */
    default long confirmed(long nowMs) {
        return nowMs;
    }

    /** The date for what expires by its age later. It is the wall clock's, unless a second clock shows that to be far behind. */
    default long stampMillis() {
        return millis();
    }

    /** Passes on what the second clock reads now, if there is one. */
    default void onHeartbeat(OptionalLong storeTimeMs) {
    }
}
