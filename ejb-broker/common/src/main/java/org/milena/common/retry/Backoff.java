package org.milena.common.retry;

import java.util.random.RandomGenerator;

/**
 * Exponential backoff: each delay is twice the previous one, up to a maximum. It has no state, clock or randomness of its own. The caller keeps
 * either the number of retries or the previous delay.
 *
 * @param initialMs the first delay; with 0, every delay is 0
 * @param maxMs     the longest delay, which also applies if the first delay is longer
 */
public record Backoff(long initialMs, long maxMs) {

    public Backoff {
        if (initialMs < 0 || maxMs < 0) {
            throw new IllegalArgumentException("A backoff must not be negative, but it is " + initialMs + " to " + maxMs + " ms");
        }
    }

    /** @param retries the number of earlier retries; 0 or less gives the first delay */
    public long delayMs(int retries) {
        return doubled(initialMs, Math.max(0, Math.min(retries, Long.SIZE - 1)));
    }

    /** @param previousMs the previous delay, or 0 if there was none */
    public long nextDelayMs(long previousMs) {
        return previousMs <= 0 ? delayMs(0) : doubled(previousMs, 1);
    }

    /** Returns a random delay from 1 ms to {@link #delayMs}, so that callers that have collided do not collide again. */
    public long jitteredDelayMs(int retries, RandomGenerator random) {
        long limitMs = delayMs(retries);
        return limitMs == 0 ? 0 : random.nextLong(limitMs) + 1;
    }

    private long doubled(long delayMs, int times) {
        return delayMs > maxMs >> times ? maxMs : delayMs << times;
    }
}
