package org.milena.jms.session;

import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ClientException;
import org.milena.jms.destination.TemporaryDestination;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.source.Replies;
import org.milena.protocol.jms.SubscriptionId;

/**
 * A connection: a client id, sessions and temporary destinations. Thread-safe.
 *
 * <p>It outlives an outage, after which its client reconnects. An outage that lasts for {@code delivery.timeout.ms} is reported to the exception
 * listener, which makes pools drop the connection, and by {@link #getMetaData}, which health checks call.
 */
public class MilenaConnection implements QueueConnection, TopicConnection {

    private static final Logger LOG = System.getLogger(MilenaConnection.class.getName());

    private final JmsClient client;
    private final ConnectionOptions options;
    private final Runnable onClose;
    private final Set<MilenaSession> sessions = ConcurrentHashMap.newKeySet();
    private final Set<TemporaryDestination> temporaries = ConcurrentHashMap.newKeySet();
    private final Set<String> unsharedSubscriptions = ConcurrentHashMap.newKeySet();
    /** Calls of the exception listener are serial. */
    private final Object reporting = new Object();
    private final Object closing = new Object();
    private final Consumer<ClientException> outageWatcher = this::reportOutage;
    private volatile String clientId;
    private volatile String token;
    private volatile ClientIdClaim claim;
    private volatile ExceptionListener exceptionListener;
    private volatile boolean used;
    private volatile boolean started;
    private volatile boolean closed;

    /**
     * The caller must call {@link #open} next.
     *
     * @param onClose runs once, when this no longer needs the client
     */
    public MilenaConnection(JmsClient client, ConnectionOptions options, Runnable onClose) {
        this.client = client;
        this.options = options;
        this.onClose = onClose;
        this.token = client.newId();
    }

