package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.LocalTransactionException;
import jakarta.transaction.Status;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.Subject;
import org.milena.client.Branch;
import org.milena.client.ClientException;
import org.milena.client.Producer;
import org.milena.client.ResourceManager;
import org.milena.client.Transaction;
import org.milena.client.TransactionalId;
import org.milena.connector.BatchSendException;
import org.milena.connector.MilenaException;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordMetadata;

/**
 * A pooled connection: an idempotent producer over the client that all connections of the pool share. Its handles may be used by several
 * threads one after the other; sends are serialised.
 */
final class MilenaManagedConnection extends BaseManagedConnection {

    private final Clients.Lease client;
    private final Producer producer;
    private final Serialization serialization;
    private final Set<ConnectionHandle> handles = ConcurrentHashMap.newKeySet();
    private final KafkaLocalTransaction local;
    private volatile boolean usable = true;

    /**
     * @param signOn               null if the factory's own identity is used
     * @param manager              whose branches it takes part in; null: it takes part in none
     * @param transactionTimeoutMs {@code transaction.timeout.ms}
     */
    MilenaManagedConnection(Clients.Lease client, SignOn signOn, ResourceManager manager, int transactionTimeoutMs, Serialization serialization) {
        super(client, signOn, manager, transactionTimeoutMs);
        this.client = client;
        this.serialization = serialization;
        this.producer = new Producer(client.cluster());
        TransactionalId id = new TransactionalId(client.transactionalId());
        this.local = new KafkaLocalTransaction(this, () -> new Transaction(client.cluster(), id, transactionTimeoutMs));
    }

    /** Whether a nested transaction is ending this connection's local transaction. The enclosing one can then no longer commit. */
    boolean failsEnclosingTransaction() throws LocalTransactionException {
        Object key = enlistedIn();
        return key instanceof jakarta.transaction.Transaction && PayaraNesting.failsEnclosing(key, transactions().getTransactionKey());
    }

    // ---- for handles

    /** False also if the connection works in a transaction that the caller has suspended, or in that of another thread. */
    boolean isInCallersTransaction() {
        Object key = enlistedIn();
        return key != null && isEnlisted() && key.equals(transactions().getTransactionKey());
    }

    /** Whether the connection works in any transaction. A send from another thread then becomes part of it. */
    boolean isEnlisted() {
        return branch() != null || transaction() != null;
    }

    SendWarnings warnings() {
        return client.warnings();
    }

    /** Sends outside the completed transaction, from which the server may not have released this connection yet. */
    List<RecordMetadata> sendAfterCompletion(ConnectionHandle handle, List<OutboundRecord> given) throws MilenaException {
        try {
            List<OutboundRecord> records = serialization.serialize(given);
            synchronized (producer) {
                return producer.send(records);
            }
        } catch (ClientException e) {
            throw told(handle, e);
        } catch (IllegalArgumentException e) {
            throw new MilenaException(e.getMessage(), e);
        }
    }

    /** @param enlisted whether to fail if the connection is in no transaction; the server may end one at any time, from another thread */
    List<RecordMetadata> send(ConnectionHandle handle, List<OutboundRecord> given, boolean enlisted, Append append) throws MilenaException {
        Branch branch = branch();
        try {
            List<OutboundRecord> records = serialization.serialize(given);
            if (enlisted && transactions().getTransactionStatus() == Status.STATUS_ACTIVE) {
                warnings().sendsInTransaction(transactions(), records);
            }
            if (branch != null) {
                return append.to(branch, client.cluster(), records);
            }
            synchronized (producer) {
                Transaction transaction = transaction();
                if (transaction == null && enlisted) {
                    throw new MilenaException("Nothing was sent: the transaction has ended");
                }
                return transaction == null ? producer.send(records) : append.to(transaction, records);
            }
        } catch (ClientException e) {
            throw told(handle, e);
        } catch (IllegalArgumentException e) {
            if (branch != null) {
                branch.doom(e.getMessage());
            }
            if (branch != null || transaction() != null) {
                client.doomTransaction();
            }
            throw new MilenaException(e.getMessage(), e);
        }
    }

    /** Null outside of a Kafka transaction. */
    private Transaction transaction() {
        if (local.isRolledBack() && !client.isInTransaction()) {
            local.cleanup(); // likewise
        }
        return local.current();
    }

    int partitions(ConnectionHandle handle, String topic) throws MilenaException {
        try {
            return client.cluster().partitions(topic);
        } catch (ClientException e) {
            throw told(handle, e);
        }
    }

    /**
     * A connection of whose last send nobody knows the outcome is not used again: whoever gets the next one begins with a clean producer. But
     * within a transaction it is needed to roll back, and clean after that.
     */
    private MilenaException told(ConnectionHandle handle, ClientException e) {
        AccessFailures.report(e);
        String code = e.error() == null ? null : e.error().name();
        MilenaException told = new MilenaException(e.getMessage(), code, e.outcomeUnknown(), e);
        if (transaction() != null || branch() != null) {
            client.doomTransaction();
        } else if (e.outcomeUnknown()) {
            broken(handle, told);
        }
        return e.results() == null ? told : new BatchSendException(e.getMessage(), told, e.results());
    }

    /** @param handle the one that met it, or null */
    void broken(ConnectionHandle handle, Exception cause) {
        usable = false;
        reportError(handle, cause);
    }

    void closed(ConnectionHandle handle) {
        if (handles.remove(handle)) {
            reportClosed(handle);
        }
    }

    boolean isUsable() {
        return usable;
    }

    // ---- for the server

    @Override
    public Object getConnection(Subject subject, ConnectionRequestInfo info) {
        ConnectionHandle handle = new ConnectionHandle(this);
        handles.add(handle);
        return handle;
    }

    @Override
    public void associateConnection(Object connection) throws ResourceException {
        if (!(connection instanceof ConnectionHandle handle)) {
            throw new ResourceException("Not a Milena connection: " + connection);
        }
        MilenaManagedConnection before = handle.move(this);
        if (before != null) {
            before.handles.remove(handle);
        }
        handles.add(handle);
    }

    /** Handles that are still open are closed: their application has lost the connection. */
    @Override
    public void cleanup() {
        handles.forEach(handle -> handle.leave(this));
        handles.clear();
        local.cleanup();
        cleanUpEnlistment(local.current() != null);
    }

    @Override
    public void destroy() {
        usable = false;
        cleanup();
        local.abandon();
        super.destroy();
    }

    @Override
    public LocalTransaction getLocalTransaction() {
        return local;
    }
}
