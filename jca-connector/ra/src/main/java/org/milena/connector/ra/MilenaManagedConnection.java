package org.milena.connector.ra;

import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionEvent;
import jakarta.resource.spi.ConnectionEventListener;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.LocalTransactionException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionMetaData;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.security.auth.Subject;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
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
final class MilenaManagedConnection implements ManagedConnection {

    /** A server asks for the resource of a connection while it makes it. */
    private static final int XA_CHECK_MS = 5_000;

    private final Clients.Lease client;
    private final SignOn signOn;
    private final String userName;
    private final Producer producer;
    private final Serialization serialization;
    private final Set<ConnectionHandle> handles = ConcurrentHashMap.newKeySet();
    private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
    private final KafkaLocalTransaction local;
    private final BranchResource xa;
    private volatile boolean usable = true;
    /** The key of the JTA transaction in which the server last enlisted this connection, or null. */
    private volatile Object enlistedIn;
    private PrintWriter log;

    /**
     * @param signOn               null if the factory's own identity is used
     * @param manager              whose branches it takes part in; null: it takes part in none
     * @param transactionTimeoutMs {@code transaction.timeout.ms}
     */
    MilenaManagedConnection(Clients.Lease client, SignOn signOn, ResourceManager manager, int transactionTimeoutMs, Serialization serialization) {
        this.client = client;
        this.serialization = serialization;
        this.signOn = signOn;
        this.userName = client.userName();
        this.producer = new Producer(client.cluster());
        TransactionalId id = new TransactionalId(client.transactionalId());
        this.local = new KafkaLocalTransaction(this, () -> new Transaction(client.cluster(), id, transactionTimeoutMs));
        this.xa = manager == null ? null : new BranchResource(manager, client.cluster(), transactionTimeoutMs, client.recovery()) {

            @Override
            public void start(Xid xid, int flags) throws XAException {
                super.start(xid, flags);
                enlisted();
            }
        };
    }

    /** The server enlists a connection on the thread of the transaction. */
    void enlisted() {
        enlistedIn = transactions().getTransactionKey();
    }

    /** Whether a nested transaction is ending this connection's local transaction. The enclosing one can then no longer commit. */
    boolean failsEnclosingTransaction() throws LocalTransactionException {
        Object key = enlistedIn;
        return key instanceof jakarta.transaction.Transaction && PayaraNesting.failsEnclosing(key, transactions().getTransactionKey());
    }

    // ---- for handles

    TransactionSynchronizationRegistry transactions() {
        return client.transactions();
    }

    /** False also if the connection works in a transaction that the caller has suspended, or in that of another thread. */
    boolean isInCallersTransaction() {
        Object key = enlistedIn;
        return key != null && (branch() != null || transaction() != null) && key.equals(transactions().getTransactionKey());
    }

    /** @param enlisted whether to fail if the connection is in no transaction; the server may end one at any time, from another thread */
    List<RecordMetadata> send(ConnectionHandle handle, List<OutboundRecord> given, boolean enlisted) throws MilenaException {
        Branch branch = branch();
        try {
            List<OutboundRecord> records = serialization.serialize(given);
            if (branch != null) {
                return branch.send(client.cluster(), records);
            }
            synchronized (producer) {
                Transaction transaction = transaction();
                if (transaction == null && enlisted) {
                    throw new MilenaException("Nothing was sent: the transaction has ended");
                }
                return transaction == null ? producer.send(records) : transaction.send(records);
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

    /** Null outside of XA. */
    private Branch branch() {
        if (xa != null && xa.isGivenUp() && !client.isInTransaction()) {
            xa.cleanup(); // whoever sends now has left that transaction behind
        }
        return xa == null ? null : xa.branch();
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
        ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_ERROR_OCCURRED, cause);
        event.setConnectionHandle(handle);
        listeners.forEach(listener -> listener.connectionErrorOccurred(event));
    }

    void closed(ConnectionHandle handle) {
        if (handles.remove(handle)) {
            ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_CLOSED);
            event.setConnectionHandle(handle);
            listeners.forEach(listener -> listener.connectionClosed(event));
        }
    }

    boolean isUsable() {
        return usable;
    }

    boolean isSignedOnAs(SignOn identity) {
        return Objects.equals(signOn, identity);
    }

    /** Finds the classes of the server's connector container. */
    ClassLoader container() {
        return listeners.stream().findFirst().map(listener -> listener.getClass().getClassLoader()).orElse(null);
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
        if (xa != null) {
            xa.cleanup();
        }
        if (local.current() == null && (xa == null || xa.branch() == null)) {
            enlistedIn = null; // Payara's key is the transaction itself, which refers to the application
        }
    }

    @Override
    public void destroy() {
        usable = false;
        cleanup();
        local.abandon();
        if (xa != null) {
            xa.abandon();
        }
        client.close();
    }

    @Override
    public void addConnectionEventListener(ConnectionEventListener listener) {
        listeners.add(listener);
    }

    @Override
    public void removeConnectionEventListener(ConnectionEventListener listener) {
        listeners.remove(listener);
    }

    /** @throws NotSupportedException what is at the other end is no Milena. Where nothing is there yet, it is found out when a branch is prepared */
    @Override
    public XAResource getXAResource() throws ResourceException {
        try {
            client.cluster().checkBranches(XA_CHECK_MS);
        } catch (ClientException e) {
            throw new NotSupportedException(e.getMessage(), e);
        }
        if (xa == null) {
            throw new InvalidPropertyException("This application server has no unique name, which XA recovery needs to find its branches. "
                    + "Set resourceManager, or the system property " + ServerDefaults.SERVER_NAME);
        }
        return xa;
    }

    @Override
    public LocalTransaction getLocalTransaction() {
        return local;
    }

    @Override
    public ManagedConnectionMetaData getMetaData() {
        return new MetaData(userName);
    }

    @Override
    public PrintWriter getLogWriter() {
        return log;
    }

    @Override
    public void setLogWriter(PrintWriter writer) {
        log = writer;
    }

    private record MetaData(String userName) implements ManagedConnectionMetaData {

        @Override
        public String getEISProductName() {
            return "Milena or Apache Kafka";
        }

        @Override
        public String getEISProductVersion() {
            return "";
        }

        /** No limit but the pool's. */
        @Override
        public int getMaxConnections() {
            return 0;
        }

        @Override
        public String getUserName() {
            return userName;
        }
    }
}
