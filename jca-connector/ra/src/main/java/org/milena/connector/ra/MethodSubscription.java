package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.milena.connector.spi.Listener;
import org.milena.connector.spi.ServerDeployment;
import org.milena.connector.spi.Subscription;

/**
 * A listener method with its config. It has an activation while its application has started and wants one, and keeps its pause and its statistics
 * between activations. Thread-safe. The monitor is held while an activation starts or stops; pausing and observing do not wait for that, so a
 * listener may pause itself.
 */
final class MethodSubscription implements Subscription {

    private static final Logger LOG = System.getLogger(MethodSubscription.class.getName());

    /** What the application wants of its listeners. */
    enum Demand { STOPPED, SUSPENDED, ACTIVE }

    private final String name;
    private final String method;
    private final Activations activations;
    private final Supplier<Demand> demand;
    private final RecordActivationSpec spec;
    private final InboundConfig config;
    private final Receiver receiver;
    private final boolean readiness;
    private final ApplicationStart applicationStart;
    /** Null unless the listener is transactional. */
    private final BranchOwner owner;
    private final Object pauseLock = new Object();
    /** Changed under {@link #pauseLock}. While there is an activation, that knows better: an operator can pause it too. */
    private volatile boolean paused;
    private volatile ActivationControl control;
    private String loggedFailure;
    private boolean recoverable;

    /**
     * @param defaults the adapter whose connection properties apply, or null
     * @throws IllegalArgumentException for a mistake in the listener or its config
     */
    MethodSubscription(String application, Listener listener, ApplicationConfig overrides, MilenaResourceAdapter defaults, Activations activations,
                       Supplier<Demand> demand) {
        this.name = listener.name();
        this.method = listener.method();
        this.activations = activations;
        this.demand = demand;
        spec = listener.isBatch() ? new BatchActivationSpec() : new RecordActivationSpec();
        spec.setResourceAdapter(defaults);
        Map<String, String> properties = overrides.merge(ListenerConfig.KIND, name, listener.properties(),
                ListenerConfig.names(spec, "transactional", "readiness"));
        boolean transactional = BeanProperties.flag("transactional", Objects.requireNonNullElse(properties.remove("transactional"), "true"));
        readiness = BeanProperties.flag("readiness", Objects.requireNonNullElse(properties.remove("readiness"), "false"));
        ListenerConfig.apply(spec, properties);
        require(spec.getGroupId() != null, "group");
        require(spec.getTopics() != null || spec.getTopicPattern() != null, "topic");
        if (transactional && listener.transactionConflict() != null) {
            throw new IllegalArgumentException("Its " + listener.transactionConflict() + " would separate its work from the transaction of the"
                    + " delivery. Remove that, or set transactional = false");
        }
        config = spec.config();
        for (String topic : config.consumer().topics()) {
            TopicChannel.validated(topic);
            TopicChannel.validated(config.deadLetterTopic(topic));
        }
        paused = spec.startsPaused();
        ListenerTypes types = new ListenerTypes(listener.keyType(), listener.valueType());
        receiver = new Receiver(new MethodEndpoints(application, listener, transactional),
                checked -> Deserialization.ofMethod(listener.beanClass(), types, checked),
                delivering -> new ContextualDelivering(listener, delivering), new DeliveryStatistics());
        Activations.check(receiver, spec);
        owner = transactional && config.resourceManager() != null ? BranchOwner.of(config) : null;
        applicationStart = new ApplicationStart(ServerDeployment.of(listener.beanClass().getClassLoader()), method, statistics(), System::nanoTime);
    }

    private void require(boolean present, String attribute) {
        if (!present) {
            throw new IllegalArgumentException("It has no " + attribute + ". Set " + attribute + " in @OnRecord, or the config milena.connector."
                    + ListenerConfig.KIND + "." + name + "." + attribute);
        }
    }

    @Override
    public Object handle() {
        return this;
    }

    @Override
    public void checkBeside(Object handle) {
        checkBeside((MethodSubscription) handle);
    }

