package org.milena.connector.ra;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.milena.client.Branch;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.Producer;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordMetadata;
import org.milena.connector.spi.Channel;
import org.milena.connector.spi.Outgoing;
import org.milena.connector.spi.Receipt;

/**
 * An injected sender. The first send of a JTA transaction enlists a branch, which later senders of the same resource manager share, and which joins
 * that of a delivery. It needs no pool of the server, so no send waits for a connection or runs outside its caller's transaction (decision 76).
 * Thread-safe.
 */
final class TopicChannel implements Channel, AutoCloseable {

    private static final int XA_CHECK_MS = 2_000;

    private final String topic;
    private final ObjectWriter writer;
    private final Clients.Lease client;
    private final Cluster cluster;
    private final Activations activations;
    /** Both are null unless the sender is transactional. */
    private final BranchOwner owner;
    private final TransactionManager manager;
    /** For sends outside a transaction. There are as many as have run at a time. */
    private final Deque<Producer> idleProducers = new ConcurrentLinkedDeque<>();

    /** @throws IllegalArgumentException for a mistake in the sender or its config */
    TopicChannel(String topic, Type valueType, boolean transactional, SenderProperties properties, Clients clients,
                 Activations activations) {
        this.topic = validated(topic);
        this.activations = activations;
        ClientSettings settings = properties.unpooledSettings();
        this.owner = transactional ? properties.branchOwner(settings) : null;
        this.manager = transactional ? ServerTransactions.manager() : null;
        this.writer = new ObjectWriter(properties, valueType);
        this.client = clients.acquire(settings);
        this.cluster = client.cluster();
        if (transactional) {
            checkBroker(settings);
            activations.addSender(owner);
        }
    }

    /** @throws IllegalArgumentException if no topic can have this name */
    static String validated(String topic) {
        String name = topic == null ? "" : topic.strip();
        try {
            Topic.validate(name);
            return name;
        } catch (InvalidTopicException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private void checkBroker(ClientSettings settings) {
        try {
            if (settings.bootstrapServers() != null) {
                cluster.checkBranches(XA_CHECK_MS);
            }
        } catch (ClientException e) {
            client.close();
            writer.close();
            throw new IllegalArgumentException(settings.bootstrapServers() + " does not support XA transactions, which need Milena."
                    + " With Apache Kafka, set transactional = false", e);
        }
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public Receipt send(List<Outgoing> records) {
        return send(records, Append.AT_ONCE);
    }

    @Override
    public Receipt sendOnCommit(List<Outgoing> records) {
        return send(records, Append.ON_COMMIT);
    }

    private Receipt send(List<Outgoing> records, Append append) {
        int status = owner == null ? Status.STATUS_NO_TRANSACTION : client.transactions().getTransactionStatus();
        boolean enlisted = status != Status.STATUS_NO_TRANSACTION && !Completion.isInCallback(status);
        boolean sent = false;
        try {
            List<OutboundRecord> serialized = serialize(records);
            if (owner != null && status == Status.STATUS_NO_TRANSACTION && SendWarnings.isOnWorkerThread()) {
                client.warnings().escaped("A send to topic " + topic, "a sender with transactional = false");
            }
            List<RecordMetadata> positions = enlisted ? sendInTransaction(status, serialized, append) : sendAlone(serialized);
            sent = true;
            return new SendReceipt(null, null, false, positions);
        } catch (ClientException e) {
            AccessFailures.report(e);
            return new SendReceipt(e, e.error() == null ? null : e.error().name(), !enlisted && e.outcomeUnknown(),
                    enlisted || e.results() == null ? List.of() : e.results());
        } catch (RollbackException | SystemException | RuntimeException e) {
            return new SendReceipt(e, null, false, List.of());
        } finally {
            if (enlisted && !sent) {
                client.doomTransaction();
            }
        }
    }

    private List<OutboundRecord> serialize(List<Outgoing> records) {
        List<OutboundRecord> serialized = new ArrayList<>(records.size());
        for (Outgoing record : records) {
            OutboundRecord bytes = writer.write(topic, record.key(), record.value(), record.headers());
            if (record.partition() != null) {
                bytes.partition(record.partition());
            }
            if (record.timestamp() != null) {
                bytes.timestamp(record.timestamp());
            }
            if (record.deliveryTime() != null) {
                bytes.deliveryTime(record.deliveryTime());
            }
            if (record.delay() != null) {
                bytes.delay(record.delay());
            }
            serialized.add(bytes);
        }
        return serialized;
    }

    private List<RecordMetadata> sendInTransaction(int status, List<OutboundRecord> records, Append append)
            throws ClientException, RollbackException, SystemException {
        Branch branch = branch(status);
        client.warnings().sendsInTransaction(client.transactions(), records);
        return append.to(branch, cluster, records);
    }

    private Branch branch(int status) throws RollbackException, SystemException {
        if (status != Status.STATUS_ACTIVE) {
            throw new RollbackException("The transaction is marked for rollback, has timed out or has ended. To send regardless of its outcome, use"
                    + " a new transaction or a sender with transactional = false");
        }
        TransactionSynchronizationRegistry transaction = client.transactions();
        if (transaction.getResource(owner.manager()) instanceof Branch enlisted) {
            return enlisted;
        }
        BranchResource resource = new SenderResource(owner.manager(), client, owner.transactionTimeoutMs());
        Branch branch = manager.getTransaction().enlistResource(activations.named(resource, owner)) ? resource.branch() : null;
        if (branch == null) {
            throw new SystemException("The transaction manager did not enlist the sender. Its log has the cause");
        }
        transaction.putResource(owner.manager(), branch);
        return branch;
    }

    /** A producer whose send has failed is not used again, because its sequence numbers may be unknown. */
    private List<RecordMetadata> sendAlone(List<OutboundRecord> records) throws ClientException {
        Producer idle = idleProducers.poll();
        Producer producer = idle != null ? idle : new Producer(cluster);
        List<RecordMetadata> positions = producer.send(records);
        idleProducers.push(producer);
        return positions;
    }

    @Override
    public void close() {
        if (owner != null) {
            activations.removeSender(owner);
        }
        client.close();
        writer.close();
    }
}
