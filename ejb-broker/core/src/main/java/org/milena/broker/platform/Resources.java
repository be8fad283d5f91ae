package org.milena.broker.platform;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Everything that a broker has started. It is closed in reverse order, and a failure does not keep the rest from being closed. Thread-safe. */
public final class Resources implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Resources.class.getName());

    private static final long TERMINATION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Deque<AutoCloseable> started = new ConcurrentLinkedDeque<>();

    /** Returns its argument. */
    public <T extends AutoCloseable> T add(T resource) {
        started.push(resource);
        return resource;
    }

    /** Returns the executor, which is stopped as by {@link #stop}. */
    public <T extends ExecutorService> T add(String name, T executor) {
        add(() -> stop(name, List.of(executor)));
        return executor;
    }

    /** Idempotent. */
    @Override
    public void close() {
        AutoCloseable next;
        while ((next = started.poll()) != null) {
            try {
                next.close();
            } catch (Exception | LinkageError e) { // the application server may have closed the class loader
                LOG.log(Level.WARNING, "Stopping " + next.getClass().getSimpleName() + " failed", e);
            }
        }
    }

    /** Lets the executors finish their tasks within one shared timeout, and interrupts them afterwards. */
    public static void stop(String name, Collection<? extends ExecutorService> executors) throws InterruptedException {
        executors.forEach(ExecutorService::shutdown);
        if (!awaitTermination(executors)) {
            LOG.log(Level.WARNING, "The {0} threads are still busy and are interrupted", name);
            executors.forEach(ExecutorService::shutdownNow);
            awaitTermination(executors);
        }
    }

    private static boolean awaitTermination(Collection<? extends ExecutorService> executors) throws InterruptedException {
        long deadline = System.nanoTime() + TERMINATION_NANOS;
        boolean all = true;
        for (ExecutorService executor : executors) {
            all &= executor.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        return all;
    }
}