    /** @throws IllegalArgumentException if the two listeners cannot be in one application */
    void checkBeside(MethodSubscription other) {
        if (!group().equals(other.group()) || !Objects.equals(config.client().bootstrapServers(), other.config.client().bootstrapServers())) {
            return;
        }
        if (config.queue() != other.config.queue()) {
            throw new IllegalArgumentException("It has the group " + group() + " in common with " + other.method
                    + ", but only one of them is a queue. Give it its own group");
        }
        String selector = config.options().selector();
        String otherSelector = other.config.options().selector();
        if (selector != null && otherSelector != null && !selector.equals(otherSelector)) { // they divide the records on purpose
            return;
        }
        String pattern = config.consumer().topicPattern();
        if (!Collections.disjoint(config.consumer().topics(), other.config.consumer().topics())
                || pattern != null && pattern.equals(other.config.consumer().topicPattern())) {
            throw new IllegalArgumentException("It has the group " + group() + " and a topic in common with " + other.method
                    + ", so each would get only some of the records. Give it its own group"
                    + (config.queue() ? ", or give each its own selector" : ""));
        }
    }

    /** Starts or stops the activation as the application demands. Stopping waits for the deliveries in progress. */
    synchronized void reconcile() throws ResourceException {
        boolean wanted = demand.get() == Demand.ACTIVE;
        if (wanted && applicationStart.isPending()) {
            setRecoverable(true);
            return;
        }
        if (wanted && control == null) {
            receiver.statistics().progressed();
            boolean startsPaused = paused;
            ActivationControl started = activations.activate(receiver, spec, startsPaused);
            synchronized (pauseLock) {
                control = started;
                if (paused != startsPaused) {
                    setPaused(paused);
                }
            }
        } else if (!wanted && control != null) {
            activations.deactivate(receiver.factory(), spec);
            synchronized (pauseLock) {
                paused = control.isPaused();
                control = null;
            }
        }
        setRecoverable(false);
    }

    /** Payara recovers only once, right after its applications have started. It must find the branches of a listener that is not active by then. */
    private void setRecoverable(boolean wanted) {
        if (owner == null || wanted == recoverable) {
            return;
        }
        recoverable = wanted;
        if (wanted) {
            activations.addSender(owner);
        } else {
            activations.removeSender(owner);
        }
    }

    /** Like {@link #reconcile}, for callers that try again later. */
    synchronized void reconcileOrLog() {
        try {
            reconcile();
            loggedFailure = null;
        } catch (ResourceException | RuntimeException e) {
            receiver.statistics().failed(e);
            if (!e.toString().equals(loggedFailure)) {
                loggedFailure = e.toString();
                LOG.log(Level.ERROR, "Listener " + method + " cannot start, and receives no records. It is retried until the cause is removed", e);
            }
        }
    }

    private void setPaused(boolean pause) {
        synchronized (pauseLock) {
            paused = pause;
            if (control != null && pause) {
                control.pause();
            } else if (control != null) {
                control.resume();
            }
        }
    }

    @Override
    public void pause() {
        setPaused(true);
    }

    @Override
    public void resume() {
        setPaused(false);
    }

    String name() {
        return name;
    }

    String method() {
        return method;
    }

    InboundConfig config() {
        return config;
    }

    DeliveryStatistics statistics() {
        return receiver.statistics();
    }

    @Override
    public String group() {
        return config.consumer().groupId();
    }

    @Override
    public boolean affectsReadiness() {
        return readiness && !serverRunsBroker();
    }

    private static boolean serverRunsBroker() {
        try {
            return new LocalBroker().find() != null;
        } catch (IOException notBound) {
            return false;
        }
    }

    @Override
    public String state() {
        ActivationControl active = control;
        if (active != null) {
            return active.getState();
        }
        return demand.get() == Demand.SUSPENDED ? "SUSPENDED" : "STOPPED";
    }

    @Override
    public String lastError() {
        DeliveryStatistics.Failure failure = statistics().lastFailure();
        return failure == null ? null : failure.message();
    }

    @Override
    public Instant lastErrorTime() {
        DeliveryStatistics.Failure failure = statistics().lastFailure();
        return failure == null ? null : failure.time();
    }

    @Override
    public long processedRecords() {
        return statistics().processedRecords();
    }

    @Override
    public long failedDeliveries() {
        return statistics().failedDeliveries();
    }

    @Override
    public long deadLetters() {
        return statistics().deadLetters();
    }
}