    /** Connects and logs in, unless the client has done so, and retries for {@code delivery.timeout.ms}. If that fails, this is closed. */
    public final void open() throws JMSException {
        try {
            try {
                client.monitor().awaitBroker();
            } catch (ClientException e) {
                throw JmsErrors.of(e);
            }
            if (options.clientId() != null) {
                identify(options.clientId(), options.container() == null);
            }
        } catch (JMSException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void identify(String id, boolean exclusive) throws JMSException {
        if (exclusive) {
            claim = ClientIdClaim.take(client, id, this::lostClientId);
        }
        clientId = id;
        token = SubscriptionId.connectionToken(id);
    }

    private void lostClientId(JMSException cause) {
        report(cause);
        try {
            close();
        } catch (JMSException e) {
            LOG.log(Level.WARNING, "The connection that has lost its client id cannot be closed", e);
        }
    }

    /** A container's connections are short-lived, and each new one checks for a broker. */
    private void watchForOutages() {
        if (options.container() == null) {
            client.monitor().watch(outageWatcher);
            if (closed) {
                client.monitor().unwatch(outageWatcher);
            }
        }
    }

    /**
     * Pools and Spring's SimpleMessageListenerContainer close a connection whose exception listener is called. Its message listeners would then
     * get nothing after the outage, and have no call that could fail.
     */
    private void reportOutage(ClientException cause) {
        if (exceptionListener != null && sessions.stream().noneMatch(MilenaSession::hasMessageListener)) {
            report(outageException(cause));
        }
    }

    private static JMSException outageException(ClientException cause) {
        String message = cause.getMessage().replaceFirst("\\.$", "") + ". The connection stays open, and works again when a broker is available";
        return JmsErrors.caused(new JMSException(message, Errors.NETWORK_EXCEPTION.name()), cause);
    }

    // ---- for sessions

    JmsClient client() {
        return client;
    }

    ConnectionOptions options() {
        return options;
    }

    String clientId() {
        return clientId;
    }

    /** Marks what this connection publishes, for noLocal. Later connections with its client id have the same. */
    String token() {
        return token;
    }

    boolean isStarted() {
        return started;
    }

    /** Tells the exception listener, on a thread on which it may close this connection. */
    void report(JMSException failure) {
        ExceptionListener listener = exceptionListener;
        if (listener == null) {
            LOG.log(Level.WARNING, "A connection without an ExceptionListener has a failure", failure);
            return;
        }
        client.threads().execute(() -> {
            synchronized (reporting) {
                listener.onException(failure);
            }
        });
    }

    void removed(MilenaSession session) {
        sessions.remove(session);
    }

    <T extends TemporaryDestination> T createTemporary(boolean queue, BiFunction<String, TemporaryDestination.Owner, T> constructor)
            throws JMSException {
        Replies replies = client.receivers().replies();
        T created = constructor.apply(TemporaryDestination.nameOf(replies.topic(), replies.create(queue)), this::delete);
        temporaries.add(created);
        return created;
    }

    private void delete(TemporaryDestination destination) throws JMSException {
        if (temporaries.contains(destination)) {
            client.receivers().replies().delete(destination.id());
            temporaries.remove(destination);
        }
    }

    /** The temporary destinations of the client, for a consumer of this one. */
    Replies repliesFor(TemporaryDestination destination) throws JMSException {
        if (!temporaries.contains(destination)) {
            throw new InvalidDestinationException(destination + " has been deleted, or another connection has created it");
        }
        return client.receivers().replies();
    }

    /** The client id keeps other connections from an unshared subscription, and this keeps a second consumer of this one from it. */
    Runnable occupy(String subscription) throws JMSException {
        if (!unsharedSubscriptions.add(subscription)) {
            throw new IllegalStateException("The unshared durable subscription " + subscription + " already has a consumer");
        }
        return () -> unsharedSubscriptions.remove(subscription);
    }

    final void checkOpen() throws IllegalStateException {
        if (closed) {
            throw new IllegalStateException("The connection is closed");
        }
    }

    /** From here on, the client id cannot be set. */
    final void use() throws IllegalStateException {
        checkOpen();
        used = true;
    }

    final <T extends MilenaSession> T add(T session) throws JMSException {
        sessions.add(session);
        if (closed) {
            session.close();
            checkOpen();
        }
        return session;
    }

    MilenaSession openSession(Domain domain, int requestedMode) throws JMSException {
        use();
        int mode = options.container() == null ? requestedMode : options.container().sessionMode(requestedMode);
        checkMode(mode);
        return add(new MilenaSession(this, domain, mode, options.container() == null ? null : options.container().enlist()));
    }

    /** @throws JMSException unless it is one of the four session modes */
    public static void checkMode(int mode) throws JMSException {
        if (mode < Session.SESSION_TRANSACTED || mode > Session.DUPS_OK_ACKNOWLEDGE) {
            throw new JMSException("The session mode must be AUTO_ACKNOWLEDGE, CLIENT_ACKNOWLEDGE, DUPS_OK_ACKNOWLEDGE or SESSION_TRANSACTED, not "
                    + mode);
        }
    }

    /** Applications in containers commonly pass 0 for a mode that does not matter. */
    private static int mode(boolean transacted, int acknowledgeMode) {
        return transacted ? Session.SESSION_TRANSACTED : acknowledgeMode == Session.SESSION_TRANSACTED ? Session.AUTO_ACKNOWLEDGE : acknowledgeMode;
    }

    // ---- the API

    @Override
    public Session createSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return openSession(options.domain(), mode(transacted, acknowledgeMode));
    }

    @Override
    public Session createSession(int sessionMode) throws JMSException {
        return openSession(options.domain(), sessionMode);
    }

    @Override
    public Session createSession() throws JMSException {
        return openSession(options.domain(), Session.AUTO_ACKNOWLEDGE);
    }

    @Override
    public QueueSession createQueueSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return openSession(Domain.QUEUES, mode(transacted, acknowledgeMode));
    }

