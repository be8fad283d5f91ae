package org.milena.broker.cluster;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.milena.broker.time.BrokerClock;

/**
 * Tells whether this broker is cut off from all others while everybody reaches the metadata store. Beats don't show that, and such a broker would
 * keep partitions that can commit nothing; as the controller it would also keep other leaders from going on without it.
 *
 * <p>It takes two others that live and don't answer. Of two brokers neither can tell which one is at fault.
 *
 * <p>Threading: called by the thread that beats; answers come on any.
 */
final class Reachability {

    /** As long as Apache Kafka's controller waits for a broker. */
    static final long SILENCE_MS = 9_000;

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(Membership.INTERVAL_MS);

    private final BrokerClock clock;
    private final IntFunction<CompletableFuture<?>> ping;
    /** Pings are counted and not timed, so that a pause of this process does not count against it. */
    private final AtomicInteger unanswered = new AtomicInteger();
    private long pingedNanos;

    Reachability(BrokerClock clock, IntFunction<CompletableFuture<?>> ping) {
        this.clock = clock;
        this.ping = ping;
        this.pingedNanos = clock.nanoTime();
    }

    /** Pings one of the other living brokers if it is time: the first one, and the next for each that has not answered. */
    boolean isCutOff(List<Integer> others) {
        if (others.size() < 2) {
            unanswered.set(0);
        } else if (clock.nanoTime() - pingedNanos >= INTERVAL_NANOS) {
            pingedNanos = clock.nanoTime();
            ping.apply(others.get(unanswered.getAndIncrement() % others.size())).thenRun(() -> unanswered.set(0));
        }
        return unanswered.get() > Math.max(others.size(), SILENCE_MS / Membership.INTERVAL_MS);
    }
}
