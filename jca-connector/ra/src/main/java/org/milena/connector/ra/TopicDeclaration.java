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
 * Makes a declared topic: at once, or as soon as its broker is there. A bean that sends to it before that makes it itself, likewise as it is declared
 * ({@link #definition}).
 */
final class TopicDeclaration implements AutoCloseable, Runnable {

    private static final Logger LOG = System.getLogger(TopicDeclaration.class.getName());

    /** A deployment waits so long for a broker. */
    private static final int PATIENCE_MS = 5_000;
    private static final long PAUSE_MS = 500;
    /** The broker logs each denial. */
    private static final long DENIED_PAUSE_MS = 5_000;

    /** The adapter is in it, since WildFly has one for each declaration: a topic that two applications declare is declared until both are gone. */
    private record Key(Object owner, MilenaResourceAdapter adapter, String bootstrapServers, TopicDefinition topic) {
    }

    private static final Map<Key, TopicDeclaration> ALL = new ConcurrentHashMap<>();

    private final Key key;
    private final Clients clients;
    private final Clients.Lease client;
    private final CountDownLatch closed = new CountDownLatch(1);

    private TopicDeclaration(Key key, BrokerAccess access, Executor threads) {
        this.key = key;
        this.clients = new Clients(threads, null, null); // the adapter has none before it is started; nor are there transactions
        this.client = clients.acquire(access.with(ClientConfig.DEFAULT));
    }

    /**
     * Makes the topic where it is missing. Returns without it where the broker can't be reached, and goes on trying. Payara declares it again with
     * each injection: nothing happens then.
     *
     * @throws ResourceException the broker refuses it
     */
    static void declare(MilenaResourceAdapter adapter, BrokerAccess access, TopicDefinition topic) throws ResourceException {
        Key key = new Key(adapter, adapter, access.bootstrapServers(), topic);
        TopicDeclaration declaration;
        synchronized (ALL) {
            if (ALL.containsKey(key)) {
                return;
            }
            declaration = new TopicDeclaration(key, access, adapter.threads());
            ALL.put(key, declaration);
        }
        declaration.begin();
        adapter.closeAtStop(declaration);
    }

    /** Like {@link #declare}, for an application that shares the adapter. The declaration lasts until the result is closed. */
    static AutoCloseable declareFor(Object application, MilenaResourceAdapter adapter, BrokerAccess access, TopicDefinition topic)
            throws ResourceException {
        Key key = new Key(application, adapter, access.bootstrapServers(), topic);
        TopicDeclaration declaration = new TopicDeclaration(key, access, adapter.threads());
        ALL.put(key, declaration);
        declaration.begin();
        return declaration;
    }

    /** How a topic is declared, or null. @param bootstrapServers null: the broker in this server */
    static TopicDefinition definition(String bootstrapServers, String topic) {
        for (Key each : ALL.keySet()) {
            if (each.topic.name().equals(topic) && Objects.equals(each.bootstrapServers, bootstrapServers)) {
                return each.topic;
            }
        }
        return null;
    }

    private void begin() throws ResourceException {
        try {
            make();
            clients.close();
        } catch (ClientException e) {
            if (!isTemporary(e)) {
                close();
                throw new InvalidPropertyException(e.getMessage(), e);
            }
            // A server starts the broker in it and its applications side by side.
            Level level = key.bootstrapServers == null ? Level.INFO : Level.WARNING;
            LOG.log(level, "The declared topic " + key.topic.name() + " cannot be created yet: " + e.getMessage() + ". Creation is retried, and "
                    + "message-driven beans wait for the topic");
            key.adapter.threads().execute(this);
        }
    }

    /** Brokers that are still starting can't hold as many copies as they will. */
    private static boolean isTemporary(ClientException e) {
        return e.isTemporary() || e.isAccessFailure() || e.error() == Errors.INVALID_REPLICATION_FACTOR;
    }

    private void make() throws ClientException {
        TopicDifferences differences = client.cluster().define(key.topic, PATIENCE_MS);
        if (!differences.isEmpty()) {
            LOG.log(Level.WARNING, "Topic " + key.topic.name() + " already exists and differs from its declaration. It is left unchanged: "
                    + String.join("; ", differences.descriptions())
                    + (differences.commands().isEmpty() ? "" : ". To change the topic: " + String.join("; ", differences.commands())));
        }
    }

    /** Until the broker has answered, or nobody declares the topic any more. */
    @Override
    public void run() {
        boolean waiting = true;
        long pauseMs = PAUSE_MS;
        while (waiting && !isClosedAfter(pauseMs)) {
            try {
                make();
                waiting = false;
            } catch (ClientException e) {
                waiting = isTemporary(e);
                pauseMs = e.isAccessFailure() ? DENIED_PAUSE_MS : PAUSE_MS;
                if (!waiting && closed.getCount() > 0) {
                    LOG.log(Level.ERROR, e.getMessage() + ". Sends to the topic fail and message-driven beans wait until it exists. "
                            + "Correct the declaration, or create the topic manually");
                }
            }
        }
        clients.close();
    }

    private boolean isClosedAfter(long pauseMs) {
        try {
            return closed.await(pauseMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return true;
        }
    }

    @Override
    public void close() {
        ALL.remove(key, this);
        closed.countDown();
        clients.close();
    }
}
