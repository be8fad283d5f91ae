package org.milena.service;

import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.net.ssl.SSLContext;

/**
 * The broker in this JVM. It is looked up for every call and never held, so that it can be redeployed. A redeployed broker knows nothing of the
 * service, so a thread repeats the registration when it finds another instance. The same thread computes the status.
 */
final class LocalBroker implements BrokerLink {

    private static final String JNDI_NAME = "java:global/milena/services";
    private static final long CHECK_INTERVAL_MS = 1_000;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);
    private static final long STOP_TIMEOUT_MS = 10_000;
    private static final System.Logger LOG = System.getLogger(LocalBroker.class.getName());

    private final ServiceKind kind;
    private final Supplier<BiFunction<String, Map<String, Object>, Map<String, Object>>> broker;
    private final Supplier<Optional<URI>> registryUrl;
    private boolean closed;
    private Map<String, Object> registration;
    private volatile BrokerListener listener = new BrokerListener() { };
    private volatile Phase phase = Phase.RUNNING;
    private volatile WeakReference<BiFunction<String, Map<String, Object>, Map<String, Object>>> registeredWith = new WeakReference<>(null);
    private ScheduledExecutorService thread;

    /** @param broker returns null while there is no broker */
    LocalBroker(ServiceKind kind, Supplier<BiFunction<String, Map<String, Object>, Map<String, Object>>> broker,
            Supplier<Optional<URI>> registryUrl) {
        this.kind = kind;
        this.broker = broker;
        this.registryUrl = registryUrl;
    }

    static LocalBroker inJndi(ServiceSettings settings) {
        String root = settings.findFull("milena.web.context.root").orElse("milena");
        String path = ("/" + root + "/registry").replaceAll("/+", "/");
        return new LocalBroker(settings.kind(), LocalBroker::lookUp, () -> Optional.of(WebAddress.local(settings, path)));
    }

    LocalBroker notifying(BrokerListener service) {
        listener = service;
        return this;
    }

    @SuppressWarnings("unchecked")
    private static BiFunction<String, Map<String, Object>, Map<String, Object>> lookUp() {
        try {
            InitialContext context = new InitialContext();
            try {
                return (BiFunction<String, Map<String, Object>, Map<String, Object>>) context.lookup(JNDI_NAME);
            } finally {
                context.close();
            }
        } catch (NamingException | IllegalStateException e) {
            // WildFly throws the latter while it removes the binding.
            return null;
        }
    }

    @Override
    public Map<String, Object> call(String operation, Map<String, Object> arguments) {
        BiFunction<String, Map<String, Object>, Map<String, Object>> operations = switch (phase) {
            case RUNNING -> broker.get();
            case STOPPING -> registeredWith.get(); // WildFly has already removed it from JNDI
            case STOPPED -> null;
        };
        if (operations == null) {
            throw new BrokerUnavailableException("No broker is running in this application server. Deploy milena.ear, or set "
                    + kind.settingPrefix() + "milena.url or " + kind.settingPrefix() + "bootstrap.servers.");
        }
        return operations.apply(kind.id() + "/" + operation, arguments);
    }

    @Override
    public Optional<URI> registryUrl() {
        return registryUrl.get();
    }

    @Override
    public synchronized void register(URI url, Supplier<Map<String, Object>> status) {
        if (closed) {
            return;
        }
        if (thread == null) {
            thread = Executors.newSingleThreadScheduledExecutor(task -> {
                Thread created = new Thread(task, "milena-" + kind.id() + "-status");
                created.setDaemon(true);
                return created;
            });
            thread.scheduleWithFixedDelay(this::renew, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
        registration = Map.of("url", url.toString(), "status", new BoundedStatus(status, thread, STATUS_TIMEOUT),
                "stop", (Runnable) this::stopService, "tls", (Function<URI, Optional<SSLContext>>) LocalTls::context);
        registeredWith.clear();
        renew();
    }

    private synchronized void renew() {
        try {
            BiFunction<String, Map<String, Object>, Map<String, Object>> operations = registration == null ? null : broker.get();
            if (operations != null && operations != registeredWith.get()
                    && !operations.apply(kind.id() + "/register", registration).containsKey("error")) {
                registeredWith = new WeakReference<>(operations);
                if (phase != Phase.RUNNING) {
                    phase = Phase.RUNNING;
                    listener.brokerRestarted();
                }
            }
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "The registration with the broker failed and will be repeated", e);
        }
    }

    /** Runs on the thread that stops the broker. */
    private void stopService() {
        synchronized (this) {
            if (closed) {
                return;
            }
            phase = Phase.STOPPING;
        }
        Thread current = Thread.currentThread();
        ClassLoader brokers = current.getContextClassLoader();
        current.setContextClassLoader(LocalBroker.class.getClassLoader());
        try {
            listener.brokerStopping();
        } finally {
            phase = Phase.STOPPED;
            current.setContextClassLoader(brokers);
        }
    }

    @Override
    public void close() {
        ExecutorService running;
        synchronized (this) {
            closed = true;
            running = thread;
            if (registration != null) {
                registration = null;
                unregister();
            }
        }
        try {
            if (running != null) {
                running.shutdownNow();
                running.awaitTermination(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void unregister() {
        try {
            call("unregister", Map.of());
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "The broker has stopped, and the registration has ended with it", e);
        }
    }

    /** What the broker has announced. The phases follow in this order, and the registration with a new broker leads back to RUNNING. */
    private enum Phase { RUNNING, STOPPING, STOPPED }
}
