package org.milena.jms.session;

import jakarta.jms.JMSException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.JmsCatalog;
import org.milena.client.JmsDestination;
import org.milena.client.ResourceManager;
import org.milena.client.SharedProducer;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.error.ForeignFeatures;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.source.Receivers;

/** What the JMS connections of one principal share: the Kafka client, the producer, the receivers and the known destinations. Thread-safe. */
public final class JmsClient implements AutoCloseable {

    /** So long it takes until a change of a destination's configs or ACLs shows. The broker checks the ACLs of every request anyway. */
    private static final long KNOWN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int MAX_KNOWN = 10_000;

    private record Use(boolean queue, String name, JmsCatalog.Use use) {
    }

    private record Known(JmsDestination destination, long sinceNanos) {
    }

    private final Cluster cluster;
    private final Executor threads;
    private final Supplier<ResourceManager> resourceManager;
    private final int transactionTimeoutMs;
    private final JmsCatalog catalog;
    private final SharedProducer producer;
    private final Receivers receivers;
    private final OutageMonitor monitor;
    private final Map<Use, Known> known = new ConcurrentHashMap<>();
    private final String idPrefix = Uuid.randomUuid() + "-";
    private final AtomicLong ids = new AtomicLong();

    /**
     * @param cluster         {@linkplain Cluster#withoutTopicCreation must not create topics}. The caller closes it after this
     * @param fetchClients    opens a further such client with connections of its own, which this closes
     * @param threads         must run each task at once, on a thread of its own
     * @param resourceManager for local transactions; asked for each one
     */
    public JmsClient(Cluster cluster, Supplier<Cluster> fetchClients, Executor threads, Supplier<ResourceManager> resourceManager,
                     int transactionTimeoutMs) {
        this.cluster = cluster;
        this.threads = threads;
        this.resourceManager = resourceManager;
        this.transactionTimeoutMs = transactionTimeoutMs;
        this.catalog = new JmsCatalog(cluster);
        this.producer = new SharedProducer(cluster, threads);
        this.receivers = new Receivers(cluster, fetchClients, threads, catalog, this::settle);
        this.monitor = new OutageMonitor(cluster, fetchClients, threads);
    }

    private void settle() {
        ResourceManager manager;
        try {
            manager = resourceManager.get();
        } catch (IllegalArgumentException unnamed) {
            return; // Without a name, this client has begun no transaction of its own.
        }
        manager.settle(cluster);
    }

    public Cluster cluster() {
        return cluster;
    }

    Executor threads() {
        return threads;
    }

    ResourceManager resourceManager() {
        return resourceManager.get();
    }

    int transactionTimeoutMs() {
        return transactionTimeoutMs;
    }

    JmsCatalog catalog() {
        return catalog;
    }

    SharedProducer producer() {
        return producer;
    }

    Receivers receivers() {
        return receivers;
    }

    OutageMonitor monitor() {
        return monitor;
    }

    /** Whether no broker has been reachable for {@code delivery.timeout.ms}, as far as this client knows. */
    public boolean hasOutage() {
        return monitor.outage() != null;
    }

    /** No other client has the same. */
    String newId() {
        return idPrefix + Long.toString(ids.incrementAndGet(), Character.MAX_RADIX);
    }

    /** Has the broker check the principal's rights and create what is missing, unless it has lately done so. */
    JmsDestination resolve(MilenaDestination destination, JmsCatalog.Use use) throws JMSException {
        Use key = new Use(destination.isQueue(), destination.name(), use);
        Known found = known.get(key);
        if (found == null || System.nanoTime() - found.sinceNanos > KNOWN_NANOS) {
            ForeignFeatures.checkDestination(key.name);
            try {
                found = new Known(catalog.resolve(key.queue, key.name, use), System.nanoTime());
            } catch (ClientException e) {
                throw JmsErrors.of(e);
            }
            if (known.size() >= MAX_KNOWN) {
                known.clear();
            }
            known.put(key, found);
        }
        return found.destination;
    }

    /** The destination's topic is missing. */
    void forget(MilenaDestination destination) {
        known.keySet().removeIf(key -> key.name.equals(destination.name()));
    }

    @Override
    public void close() {
        monitor.close();
        receivers.close();
    }
}
