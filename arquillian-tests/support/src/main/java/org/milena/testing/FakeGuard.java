package org.milena.testing;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.transaction.xa.Xid;

/** The MBean of a guarded data source without a database. It lists the pending commits that a test gives it, and holds up no transaction. */
public final class FakeGuard implements Supplier<List<Map<String, String>>>, BiFunction<Xid, Boolean, CompletableFuture<Void>>, AutoCloseable {

    /** The operation through which the connector finds a guard. */
    public interface Handle {

        Object get();
    }

    private final ObjectName name;
    private final List<Map<String, String>> pending = new CopyOnWriteArrayList<>();

    /** Registers the guard until {@link #close}. */
    public FakeGuard() {
        try {
            name = new ObjectName("org.milena.jdbc:type=Guard,id=" + UUID.randomUUID());
            ManagementFactory.getPlatformMBeanServer().registerMBean(new StandardMBean((Handle) () -> this, Handle.class), name);
        } catch (JMException e) {
            throw new IllegalStateException(e);
        }
    }

    public void addPending(String xid, String database, long sinceMs, String cause) {
        pending.add(Map.of("xid", xid, "database", database, "since", String.valueOf(sinceMs), "cause", cause));
    }

    public void completeAll() {
        pending.clear();
    }

    @Override
    public List<Map<String, String>> get() {
        return List.copyOf(pending);
    }

    @Override
    public CompletableFuture<Void> apply(Xid xid, Boolean recovered) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() throws JMException {
        ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
    }
}
