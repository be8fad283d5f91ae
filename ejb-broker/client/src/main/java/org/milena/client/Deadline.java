package org.milena.client;

import java.util.concurrent.TimeUnit;

/** A moment until which a caller waits. */
final class Deadline {

    private final long millis;
    private final boolean oneAttempt;
    private final boolean fixed;
    private long at;
    private long throttledUntil;
    private long throttledNanos;

    private Deadline(long millis, boolean oneAttempt, boolean fixed) {
        this.millis = millis;
        this.oneAttempt = oneAttempt;
        this.fixed = fixed;
        this.throttledUntil = System.nanoTime();
        this.at = throttledUntil + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    static Deadline after(long millis) {
        return new Deadline(millis, false, false);
    }

    /** Answers are waited for so long, but nothing is repeated: where others pause before the next attempt, this one is over. For a caller who comes again. */
    static Deadline ofOneAttempt(long millis) {
        return new Deadline(millis, true, false);
    }

    /** A deadline that throttling does not extend. */
    static Deadline fixed(long millis) {
        return new Deadline(millis, false, true);
    }

    /** This one, or an earlier one after so many milliseconds. */
    Deadline within(long atMostMillis) {
        return remainingNanos() <= TimeUnit.MILLISECONDS.toNanos(atMostMillis) ? this : new Deadline(atMostMillis, oneAttempt, fixed);
    }

    /** Moves this deadline by a period in which a quota holds up the caller's request. Overlapping periods count once. */
    void excludeThrottling(long fromNanos, long untilNanos) {
        long added = Math.min(untilNanos - fromNanos, untilNanos - throttledUntil);
        if (added > 0 && !fixed) {
            at += added;
            throttledNanos += added;
            throttledUntil = untilNanos;
        }
    }

    /** By how much quotas have moved this deadline. */
    long throttledNanos() {
        return throttledNanos;
    }

    long remainingNanos() {
        return Math.max(0, at - System.nanoTime());
    }

    boolean over() {
        return remainingNanos() == 0;
    }

    /** How long it was when it began, for messages. */
    long millis() {
        return millis;
    }

    /**
     * Waits before the next attempt, never beyond the deadline.
     *
     * @throws ClientException the thread was interrupted
     */
    void pause(long pauseMillis) throws ClientException {
        if (oneAttempt) {
            at = System.nanoTime();
            return;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(Math.min(remainingNanos(), TimeUnit.MILLISECONDS.toNanos(pauseMillis)));
        } catch (InterruptedException e) {
            throw ClientException.interrupted(e);
        }
    }

    /** For messages: by when something has not happened. */
    @Override
    public String toString() {
        return oneAttempt ? "at once" : "within " + millis + " ms";
    }
}
