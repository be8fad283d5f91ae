package org.milena.records;

import java.util.concurrent.TimeUnit;

/** Keeps those who read much from taking a whole processor core, or all of the disk. */
@FunctionalInterface
interface Pace {

    /** After each page a search rests three times as long as the page took: it works a quarter of the time. */
    Pace QUARTER = worked -> TimeUnit.NANOSECONDS.sleep(Math.min(3 * worked, TimeUnit.SECONDS.toNanos(1)));

    /** @param worked nanoseconds */
    void rest(long worked) throws InterruptedException;
}
