package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.milena.connector.ra.MethodSubscription.Demand;
import org.milena.connector.spi.Application;
import org.milena.connector.spi.Channel;
import org.milena.connector.spi.Listener;
import org.milena.connector.spi.Subscription;

/**
 * Owns what the adapter runs for the CDI layer of one application. If there are listeners, one thread reports their status and retries those that
 * could not be started after a suspension. Thread-safe.
 */
final class HostedApplication implements Application {

    private static final Logger LOG = System.getLogger(HostedApplication.class.getName());

    private static final long SUPERVISION_MS = 2_000;
    private static final long STARTING_MS = 50;

    private final String name;
    private final ClassLoader classes;
    private final MilenaResourceAdapter adapter;
    private final MilenaResourceAdapter defaults;
    private final Activations activations;
    private final Clients clients;
    private final ApplicationConfig config;
    private final Consumer<HostedApplication> whenClosed;
    private final List<MethodSubscription> subscriptions = new CopyOnWriteArrayList<>();
    private final List<StatusReports> reports = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> resources = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    /** Null until the start. */
    private volatile WildFlySuspension suspension;
    private volatile boolean stopped;

    /** @param defaults the adapter whose connection properties apply, or null */
    HostedApplication(String name, ClassLoader classes, MilenaResourceAdapter adapter, MilenaResourceAdapter defaults,
                      Consumer<HostedApplication> whenClosed) {
        this.name = name;
        this.classes = classes;
        this.adapter = adapter;
        this.defaults = defaults;
        this.activations = adapter.activations();
        this.clients = adapter.clients();
        this.config = new ApplicationConfig(ConfigValues.of(classes));
        this.whenClosed = whenClosed;
    }

    @Override
    public synchronized void declareTopic(String topic, Map<String, String> properties) {
        checkOpen();
        DeclaredTopic declared = new DeclaredTopic();
        BeanProperties bean = new BeanProperties(declared);
        config.merge("topic", topic, properties, bean.names()).forEach(bean::set);
        try {
            resources.add(TopicDeclaration.declareFor(this, adapter, declared.access(defaults), declared.definition()));
        } catch (ResourceException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public synchronized Channel openSender(String sender, Type valueType, Map<String, String> annotated) {
        checkOpen();
        SenderProperties factory = new SenderProperties(sender, classes);
        factory.setResourceAdapter(defaults);
        BeanProperties bean = new BeanProperties(factory);
        Map<String, String> properties = config.merge("sender", sender, annotated, bean.names("topic", "transactional"));
        String topic = properties.remove("topic");
        String transactional = properties.remove("transactional");
        properties.forEach(bean::set);
        TopicChannel channel = new TopicChannel(topic, valueType, transactional == null || BeanProperties.flag("transactional", transactional),
                factory, clients, activations);
        resources.add(channel);
        return channel;
    }

    @Override
    public synchronized Subscription subscribe(Listener listener) {
        checkOpen();
        MethodSubscription subscription = new MethodSubscription(name, listener, config, defaults, activations, this::demand);
        subscriptions.forEach(subscription::checkBeside);
        subscriptions.add(subscription);
        return subscription;
    }

    @Override
    public List<String> overrideKeys(String kind, String owner) {
        return config.overrideKeys(kind, owner);
    }

    @Override
    public List<String> defaultKeys() {
        return config.defaultKeys();
    }

    @Override
    public synchronized void start() {
        checkOpen();
        if (subscriptions.isEmpty()) {
            return;
        }
        suspension = WildFlySuspension.watch(this::reconcileAll);
        for (MethodSubscription subscription : subscriptions) {
            try {
                subscription.reconcile();
            } catch (ResourceException e) {
                throw new IllegalArgumentException("Listener " + subscription.method() + ": " + e.getMessage(), e);
            }
            reports.add(new StatusReports(name, subscription, clients));
        }
        adapter.threads().execute(this::supervise);
    }

    private void checkOpen() {
        if (closed.getCount() == 0) {
            throw new IllegalStateException("The resource adapter no longer serves " + name);
        }
    }

    private Demand demand() {
        WildFlySuspension server = suspension;
        if (server == null || stopped) {
            return Demand.STOPPED;
        }
        return server.isSuspended() ? Demand.SUSPENDED : Demand.ACTIVE;
    }

    /** All at once, because each may wait for a delivery. */
    private CompletableFuture<Void> reconcileAll() {
        return CompletableFuture.allOf(subscriptions.stream().map(each -> CompletableFuture.runAsync(each::reconcileOrLog, adapter.threads()))
                .toArray(CompletableFuture<?>[]::new));
    }

    private void supervise() {
        try {
            while (!closed.await(isStarting() ? STARTING_MS : SUPERVISION_MS, TimeUnit.MILLISECONDS)) {
                subscriptions.forEach(MethodSubscription::reconcileOrLog);
                reports.forEach(StatusReports::update);
            }
        } catch (InterruptedException e) {
            LOG.log(Level.WARNING, "The status of the listeners of " + name + " is no longer reported, because its thread was interrupted", e);
        }
    }

    /** Whether a listener waits for the start of its application. One that has waited for long, or cannot start, has an error. */
    private boolean isStarting() {
        return demand() == Demand.ACTIVE && subscriptions.stream().anyMatch(each -> each.state().equals("STOPPED") && each.lastError() == null);
    }

    @Override
    public void stopListeners() {
        stopped = true;
        reconcileAll().join();
    }

    @Override
    public void close() {
        synchronized (this) { // not held afterwards: a delivery that is awaited may open a sender
            if (closed.getCount() == 0) {
                return;
            }
            closed.countDown();
        }
        try {
            stopListeners();
        } finally {
            if (suspension != null) {
                release(suspension);
            }
            reports.forEach(this::release);
            resources.forEach(this::release);
            whenClosed.accept(this);
            RecordMethods.forget();
        }
    }

    private void release(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            LOG.log(Level.WARNING, "A resource of " + name + " could not be released, and may stay in memory until the adapter stops", e);
        }
    }
}
