package org.milena.broker.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.milena.broker.time.Timer;

/**
 * Repeats the lookups of one request after the downloads that they need, and limits the wait for those. The time runs from the first download, so
 * a lookup of local records never times out. No thread is occupied meanwhile. Thread-safe.
 */
public final class DownloadWait {

    private final Timer timer;
    private final long timeoutMs;
    /** Null until a lookup needs a download. */
    private CompletableFuture<Void> expiry;
    private Timer.Task timeout;

    public DownloadWait(Timer timer, long timeoutMs) {
        this.timer = timer;
        this.timeoutMs = timeoutMs;
    }

    /** {@link #run} for a request that has one lookup. */
    public static <T> CompletableFuture<T> runOne(Timer timer, long timeoutMs, Supplier<T> lookup, Executor executor) {
        DownloadWait wait = new DownloadWait(timer, timeoutMs);
        return wait.run(lookup, executor).whenComplete((value, error) -> wait.close());
    }

    /** The future fails with the lookup's exception, or with a {@link TimeoutException}. The download then continues into the cache. */
    public <T> CompletableFuture<T> run(Supplier<T> lookup, Executor executor) {
        CompletableFuture<T> result = new CompletableFuture<>();
        RemotePendingException.retry(() -> {
            try {
                return lookup.get();
            } catch (RemotePendingException pending) {
                expiry().thenRun(() -> result.completeExceptionally(new TimeoutException(pending.getMessage() + ". Try again")));
                throw pending;
            }
        }, executor, () -> !result.isDone()).whenComplete((value, error) -> {
            if (error == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(error);
            }
        });
        return result;
    }

    private synchronized CompletableFuture<Void> expiry() {
        if (expiry == null) {
            CompletableFuture<Void> expired = new CompletableFuture<>();
            timeout = timer.schedule(timeoutMs, () -> expired.complete(null));
            expiry = expired;
        }
        return expiry;
    }

    /** Must be called when all lookups have ended. */
    public synchronized void close() {
        if (timeout != null) {
            timeout.cancel();
        }
    }
}
