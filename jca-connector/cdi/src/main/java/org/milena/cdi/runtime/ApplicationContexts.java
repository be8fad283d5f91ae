package org.milena.cdi.runtime;

import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Gives the adapter's threads the naming context and class loader of a web module, and a CDI request context. Thread-safe.
 *
 * <p>No two threads use the same contextual proxy at a time. Payara keeps the current transaction in the proxy's captured invocation, and would
 * enlist one thread's database connection in another's transaction.
 */
final class ApplicationContexts {

    private record Slot(Executor module, RequestContextController requests) {
    }

    /** The target of a contextual proxy. */
    private static final class SameThread implements Executor {
        @Override
        public void execute(Runnable task) {
            task.run();
        }
    }

    private final BeanManager beans;
    private final ContextService service;
    private final Executor original;
    private final Deque<Slot> idle = new ConcurrentLinkedDeque<>();

    /** Captures the context of the calling thread. */
    ApplicationContexts(BeanManager beans) {
        this.beans = beans;
        try {
            service = InitialContext.doLookup("java:comp/DefaultContextService");
        } catch (NamingException e) {
            throw new IllegalStateException("Listeners need Jakarta Concurrency, but this server has no java:comp/DefaultContextService."
                    + " On WildFly, provision the layer ee-concurrency", e);
        }
        original = service.createContextualProxy(new SameThread(), Executor.class);
    }

    /** Runs the task on this thread, without a transaction and in a new request context. */
    void run(Runnable task) {
        Slot free = idle.poll();
        Slot slot = free != null ? free : create();
        try {
            slot.module().execute(() -> {
                boolean activated = slot.requests().activate();
                try {
                    task.run();
                } finally {
                    if (activated) {
                        slot.requests().deactivate();
                    }
                }
            });
        } finally {
            idle.push(slot);
        }
    }

    private synchronized Slot create() {
        AtomicReference<Slot> slot = new AtomicReference<>();
        original.execute(() -> slot.set(new Slot(service.createContextualProxy(new SameThread(), Executor.class),
                beans.createInstance().select(RequestContextController.class).get())));
        return slot.get();
    }
}
