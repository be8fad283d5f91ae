package org.milena.broker.health;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.milena.broker.time.BrokerClock;

/**
 * Finds the brokers that do not respond to pings, for the time in which no heartbeats tell which are alive. The result is only reported: no election
 * depends on it.
 *
 * <p>Called by one thread at a time. Responses arrive on any thread.
 */
final class UnreachableBrokers {

    private static final class Probe {
        private CompletableFuture<?> ping = CompletableFuture.completedFuture(null);
        /** When the first ping since the last response was sent. */
        private long waitingSinceNanos;
    }

    private final IntFunction<CompletableFuture<?>> ping;
    private final BrokerClock clock;
    private final long timeoutNanos;
    private final Map<Integer, Probe> probes = new HashMap<>();

    UnreachableBrokers(IntFunction<CompletableFuture<?>> ping, BrokerClock clock, long timeoutMs) {
        this.ping = ping;
        this.clock = clock;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    /** Pings each broker that has no ping in flight, and returns those whose pings have had no response for the timeout. */
    Set<Integer> among(Collection<Integer> brokers) {
        long now = clock.nanoTime();
        probes.keySet().retainAll(brokers);
        for (int broker : brokers) {
            Probe probe = probes.computeIfAbsent(broker, id -> new Probe());
            if (probe.ping.isDone()) {
                if (!probe.ping.isCompletedExceptionally()) {
                    probe.waitingSinceNanos = now;
                }
                probe.ping = ping.apply(broker);
            }
        }
        return brokers.stream().filter(broker -> now - probes.get(broker).waitingSinceNanos >= timeoutNanos).collect(Collectors.toSet());
    }

    /** Forgets all observations. */
    void reset() {
        probes.clear();
    }
}
