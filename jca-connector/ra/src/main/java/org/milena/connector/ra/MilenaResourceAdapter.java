package org.milena.connector.ra;

import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterInternalException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger.Level;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import javax.transaction.xa.XAResource;
import org.milena.common.Build;

/** The resource adapter as the server sees it: gives clients and message-driven beans threads, and ends what is left at its end. */
public class MilenaResourceAdapter extends ConnectionProperties implements ResourceAdapter {

    private static final long serialVersionUID = 1L;

    private final transient OwnThreads threads;
    private transient volatile Clients clients;
    private transient volatile Activations activations;
    private transient volatile PublishedAdapter published;
    private final transient Queue<AutoCloseable> registrations = new ConcurrentLinkedQueue<>();

    public MilenaResourceAdapter() {
        this(new OwnThreads());
    }

    MilenaResourceAdapter(OwnThreads threads) {
        this.threads = threads;
    }

    @Override
    public void start(BootstrapContext context) {
        System.getLogger(MilenaResourceAdapter.class.getName()).log(Level.INFO, "Starting Milena''s connector {0}", Build.description());
        threads.reopen();
        ResourceManagers.serverIsWildFly(Narayana.nodeIdentifier(context));
        AutomaticRecovery recovery = new AutomaticRecovery(PayaraSetting.of(context), threads);
        clients = new Clients(threads, context.getTransactionSynchronizationRegistry(), recovery);
        Narayana narayana = Narayana.of(context);
        activations = new Activations(clients, threads, narayana, recovery);
        MilenaManagedConnectionFactory unconfigured = new MilenaManagedConnectionFactory();
        unconfigured.setResourceAdapter(this);
        closeAtStop(PayaraRecovery.of(context, unconfigured, activations::active));
        published = new PublishedAdapter(this, narayana == null);
        published.publish();
    }

    /** What the server was told beyond its pools is taken back at the end. @param registration or null */
    void closeAtStop(AutoCloseable registration) {
        if (registration != null) {
            registrations.add(registration);
        }
    }

    @Override
    public void stop() {
        PublishedAdapter offered = published;
        published = null;
        if (offered != null) {
            offered.withdraw();
        }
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

    @Override
    public void endpointActivation(MessageEndpointFactory factory, ActivationSpec spec) throws ResourceException {
        Activations started = activations;
        if (started == null) {
            throw new ResourceAdapterInternalException("Milena's resource adapter is not started");
        }
        if (!(spec instanceof RecordActivationSpec own)) {
            throw new NotSupportedException("Not a Milena activation spec: " + spec);
        }
        started.activate(factory, own);
    }

    @Override
    public void endpointDeactivation(MessageEndpointFactory factory, ActivationSpec spec) {
        Activations started = activations;
        if (started != null && spec instanceof RecordActivationSpec own) {
            started.deactivate(factory, own);
        }
    }

    /** What recovers the branches of message-driven beans. @throws ResourceException it can't be said; the server asks again */
    @Override
    public XAResource[] getXAResources(ActivationSpec[] specs) throws ResourceException {
        Activations started = activations;
        if (started == null) {
            throw new ResourceAdapterInternalException("Milena's resource adapter is not started");
        }
        return started.recoverable(specs);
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
