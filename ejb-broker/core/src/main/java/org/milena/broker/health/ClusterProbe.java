package org.milena.broker.health;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * Tries the metadata database and the other brokers on request, because heartbeats show a failure only after seconds, and a missing standby never.
 * Requests need no login, so those of one second share a probe, and only one write is in flight. Thread-safe; nothing blocks.
 */
public final class ClusterProbe {

    private static final long TIMEOUT_MS = 3_000;
    private static final long SHARED_MS = 1_000;

    /** @param databaseFailure empty if a write was committed, and this broker's metadata is up to date */
    record Result(Optional<String> databaseFailure, Set<Integer> responding) {
    }

    private final Supplier<CompletableFuture<Void>> write;
    private final IntFunction<CompletableFuture<?>> ping;
    private final Timer timer;
    private final BrokerClock clock;
    private CompletableFuture<Void> lastWrite = CompletableFuture.completedFuture(null);
    /** Null before the first probe. */
    private CompletableFuture<Result> last;
    private long lastBeganMs;

    /** @param write commits a write to the database, and then brings this broker's metadata up to date */
    public ClusterProbe(Supplier<CompletableFuture<Void>> write, IntFunction<CompletableFuture<?>> ping, Timer timer, BrokerClock clock) {
        this.write = write;
        this.ping = ping;
        this.timer = timer;
        this.clock = clock;
    }

    synchronized CompletableFuture<Result> probe(Collection<Integer> otherBrokers) {
        boolean isShared = last != null && (!last.isDone() || clock.monotonicMillis() - lastBeganMs < SHARED_MS);
        if (!isShared) {
            lastBeganMs = clock.monotonicMillis();
            last = begin(otherBrokers);
        }
        return last;
    }

    private CompletableFuture<Result> begin(Collection<Integer> otherBrokers) {
        if (lastWrite.isDone()) {
            lastWrite = write.get();
        }
        CompletableFuture<Void> written = lastWrite;
        Map<Integer, CompletableFuture<?>> pings = new HashMap<>();
        otherBrokers.forEach(broker -> pings.put(broker, ping.apply(broker)));
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Timer.Task timeout = timer.schedule(TIMEOUT_MS, () -> ended.complete(null));
        CompletableFuture.allOf(written, CompletableFuture.allOf(pings.values().toArray(CompletableFuture<?>[]::new))).whenComplete((done, error) -> {
            timeout.cancel();
            ended.complete(null);
        });
        return ended.thenApply(done -> new Result(failureOf(written),
                pings.keySet().stream().filter(broker -> hasSucceeded(pings.get(broker))).collect(Collectors.toSet())));
    }

    private static boolean hasSucceeded(CompletableFuture<?> call) {
        return call.isDone() && !call.isCompletedExceptionally();
    }

    private static String messageOf(Throwable error) {
        return error.getMessage() == null ? error.toString() : error.getMessage();
    }

    private static Optional<String> failureOf(CompletableFuture<?> call) {
        return call.handle((result, error) -> Optional.ofNullable(error).map(Errors::maybeUnwrapException).map(ClusterProbe::messageOf))
                .getNow(Optional.of("The metadata database did not commit a write within " + TIMEOUT_MS + " ms"));
    }
}
