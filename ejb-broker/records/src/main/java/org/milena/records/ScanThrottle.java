package org.milena.records;

import java.util.concurrent.TimeUnit;

/** Pauses a search between fetches, so that a long scan does not use a whole processor core or all of the disk's bandwidth. */
@FunctionalInterface
interface ScanThrottle {

    /** Sleeps three times as long as the last fetch took, up to one second, so that a search is active for about a quarter of the time. */
    ScanThrottle QUARTER_DUTY_CYCLE = workedNanos -> TimeUnit.NANOSECONDS.sleep(Math.min(3 * workedNanos, TimeUnit.SECONDS.toNanos(1)));

    /** @param workedNanos the time spent fetching and filtering the last page */
    void pause(long workedNanos) throws InterruptedException;
}
