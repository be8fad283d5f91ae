package org.milena.connector.ra;

import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionEvent;
import jakarta.resource.spi.ConnectionEventListener;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionMetaData;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.milena.client.Branch;
import org.milena.client.ClientException;
import org.milena.client.ResourceManager;

/** What every pooled connection has: a client, an identity, an XA resource, and the server's listeners. */
abstract class BaseManagedConnection implements ManagedConnection {

    /** A server asks for the resource of a connection while it makes it. */
    private static final int XA_CHECK_MS = 5_000;

    private final Clients.Lease client;
    private final SignOn signOn;
    private final String userName;
    private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
    private final BranchResource xa;
    /** The key of the JTA transaction in which the server last enlisted this connection, or null. */
    private volatile Object enlistedIn;
    private PrintWriter log;

    /**
     * @param signOn  null if the factory's own identity is used
     * @param manager null if the connection takes part in no branches
     */
    BaseManagedConnection(Clients.Lease client, SignOn signOn, ResourceManager manager, int transactionTimeoutMs) {
        this.client = client;
        this.signOn = signOn;
        this.userName = client.userName();
        this.xa = manager == null ? null : new SenderResource(manager, client, transactionTimeoutMs) {

            @Override
            public void start(Xid xid, int flags) throws XAException {
                super.start(xid, flags);
                enlisted();
            }

            @Override
            public int prepare(Xid xid) throws XAException {
                int vote = super.prepare(xid);
                client.pendingCommits().watch(manager, client.settings());
                return vote;
            }

            @Override
            protected Xid[] scan() throws XAException {
                Xid[] prepared = super.scan();
                client.pendingCommits().watch(manager, client.settings());
                return prepared;
            }
        };
    }

    Object enlistedIn() {
        return enlistedIn;
    }

    /** @param local whether the connection is still in a local transaction */
    void cleanUpEnlistment(boolean local) {
        if (xa != null) {
            xa.cleanup();
        }
        if (!local && (xa == null || xa.branch() == null)) {
            enlistedIn = null; // Payara's key is the transaction itself, which refers to the application
        }
    }

    void reportError(Object handle, Exception cause) {
        ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_ERROR_OCCURRED, cause);
        event.setConnectionHandle(handle);
        listeners.forEach(listener -> listener.connectionErrorOccurred(event));
    }

    void reportClosed(Object handle) {
        ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_CLOSED);
        event.setConnectionHandle(handle);
        listeners.forEach(listener -> listener.connectionClosed(event));
    }

    @Override
    public void destroy() {
        if (xa != null) {
            xa.abandon();
        }
        client.close();
    }

    /** The server enlists a connection on the thread of the transaction. */
    void enlisted() {
        enlistedIn = transactions().getTransactionKey();
    }

    TransactionSynchronizationRegistry transactions() {
        return client.transactions();
    }

    /** Null outside of XA. */
    Branch branch() {
        if (xa != null && xa.isGivenUp() && !client.isInTransaction()) {
            xa.cleanup(); // whoever sends now has left that transaction behind
        }
        return xa == null ? null : xa.branch();
    }

    boolean isSignedOnAs(SignOn identity) {
        return Objects.equals(signOn, identity);
    }

    /** Finds the classes of the server's connector container. */
    ClassLoader container() {
        return listeners.stream().findFirst().map(listener -> listener.getClass().getClassLoader()).orElse(null);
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
            throw new InvalidPropertyException(ResourceManagers.NO_NAME);
        }
        return xa;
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
