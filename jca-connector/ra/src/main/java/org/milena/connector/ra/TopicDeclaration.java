package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.InvalidPropertyException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ClientConfig;
import org.milena.client.ClientException;
import org.milena.client.TopicDefinition;
import org.milena.client.TopicDifferences;

/**
 * Creates a topic that an application has declared, for example as a {@link DeclaredTopic}. It does so immediately if the broker is available, and
 * otherwise retries in the background. If a bean sends to the topic before it exists, the bean's client creates it from the same {@link #definition}.
 */
final class TopicDeclaration implements AutoCloseable, Runnable {

    private static final Logger LOG = System.getLogger(TopicDeclaration.class.getName());

    /** How long one attempt, and therefore a deployment, waits for a broker. */
    private static final int CREATE_TIMEOUT_MS = 5_000;
    private static final long RETRY_PAUSE_MS = 500;
    /** The longer pause after an authentication or authorization failure, because the broker logs each one. */
    private static final long DENIED_PAUSE_MS = 5_000;

    /**
     * Identifies a declaration. The key includes the adapter, because WildFly creates one adapter instance for each declaration. A topic that two
     * applications declare therefore remains declared until both are undeployed.
     *
     * @param owner the application passed to {@link #declareFor}; otherwise the adapter
     */
    private record Key(Object owner, MilenaResourceAdapter adapter, String bootstrapServers, TopicDefinition topic) {
    }

    private static final Map<Key, TopicDeclaration> DECLARATIONS = new ConcurrentHashMap<>();

    private final Key key;
    private final Clients clients;
    private final Clients.Lease client;
    private final CountDownLatch closed = new CountDownLatch(1);

    private TopicDeclaration(Key key, BrokerAccess access, Executor threads) {
        this.key = key;
        // The adapter has no client before it is started, so this class uses its own. The nulls omit transaction support, which is not needed.
        this.clients = new Clients(threads, null, null);
        this.client = clients.acquire(access.with(ClientConfig.DEFAULT));
    }

    /**
     * Creates the topic if it does not exist. If the broker is unreachable, this method returns and creation is retried in the background. A repeated
     * declaration, which Payara makes for each injection, has no effect.
     *
     * @throws ResourceException if the broker rejects the topic
     */
    static void declare(MilenaResourceAdapter adapter, BrokerAccess access, TopicDefinition topic) throws ResourceException {
        Key key = new Key(adapter, adapter, access.bootstrapServers(), topic);
        TopicDeclaration declaration;
        synchronized (DECLARATIONS) {
            if (DECLARATIONS.containsKey(key)) {
                return;
            }
            declaration = new TopicDeclaration(key, access, adapter.threads());
            DECLARATIONS.put(key, declaration);
        }
        declaration.createNowOrRetry();
        adapter.closeAtStop(declaration);
    }

    /** Like {@link #declare}, for an application that shares the adapter. The declaration lasts until the result is closed. */
    static AutoCloseable declareFor(Object application, MilenaResourceAdapter adapter, BrokerAccess access, TopicDefinition topic)
            throws ResourceException {
        Key key = new Key(application, adapter, access.bootstrapServers(), topic);
        TopicDeclaration declaration = new TopicDeclaration(key, access, adapter.threads());
        DECLARATIONS.put(key, declaration);
        declaration.createNowOrRetry();
        return declaration;
    }

    /**
     * Returns the declared definition of a topic, or null if the topic is not declared.
     *
     * @param bootstrapServers null for the broker in this application server
     */
    static TopicDefinition definition(String bootstrapServers, String topic) {
        for (Key key : DECLARATIONS.keySet()) {
            if (key.topic.name().equals(topic) && Objects.equals(key.bootstrapServers, bootstrapServers)) {
                return key.topic;
            }
        }
        return null;
    }

    private void createNowOrRetry() throws ResourceException {
        try {
            createOrCompare();
            clients.close();
        } catch (ClientException e) {
            if (!isTemporary(e)) {
                close();
                throw new InvalidPropertyException(e.getMessage(), e);
            }
            // The application server starts its own broker and its applications concurrently, so a local broker that is not ready is normal.
            Level level = key.bootstrapServers == null ? Level.INFO : Level.WARNING;
            LOG.log(level, "The declared topic " + key.topic.name() + " cannot be created yet: " + e.getMessage() + ". Creation is retried, and "
                    + "message-driven beans wait for the topic");
            key.adapter.threads().execute(this);
        }
    }

    /** An invalid replication factor counts as temporary, because further brokers may still be starting. */
    private static boolean isTemporary(ClientException e) {
        return e.isTemporary() || e.isAccessFailure() || e.error() == Errors.INVALID_REPLICATION_FACTOR;
    }

    private void createOrCompare() throws ClientException {
        TopicDifferences differences = client.cluster().define(key.topic, CREATE_TIMEOUT_MS);
        if (!differences.isEmpty()) {
            LOG.log(Level.WARNING, "Topic " + key.topic.name() + " already exists and differs from its declaration. It is left unchanged: "
                    + String.join("; ", differences.descriptions())
                    + (differences.commands().isEmpty() ? "" : ". To change the topic: " + String.join("; ", differences.commands())));
        }
    }

    /** Retries until the topic exists, the broker rejects it permanently, or the declaration is closed. */
    @Override
    public void run() {
        boolean retry = true;
        long pauseMs = RETRY_PAUSE_MS;
        while (retry && !awaitClose(pauseMs)) {
            try {
                createOrCompare();
                retry = false;
            } catch (ClientException e) {
                retry = isTemporary(e);
                pauseMs = e.isAccessFailure() ? DENIED_PAUSE_MS : RETRY_PAUSE_MS;
                if (!retry && closed.getCount() > 0) {
                    LOG.log(Level.ERROR, e.getMessage() + ". Sends to the topic fail and message-driven beans wait until it exists. "
                            + "Correct the declaration, or create the topic manually");
                }
            }
        }
        clients.close();
    }

    private boolean awaitClose(long pauseMs) {
        try {
            return closed.await(pauseMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return true;
        }
    }

    @Override
    public void close() {
        DECLARATIONS.remove(key, this);
        closed.countDown();
        clients.close();
    }
}
