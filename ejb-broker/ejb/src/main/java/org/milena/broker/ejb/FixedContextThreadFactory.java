package org.milena.broker.ejb;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Gives every thread the context in which this factory was constructed. Thread-safe.
 *
 * <p>WildFly and Payara give a managed thread the context of the caller of {@code newThread}, for its whole life. Pools start threads on demand, so
 * that caller can be a request of another application, whose class loader and security identity the thread would keep. This factory therefore calls
 * the server's from one thread of its own.
 */
final class FixedContextThreadFactory implements ThreadFactory, AutoCloseable {

    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final ThreadFactory managed;
    private final ThreadPoolExecutor executor;
    private volatile Thread creator;

    FixedContextThreadFactory(ThreadFactory managed) {
        this.managed = managed;
        executor = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), this::newCreator);
        executor.prestartCoreThread();
    }

    private Thread newCreator(Runnable worker) {
        creator = managed.newThread(worker);
        creator.setName("milena-thread-factory");
        return creator;
    }

    /** Throws what the server's factory throws. An interrupt does not end the wait. After {@link #close}, a thread gets the caller's context. */
    @Override
    public Thread newThread(Runnable task) {
        try {
            return CompletableFuture.supplyAsync(() -> managed.newThread(task), executor).join();
        } catch (RejectedExecutionException closed) {
            return managed.newThread(task);
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Ends the factory's own thread, and none of those that it has created. */
    @Override
    public void close() {
        executor.shutdown();
        try {
            creator.join(CLOSE_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
