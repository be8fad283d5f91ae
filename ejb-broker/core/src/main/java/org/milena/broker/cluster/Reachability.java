package org.milena.broker.cluster;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.milena.broker.time.BrokerClock;

/**
 * Detects that this broker is cut off from all other brokers although all of them reach the metadata store. Heartbeats do not reveal that. Such a
 * broker would keep leading partitions that cannot commit anything, and as the controller it would also keep other leaders from shrinking their ISRs.
 *
 * <p>Detection needs at least two other live brokers that do not respond. In a cluster of two, neither broker can tell which one is at fault.
 *
 * <p>Threading: called by the heartbeat thread. Ping responses arrive on any thread.
 */
final class Reachability {

    /** By default, three sessions last as long as Apache Kafka's {@code broker.session.timeout.ms}. */
    static final int SESSIONS = 3;

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(Membership.HEARTBEAT_INTERVAL_MS);

    private final long maxUnansweredPings;
    private final BrokerClock clock;
    private final IntFunction<CompletableFuture<?>> ping;
    /** Pings are counted instead of timed, so that a pause of this process is not mistaken for a network partition. */
    private final AtomicInteger unansweredPings = new AtomicInteger();
    private long lastPingNanos;

    Reachability(long sessionTimeoutMs, BrokerClock clock, IntFunction<CompletableFuture<?>> ping) {
        this.maxUnansweredPings = SESSIONS * sessionTimeoutMs / Membership.HEARTBEAT_INTERVAL_MS;
        this.clock = clock;
        this.ping = ping;
        this.lastPingNanos = clock.nanoTime();
    }

    /**
     * Returns whether this broker is cut off from {@code others}, the other live brokers. Once per heartbeat interval it also pings one of them. It
     * starts with the first, and moves on to the next after each unanswered ping.
     */
    boolean isCutOff(List<Integer> others) {
        if (others.size() < 2) {
            unansweredPings.set(0);
        } else if (clock.nanoTime() - lastPingNanos >= INTERVAL_NANOS) {
            lastPingNanos = clock.nanoTime();
            ping.apply(others.get(unansweredPings.getAndIncrement() % others.size())).thenRun(() -> unansweredPings.set(0));
        }
        return unansweredPings.get() > Math.max(others.size(), maxUnansweredPings);
    }
}