    @Override
    public TopicSession createTopicSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return openSession(Domain.TOPICS, mode(transacted, acknowledgeMode));
    }

    @Override
    public String getClientID() throws JMSException {
        checkOpen();
        return clientId;
    }

    @Override
    public void setClientID(String id) throws JMSException {
        checkOpen();
        if (clientId != null || used) {
            throw new IllegalStateException(clientId != null ? "The connection already has the client id " + clientId
                    : "The client id must be set before the connection is used");
        }
        if (id == null || id.isEmpty()) {
            throw new InvalidClientIDException("The client id must not be null or empty");
        }
        identify(id, true);
    }

    @Override
    public ConnectionMetaData getMetaData() throws JMSException {
        checkOpen();
        watchForOutages();
        ClientException outage = options.container() == null ? client.monitor().confirmedOutage() : null;
        if (outage != null) {
            throw outageException(outage);
        }
        return new ProviderMetaData();
    }

    @Override
    public ExceptionListener getExceptionListener() throws JMSException {
        checkOpen();
        return exceptionListener;
    }

    @Override
    public void setExceptionListener(ExceptionListener listener) throws JMSException {
        use();
        exceptionListener = listener;
        if (listener != null) {
            watchForOutages();
        }
    }

    @Override
    public void start() throws JMSException {
        use();
        started = true;
        sessions.forEach(MilenaSession::wakeConsumers);
    }

    @Override
    public void stop() throws JMSException {
        use();
        if (sessions.stream().anyMatch(MilenaSession::isInMessageListener)) {
            throw new IllegalStateException("A MessageListener must not stop its own connection");
        }
        started = false;
        sessions.forEach(MilenaSession::awaitDeliveries);
    }

    /** @throws IllegalStateException in a listener of one of the sessions */
    final void checkClosable() throws IllegalStateException {
        for (MilenaSession session : sessions) {
            session.checkClosable("connection");
        }
    }

    @Override
    public final void close() throws JMSException {
        checkClosable();
        synchronized (closing) {
            if (closed) {
                return;
            }
            started = false;
            sessions.forEach(MilenaSession::halt); // listeners that are running can still use everything
            closed = true;
            client.monitor().unwatch(outageWatcher);
            try {
                closeAll();
            } finally {
                if (claim != null) {
                    claim.release();
                }
                onClose.run();
            }
        }
    }

    private void closeAll() throws JMSException {
        JMSException failure = null;
        for (MilenaSession session : sessions) {
            try {
                session.close();
            } catch (JMSException e) {
                failure = e;
            }
        }
        for (TemporaryDestination destination : temporaries) {
            delete(destination);
        }
        if (failure != null) {
            throw failure;
        }
    }

    // ---- the optional facilities for application servers, which have a resource adapter instead

    private JMSException noConnectionConsumers() throws JMSException {
        checkOpen();
        return new JMSException("Milena has no ConnectionConsumer. In an application server, use milena-jms.rar");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(Destination destination, String selector, ServerSessionPool pool, int maxMessages)
            throws JMSException {
        throw noConnectionConsumers();
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(Queue queue, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw noConnectionConsumers();
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(Topic topic, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw noConnectionConsumers();
    }

    @Override
    public ConnectionConsumer createSharedConnectionConsumer(Topic topic, String name, String selector, ServerSessionPool pool, int maxMessages)
            throws JMSException {
        options.domain().requireTopics("createSharedConnectionConsumer");
        throw noConnectionConsumers();
    }

    @Override
    public ConnectionConsumer createDurableConnectionConsumer(Topic topic, String name, String selector, ServerSessionPool pool, int maxMessages)
            throws JMSException {
        options.domain().requireTopics("createDurableConnectionConsumer");
        throw noConnectionConsumers();
    }

    @Override
    public ConnectionConsumer createSharedDurableConnectionConsumer(Topic topic, String name, String selector, ServerSessionPool pool,
                                                                    int maxMessages) throws JMSException {
        options.domain().requireTopics("createSharedDurableConnectionConsumer");
        throw noConnectionConsumers();
    }
}
