package org.milena.connector.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executor;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.JmsCatalog;
import org.milena.client.JmsDestination;
import org.milena.client.SharedProducer;

/** One bean's use of a {@link DeclaredQueue}. What the broker has declared is known before the first record is acquired. Thread-safe. */
final class DeclaredGroup implements QueuePolicy, QueueReader {

    private static final Logger LOG = System.getLogger(DeclaredGroup.class.getName());
    /** How long a deployment waits for a connection. */
    private static final int CONNECT_MS = 2_000;
    /** How long a deployment then waits for the group. The first one of a cluster needs its internal topics. */
    private static final int DEPLOYMENT_MS = 20_000;
    /** How long one attempt may hold up the polling thread. */
    private static final int ATTEMPT_MS = 5_000;

    private final DeclaredQueue queue;
    private final InboundConfig config;
    private final Cluster cluster;
    private final SharedProducer producer;
    private volatile JmsDestination declared;

    DeclaredGroup(DeclaredQueue queue, InboundConfig config, Cluster cluster, Executor threads) {
        this.queue = queue;
        this.config = config;
        this.cluster = cluster;
        this.producer = new SharedProducer(cluster, threads);
    }

    /**
     * Declares the group at a deployment, so that a subscription gets what is sent afterwards. After a temporary failure, or if the topic is missing,
     * the member keeps trying.
     *
     * @throws IllegalArgumentException if the broker refuses
     */
    void declareIfAvailable(String memberId) {
        try {
            if (cluster.isReachable(CONNECT_MS)) {
                declare(memberId, DEPLOYMENT_MS);
            }
        } catch (ClientException e) {
            if (e.error() != null && !e.isTemporary()) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
            LOG.log(Level.DEBUG, "Share group " + queue.groupId() + " cannot be declared yet", e);
        }
    }

    void declare(String memberId) throws ClientException {
        declare(memberId, ATTEMPT_MS);
    }

    private void declare(String memberId, int patienceMs) throws ClientException {
        JmsDestination found = queue.declare(new JmsCatalog(cluster, patienceMs), memberId);
        if (config.deliveryCountLimit() > found.deliveryLimit() && !found.equals(declared)) {
            LOG.log(Level.WARNING, "A bean asks for " + config.deliveryCountLimit() + " deliveries, but the broker dead-letters a record after "
                    + found.deliveryLimit() + ". Raise share.delivery.count.limit of group " + queue.groupId());
        }
        declared = found;
    }

    /** Null if an operator has removed it. */
    String deadLetterTopic() {
        return declared.deadLetterTopic();
    }

    @Override
    public int deliveryLimit() {
        int ofGroup = declared.deliveryLimit();
        return config.deliveryCountLimit() == 0 ? ofGroup : Math.min(ofGroup, config.deliveryCountLimit());
    }

    @Override
    public boolean keepsOrder() {
        return config.maxConcurrency() == 1;
    }

    @Override
    public boolean drops(QueuedRecord record) throws ClientException {
        return queue.drops(record.record(), record.lock(), declared, producer);
    }

    @Override
    public boolean leavesDeadLettersToBroker() {
        return true;
    }

    @Override
    public DeliveredRecord read(QueuedRecord record) {
        Object decoded = queue.decode(record.record(), record.lock().partition().topicId(), record.deliveryCount(), declared);
        return new DeliveredRecord(record.record(), null, decoded, record.deliveryCount());
    }
}
