package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.milena.client.Branch;
import org.milena.client.Cluster;
import org.milena.client.ResourceManager;

/**
 * An application's use of a client, in the JTA transactions of its callers. Thread-safe; it runs on the caller's thread. Not an API for applications.
 *
 * <p>A server does not always enlist a connection that was opened before a transaction began. So this keeps no pooled connection. It borrows one in
 * each transaction, which the server enlists, and returns it at once. The branch stays open until the transaction ends.
 */
public final class BranchClient implements AutoCloseable {

    /** What an API builds once on a client. It is closed with the client. */
    public interface Layer {
        void close();
    }

    /** Builds a {@link Layer}. */
    @FunctionalInterface
    public interface LayerBuilder {
        /** @param fetchClients opens a further client with connections of its own */
        Layer build(Cluster cluster, Supplier<Cluster> fetchClients, Executor threads);
    }

    private record Enlisted(Object transaction, Branch branch) {
    }

    /** Keeps a client open for the records that a branch sends through it when it is prepared. */
    private record Hold(Clients.Lease lease) implements Synchronization {
        @Override
        public void beforeCompletion() {
            // The branch is prepared after this.
        }

        @Override
        public void afterCompletion(int status) {
            lease.close();
        }
    }

    private final BranchFactory factory;
    private final ConnectionManager pool;
    private final SignOn credentials;
    private final Clients.Lease lease;
    private final boolean transactional;
    private volatile Enlisted enlisted;

    private BranchClient(BranchFactory factory, ConnectionManager pool, SignOn credentials, Clients.Lease lease) {
        this.factory = factory;
        this.pool = pool;
        this.credentials = credentials;
        this.lease = lease;
        this.transactional = PoolTransactions.of(pool) != PoolTransactions.NONE;
    }

    /** @param userName null for the identity that the container or the factory has */
    public static BranchClient open(BranchFactory factory, ConnectionManager pool, String userName, String password) throws ResourceException {
        SignOn credentials = ConnectionProperties.stripped(userName) == null ? null : new SignOn(userName, Objects.requireNonNullElse(password, ""));
        try (BranchConnection.Handle handle = (BranchConnection.Handle) Completion.allocate(pool, factory, credentials)) {
            BranchClient client = new BranchClient(factory, pool, credentials, handle.lease());
            client.remember(handle);
            return client;
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new ResourceException(e.getMessage(), e);
        }
    }

    /** False for a pool with NoTransaction. */
    public boolean isTransactional() {
        return transactional;
    }

    /** Returns the layer that all users of the client share. The first call builds it. */
    public Layer layer(LayerBuilder builder) {
        return lease.layer(builder);
    }

    /** Finds the resource manager for transactions without a transaction manager. The result does not refer to this object. */
    public Supplier<ResourceManager> resourceManager() {
        String servers = lease.settings().bootstrapServers();
        String property = factory.getResourceManager();
        return () -> ResourceManagers.require(ResourceManagers.named(servers, property));
    }

    public int transactionTimeoutMs() {
        return factory.branchTimeoutMs();
    }

    /**
     * Returns the branch of the caller's JTA transaction, which may have timed out. Null outside a transaction, after its completion, and
     * if the pool takes part in none.
     *
     * @throws ResourceException if there is a transaction and the server does not enlist a connection in it
     */
    public Branch branch() throws ResourceException {
        int status = transactional ? lease.transactions().getTransactionStatus() : Status.STATUS_NO_TRANSACTION;
        if (transactional && status == Status.STATUS_NO_TRANSACTION && SendWarnings.isOnWorkerThread()) {
            lease.warnings().escaped("Work through " + PoolTransactions.jndiName(pool), "a connection factory with NoTransaction");
        }
        if (status == Status.STATUS_NO_TRANSACTION || Completion.isInCallback(status)) {
            enlisted = null;
            return null;
        }
        Enlisted known = enlisted;
        if (known != null && known.transaction.equals(lease.transactions().getTransactionKey())) {
            return known.branch;
        }
        if (status != Status.STATUS_ACTIVE) {
            throw new ResourceException("The transaction is marked for rollback, has timed out or is completing");
        }
        try (BranchConnection.Handle handle = (BranchConnection.Handle) pool.allocateConnection(factory, credentials)) {
            Branch branch = remember(handle);
            if (branch == null) {
                throw new ResourceException("The application server did not enlist " + PoolTransactions.jndiName(pool) + " in the transaction. Give"
                        + " its pool the transaction support XATransaction, and use it from an enterprise bean instead of a ContextService proxy");
            }
            return branch;
        }
    }

    private Branch remember(BranchConnection.Handle handle) {
        Object transaction = transactional ? lease.transactions().getTransactionKey() : null;
        Branch branch = transaction == null ? null : handle.connection().branchIn(transaction);
        if (branch == null) {
            return null;
        }
        if (!handle.connection().settings().equals(lease.settings()) && lease.transactions().getTransactionStatus() == Status.STATUS_ACTIVE) {
            lease.transactions().registerInterposedSynchronization(new Hold(lease.acquire(lease.settings())));
        }
        enlisted = new Enlisted(transaction, branch);
        return branch;
    }

    /** Keeps a denied request from counting against the record that a bean is processing on this thread. */
    public void failed(Throwable failure) {
        AccessFailures.report(failure);
    }

    @Override
    public void close() {
        enlisted = null;
        lease.close();
    }
}
