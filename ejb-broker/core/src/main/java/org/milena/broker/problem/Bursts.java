package org.milena.broker.problem;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Follows counters, and remembers those that have grown recently. A new counter has grown from 0, and one that falls or disappears is forgotten.
 * Not thread-safe.
 */
final class Bursts<K> {

    /**
     * The growth of one counter since it last stood still for the quiet period.
     *
     * @param amount   0 if it has not grown
     * @param firstMs  when the growth was first seen
     * @param latestMs when it was last seen
     */
    record Burst<K>(K key, long value, long amount, long firstMs, long latestMs) {
    }

    private final long quietMs;
    private Map<K, Burst<K>> bursts = Map.of();

    Bursts(Duration quietPeriod) {
        this.quietMs = quietPeriod.toMillis();
    }

    /** Sets values that the counters have reached at an unknown time, so that they do not count as growth. */
    Bursts<K> startingAt(Map<K, Long> counters) {
        bursts = new HashMap<>();
        counters.forEach((key, value) -> bursts.put(key, new Burst<>(key, value, 0, 0, 0)));
        return this;
    }

    void sample(Map<K, Long> counters, long nowMs) {
        Map<K, Burst<K>> next = new HashMap<>();
        counters.forEach((key, value) -> next.put(key, advance(key, value, nowMs)));
        bursts = next;
    }

    private Burst<K> advance(K key, long value, long nowMs) {
        Burst<K> before = bursts.get(key);
        if (before == null) {
            return new Burst<>(key, value, value, nowMs, nowMs);
        }
        long growth = value - before.value();
        if (growth < 0 || !isRecent(before, nowMs)) {
            return new Burst<>(key, value, Math.max(0, growth), nowMs, nowMs);
        }
        return growth == 0 ? before : new Burst<>(key, value, before.amount() + growth, before.firstMs(), nowMs);
    }

    Stream<Burst<K>> recent(long nowMs) {
        return bursts.values().stream().filter(burst -> isRecent(burst, nowMs));
    }

    private boolean isRecent(Burst<K> burst, long nowMs) {
        return burst.amount() > 0 && nowMs - burst.latestMs() < quietMs;
    }
}
