package org.milena.broker.quota;

import java.util.function.LongSupplier;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.metrics.stats.Rate;
import org.apache.kafka.common.metrics.stats.TokenBucket;

/**
 * What the connections that share one quota have used of it, measured by the classes that Kafka's broker uses. Thread-safe.
 *
 * <p>A sampled budget is exceeded while the rate over its window is above the limit. A token bucket holds the limit's worth of one window, and is
 * exceeded while it is in debt; unlike a sample, a debt does not expire before it is paid.
 */
final class Budget {

    private final Window window;
    private final LongSupplier clock;
    private final MetricConfig config;
    private final Rate rate = new Rate();
    /** Null for a sampled budget. */
    private final TokenBucket bucket;
    private double limit = Double.NaN;
    private long usedAt;
    private int throttleTimeMs;
    private long throttledUntil;

    /** @param clock monotonic milliseconds that are far from 0, so that a new bucket is full */
    Budget(Window window, boolean tokenBucket, LongSupplier clock) {
        this.window = window;
        this.clock = clock;
        this.config = window.metricConfig();
        this.bucket = tokenBucket ? new TokenBucket() : null;
    }

    /** Sets the current limit per second before each use. What was used under an earlier limit still counts. */
    synchronized Budget limitedTo(double perSecond) {
        if (limit != perSecond) {
            limit = perSecond;
            config.quota(Quota.upperBound(perSecond));
        }
        usedAt = clock.getAsLong();
        return this;
    }

    /** Returns the {@link #delayMs} afterwards. A negative amount is a refund. */
    synchronized int charge(double amount) {
        long now = clock.getAsLong();
        rate.record(config, amount, now);
        if (bucket != null) {
            bucket.record(config, amount, now);
        }
        return delayMs();
    }

    /** Charges the amount and returns 0 if it is within the limit. Otherwise charges nothing, and returns the delay that it would have caused. */
    synchronized int chargeIfWithin(double amount) {
        int delay = delayMs(amount);
        if (delay == 0) {
            charge(amount);
        }
        return delay;
    }

    /** Charges the amount, however large, unless the budget is exceeded already. */
    synchronized boolean chargeUnlessExceeded(double amount) {
        boolean within = delayMs() == 0;
        if (within) {
            charge(amount);
        }
        return within;
    }

    /** The time without further use that brings the budget back to its limit; 0 if it is not exceeded. */
    synchronized int delayMs() {
        return delayMs(0);
    }

    private int delayMs(double additional) {
        long now = clock.getAsLong();
        double excess = bucket != null ? additional - bucket.measure(config, now)
                : additional + (rate.measure(config, now) - limit) * rate.windowSize(config, now) / 1000;
        return excess <= 0 ? 0 : (int) Math.min(Integer.MAX_VALUE, Math.round(excess / limit * 1000));
    }

    /** Notes the throttle time that a client was given. */
    synchronized void onThrottled(int millis) {
        throttleTimeMs = millis;
        throttledUntil = clock.getAsLong() + millis;
    }

    /** The latest throttle time, until one window after its end; otherwise 0. */
    synchronized int recentThrottleTimeMs() {
        return throttleTimeMs > 0 && clock.getAsLong() - throttledUntil < window.millis() ? throttleTimeMs : 0;
    }

    synchronized double limit() {
        return limit;
    }

    /** Per second. */
    synchronized double rate() {
        return Math.max(0, rate.measure(config, clock.getAsLong()));
    }

    /** Whether a new budget would behave the same. */
    synchronized boolean isExpired() {
        long now = clock.getAsLong();
        return now - usedAt > window.millis() + window.sampleMs() && recentThrottleTimeMs() == 0
                && (bucket == null || bucket.measure(config, now) >= limit * window.samples() * window.sampleSeconds() * 0.999);
    }
}
