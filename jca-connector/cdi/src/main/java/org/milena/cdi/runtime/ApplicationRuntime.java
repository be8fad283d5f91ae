package org.milena.cdi.runtime;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContext;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.milena.cdi.ListenerControl;
import org.milena.cdi.Listeners;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.RecordPosition;
import org.milena.cdi.SendException;
import org.milena.connector.spi.Adapter;

/**
 * Attaches an application to the resource adapter: at its first send, or else when it has started. Listeners run from {@link #start} to
 * {@link #stopListeners}. If the adapter is redeployed meanwhile, the application attaches to the new one. Thread-safe. The monitor guards
 * attaching and detaching, and is not held while deliveries are awaited, because they may send.
 */
@ApplicationScoped
public class ApplicationRuntime implements Listeners {

    private static final Logger LOG = System.getLogger(ApplicationRuntime.class.getName());

    private static final Duration ADAPTER_PATIENCE = Duration.ofSeconds(60);

    @Inject
    BeanManager beans;
    @Inject
    MilenaExtension extension;

    private List<BeanListener> listeners;
    private volatile String name = "";
    private volatile Tracing tracing;
    /** Null until the first attempt to attach. */
    private AdapterLocator locator;
    private ClassLoader classes;
    /** Null until the start. */
    private volatile ApplicationContexts contexts;
    /** Null while the application is not attached. */
    private volatile Attachment attachment;
    private boolean stopped;

    @PostConstruct
    void initialize() {
        extension.atShutdown(this::stop);
        listeners = extension.listeners().stream().map(method -> new BeanListener(method, beans)).toList();
    }

    /** An EAR fires this for each module, and nothing tells whether a web module is still to come. */
    void announce(@Observes @Initialized(ApplicationScoped.class) Object module) {
        if (!(module instanceof ServletContext) && contexts == null && !listeners.isEmpty()) {
            LOG.log(Level.INFO, "The listeners " + listenerNames() + " start with their application's first web module. If it has none, add one");
        }
    }

    private List<String> listenerNames() {
        return listeners.stream().map(BeanListener::name).toList();
    }

    /**
     * Checks every topic, sender and listener, and starts the listeners in the calling thread's context. A later call only declares topics.
     *
     * @throws RuntimeException for a mistake, with its place and remedy
     */
    void start() {
        try {
            synchronized (this) {
                if (contexts != null) {
                    attachment().declareTopics(extension.declaringClasses());
                } else if (!(listeners.isEmpty() && extension.senders().isEmpty() && extension.declaringClasses().isEmpty())) {
                    Attachment current = attachment();
                    contexts = new ApplicationContexts(beans);
                    activate(current);
                }
            }
        } catch (RuntimeException | Error e) {
            stop();
            throw e;
        }
    }

    private void activate(Attachment current) {
        current.declareTopics(extension.declaringClasses());
        extension.senders().values().forEach(current::sender);
        for (BeanListener listener : listeners) {
            Attachment.at("Listener " + listener.method(), () -> {
                listener.subscribe(current.application(), contexts, tracing);
                return listener;
            });
        }
        current.application().start();
        LOG.log(Level.INFO, "Application " + name + " has " + extension.senders().size() + " sender(s) and the listeners " + listenerNames());
    }

    private synchronized Attachment attachment() {
        if (attachment != null) {
            return attachment;
        }
        if (stopped) {
            throw new IllegalStateException("The application has stopped");
        }
        if (locator != null) {
            Adapter adapter = contexts == null ? locator.find() : null;
            if (adapter == null) {
                throw new IllegalStateException("The resource adapter is not deployed. " + AdapterLocator.REMEDY);
            }
            return attach(adapter);
        }
        classes = Thread.currentThread().getContextClassLoader();
        name = applicationName();
        tracing = Tracing.of(beans);
        locator = new AdapterLocator(this::adapterChanged);
        return attach(locator.await(ADAPTER_PATIENCE));
    }

    /** Senders get the attachment only when the topics are declared, so that a send cannot create one with the broker's defaults. */
    private Attachment attach(Adapter adapter) {
        Attachment created = new Attachment(adapter.open(name, classes));
        try {
            created.declareTopics(extension.declaringClasses());
        } catch (RuntimeException e) {
            created.application().close();
            throw e;
        }
        attachment = created;
        return created;
    }

    private static String applicationName() {
        try {
            return InitialContext.doLookup("java:app/AppName");
        } catch (NamingException e) {
            return "unnamed";
        }
    }

    private void adapterChanged(boolean deployed) {
        try {
            if (!deployed && detach()) {
                LOG.log(Level.INFO, "The resource adapter has stopped. Until it starts again, the listeners of " + name + " wait and its sends fail");
            } else if (deployed && contexts != null) {
                contexts.run(this::reattach);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "Application " + name + " cannot use the redeployed resource adapter, so its listeners stay stopped and its sends"
                    + " fail. Remove the cause, and redeploy the application", e);
            detach();
        }
    }

    private synchronized void reattach() {
        Adapter adapter = stopped || attachment != null ? null : locator.find();
        if (adapter != null) {
            activate(attach(adapter));
        }
    }

    /** Returns false if the application was not attached. */
    private boolean detach() {
        Attachment ending = attachment;
        if (ending == null) {
            return false;
        }
        ending.application().close();
        synchronized (this) {
            if (attachment == ending) {
                attachment = null;
                listeners.forEach(BeanListener::unsubscribed);
            }
        }
        return true;
    }

    /** Waits for the deliveries in progress. Senders keep working until the application's beans have been destroyed. */
    void stopListeners() {
        Attachment current = attachment;
        if (current != null) {
            current.application().stopListeners();
        }
    }

    private void stop() {
        AdapterLocator watching;
        synchronized (this) {
            watching = stopped ? null : locator;
            stopped = true;
        }
        if (watching != null) {
            watching.close();
        }
        detach();
    }

    List<RecordPosition> send(String id, List<? extends OutgoingRecord<?>> records) {
        SenderDefinition sender = extension.senders().get(id);
        try {
            if (records.isEmpty()) {
                return List.of();
            }
            Attachment current = attachment;
            Sends sends = (current != null ? current : attachment()).sender(sender);
            return tracing.send(sends, records);
        } catch (SendException e) {
            throw e;
        } catch (RuntimeException e) {
            SendException failure = new SendException("Nothing was sent by sender " + sender.name() + ": " + e.getMessage(), e, null, false,
                    List.of());
            if (sender.transactional()) {
                markForRollback(failure);
            }
            throw failure;
        }
    }

    private static void markForRollback(SendException failure) {
        try {
            TransactionSynchronizationRegistry transaction = InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry");
            if (transaction.getTransactionStatus() == Status.STATUS_ACTIVE) {
                transaction.setRollbackOnly();
            }
        } catch (NamingException e) {
            failure.addSuppressed(e);
        }
    }

    @Override
    public ListenerControl get(String listenerName) {
        return listeners.stream().filter(listener -> listener.name().equals(listenerName)).findAny()
                .orElseThrow(() -> new IllegalArgumentException("There is no listener " + listenerName + ". The listeners are " + listenerNames()));
    }

    @Override
    public List<ListenerControl> all() {
        return List.copyOf(listeners);
    }

    List<BeanListener> listeners() {
        return listeners;
    }

    String name() {
        return name;
    }

    MilenaExtension extension() {
        return extension;
    }
}
