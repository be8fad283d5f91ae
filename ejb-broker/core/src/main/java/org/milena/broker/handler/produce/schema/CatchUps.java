package org.milena.broker.handler.produce.schema;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.milena.broker.api.registry.SchemaValidator;

/**
 * Reads the registry to its end on one thread. Callers share the next read that has not begun, so any number of unknown ids causes one read at a
 * time, and each caller sees everything that was registered before it called. It is thread-safe.
 */
final class CatchUps {

    private static final Logger LOG = System.getLogger(CatchUps.class.getName());
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Executor thread;
    private final LongSupplier nanoTime;
    private CompletableFuture<Boolean> next;
    private volatile long lastRequested;
    /** Used on the thread only. */
    private boolean failing;

    CatchUps(Executor thread, LongSupplier nanoTime) {
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.lastRequested = nanoTime.getAsLong();
    }

    /** Completes with whether the registry could be read. */
    synchronized CompletableFuture<Boolean> request(SchemaValidator registry) {
        lastRequested = nanoTime.getAsLong();
        if (next != null) {
            return next;
        }
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        next = result;
        try {
            thread.execute(() -> result.complete(read(registry)));
        } catch (RejectedExecutionException e) { // the broker is stopping
            result.complete(false);
        }
        return result;
    }

    /** Lets a broker that meets only known ids notice that a schema was permanently deleted. It does not wait. */
    void refreshIfDue(SchemaValidator registry) {
        if (nanoTime.getAsLong() - lastRequested > REFRESH_NANOS) {
            request(registry);
        }
    }

    private boolean read(SchemaValidator registry) {
        synchronized (this) {
            next = null;
        }
        try {
            registry.catchUp();
            if (failing) {
                LOG.log(Level.INFO, "Schema validation can read the schema registry again");
            }
            failing = false;
        } catch (RuntimeException e) {
            if (!failing) {
                LOG.log(Level.WARNING, "Schema validation cannot read the schema registry ({0}). Records with known schema ids are accepted, and "
                        + "the others get a retriable error. Check that the topic _schemas has a leader.", e.getMessage());
            }
            failing = true;
        }
        return !failing;
    }
}
