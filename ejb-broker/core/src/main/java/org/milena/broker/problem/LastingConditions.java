package org.milena.broker.problem;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Remembers since when each condition has held at every sample. Not thread-safe. */
final class LastingConditions<K> {

    private final long minMs;
    private Map<K, Long> sinceMs = Map.of();

    LastingConditions(Duration minDuration) {
        this.minMs = minDuration.toMillis();
    }

    void sample(Collection<K> holding, long nowMs) {
        Map<K, Long> next = new HashMap<>();
        holding.forEach(key -> next.put(key, sinceMs.getOrDefault(key, nowMs)));
        sinceMs = next;
    }

    /** The conditions that have held for the minimum duration. */
    Stream<K> lasting(long nowMs) {
        return sinceMs.entrySet().stream().filter(since -> nowMs - since.getValue() >= minMs).map(Map.Entry::getKey);
    }
}
