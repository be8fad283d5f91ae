package org.milena.connector.ra;

import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterInternalException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.transaction.xa.XAResource;

/**
 * What the connector's adapter and that of Jakarta Messaging have in common: threads, clients, activations and XA recovery, from start to stop.
 * Not an API for applications.
 */
public abstract class BaseResourceAdapter extends ConnectionProperties implements ResourceAdapter {

    private static final long serialVersionUID = 1L;

    private final transient OwnThreads threads;
    private final transient boolean createsTopics;
    private final transient Queue<AutoCloseable> registrations = new ConcurrentLinkedQueue<>();
    /** Guarded by itself. */
    private final transient List<Supplier<AutoCloseable>> awaitingStart = new ArrayList<>();
    private transient volatile Clients clients;
    private transient volatile Activations activations;

    /** For an adapter whose clients create no topics. */
    protected BaseResourceAdapter(String threadPrefix) {
        this(new OwnThreads(threadPrefix), false);
    }

    BaseResourceAdapter(OwnThreads threads, boolean createsTopics) {
        this.threads = threads;
        this.createsTopics = createsTopics;
    }

    /** A factory of this adapter without properties of its own, through which Payara recovers the branches at the default broker. */
    protected abstract ManagedConnectionFactory unconfiguredFactory();

    @Override
    public void start(BootstrapContext context) {
        threads.reopen();
        ResourceManagers.serverIsWildFly(Narayana.nodeIdentifier(context));
        PayaraFirstTransaction firstTransaction = new PayaraFirstTransaction(context);
        firstTransaction.createRecoveryThread();
        AutomaticRecovery recovery = new AutomaticRecovery(PayaraSetting.of(context), threads, firstTransaction::openLog);
        clients = new Clients(threads, context.getTransactionSynchronizationRegistry(), recovery, createsTopics);
        activations = new Activations(clients, threads, Narayana.of(context), recovery);
        closeAtStop(PayaraRecovery.of(context, unconfiguredFactory(), activations::active));
        closeAtStop(PayaraDeploymentGuard.of(context));
        synchronized (awaitingStart) {
            awaitingStart.forEach(registration -> closeAtStop(registration.get()));
            awaitingStart.clear();
        }
    }

    /** WildFly creates the factories before it starts their adapter, and a recovery pass in between would log an error. */
    final void registerWhenStarted(Supplier<AutoCloseable> registration) {
        synchronized (awaitingStart) {
            if (clients == null) {
                awaitingStart.add(registration);
                return;
            }
        }
        closeAtStop(registration.get());
    }

    @Override
    public void stop() {
        Activations left = activations;
        activations = null;
        if (left != null) {
            left.close();
        }
        for (AutoCloseable registration = registrations.poll(); registration != null; registration = registrations.poll()) {
            close(registration);
        }
        Clients ending = clients;
        clients = null;
        if (ending != null) {
            ending.close();
        }
        threads.close();
        RecordMethods.forget();
    }

    /** What the server was told beyond its pools is taken back at the end. @param registration or null */
    void closeAtStop(AutoCloseable registration) {
        if (registration != null) {
            registrations.add(registration);
        }
    }

    private static void close(AutoCloseable registration) {
        try {
            registration.close();
        } catch (Exception e) {
            throw new IllegalStateException("A registration with the application server cannot be removed", e);
        }
    }

    /** Returns the adapter's executor, which may be used before the adapter is started. */
    Executor threads() {
        return threads;
    }

    /** Null before the start and after the end. */
    Clients clients() {
        return clients;
    }

    /** Null before the start and after the end. */
    Activations activations() {
        return activations;
    }

    final Activations startedActivations() throws ResourceException {
        Activations started = activations;
        if (started == null) {
            throw new ResourceAdapterInternalException("Milena's resource adapter is not started");
        }
        return started;
    }

    @Override
    public void endpointActivation(MessageEndpointFactory factory, ActivationSpec spec) throws ResourceException {
        Activations started = startedActivations();
        if (!(spec instanceof DeclaredQueueSpec own)) {
            throw new NotSupportedException("Not a Milena activation spec: " + spec);
        }
        started.activate(factory, own);
    }

    @Override
    public void endpointDeactivation(MessageEndpointFactory factory, ActivationSpec spec) {
        Activations started = activations;
        if (started != null) {
            started.deactivate(factory, spec);
        }
    }

    /** What recovers the branches of message-driven beans. @throws ResourceException it can't be said; the server asks again */
    @Override
    public XAResource[] getXAResources(ActivationSpec[] specs) throws ResourceException {
        return startedActivations().recoverable(specs);
    }

    /** Compares by identity, because each instance has its own threads and clients. */
    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
