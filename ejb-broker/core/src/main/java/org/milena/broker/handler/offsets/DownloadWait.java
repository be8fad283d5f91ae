package org.milena.broker.handler.offsets;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.time.Timer;

/**
 * Repeats the lookups of one request after the downloads that they need, and limits the wait for those. The time runs from the first download, so
 * a lookup of local records never times out. No thread is occupied meanwhile. Thread-safe.
 */
final class DownloadWait {

    private final RequestContext context;
    private final long timeoutMs;
    /** Null until a lookup needs a download. */
    private CompletableFuture<Void> expiry;
    private Timer.Task timer;

    DownloadWait(RequestContext context, long timeoutMs) {
        this.context = context;
        this.timeoutMs = timeoutMs;
    }

    /** The future fails with the lookup's exception, or with a {@link TimeoutException}. The download then continues into the cache. */
    <T> CompletableFuture<T> run(Supplier<T> lookup, Executor executor) {
        CompletableFuture<T> result = new CompletableFuture<>();
        RemotePendingException.retry(() -> {
            try {
                return lookup.get();
            } catch (RemotePendingException pending) {
                expiry().thenRun(() -> result.completeExceptionally(new TimeoutException(pending.getMessage())));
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
            timer = context.schedule(timeoutMs, () -> expired.complete(null));
            expiry = expired;
        }
        return expiry;
    }

    /** Must be called when all lookups have ended. */
    synchronized void close() {
        if (timer != null) {
            timer.cancel();
        }
    }
}
