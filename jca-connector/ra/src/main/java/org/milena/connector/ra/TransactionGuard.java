package org.milena.connector.ra;

import jakarta.resource.spi.ConnectionManager;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger.Level;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.milena.connector.MilenaException;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordMetadata;

/**
 * Keeps the sends of a transactional connection factory in their caller's JTA transaction. Thread-safe; it runs on the caller's thread.
 *
 * <p>An application server enlists a connection when it takes it from the pool, but not always when an open one is used in a later or nested
 * transaction. Such a send goes through a second connection from the pool, and fails if the server does not enlist that one either. Every failure
 * marks the transaction for rollback, because a checked exception alone would let it commit.
 */
final class TransactionGuard {

    private static final System.Logger LOG = System.getLogger(TransactionGuard.class.getName());

    private final ConnectionFactoryHandle connections;
    private final MilenaManagedConnectionFactory factory;
    private final ConnectionManager pool;

    TransactionGuard(ConnectionFactoryHandle connections, MilenaManagedConnectionFactory factory, ConnectionManager pool) {
        this.connections = connections;
        this.factory = factory;
        this.pool = pool;
    }

    List<RecordMetadata> send(ConnectionHandle handle, List<OutboundRecord> records, Append append) throws MilenaException {
        MilenaManagedConnection connection = handle.open();
        int status = connection.transactions().getTransactionStatus();
        if (status == Status.STATUS_NO_TRANSACTION) {
            if (SendWarnings.isOnWorkerThread() && !connection.isEnlisted() && PoolTransactions.of(pool) == PoolTransactions.TRANSACTIONAL) {
                connection.warnings().escaped("A send to topic " + records.get(0).topic(), "a connection factory with NoTransaction");
            }
            return connection.send(handle, records, false, append);
        }
        if (Completion.isInCallback(status)) {
            return connection.sendAfterCompletion(handle, records);
        }
        if (connection.isInCallersTransaction()) {
            return connection.send(handle, records, true, append);
        }
        PoolTransactions support = PoolTransactions.of(pool);
        if (support != PoolTransactions.TRANSACTIONAL) {
            warnOnce(support);
            return connection.send(handle, records, false, append);
        }
        if (status != Status.STATUS_ACTIVE) {
            throw new MilenaException("Nothing was sent: the transaction is marked for rollback, has timed out or is completing");
        }
        try (ConnectionHandle borrowed = connections.allocate()) {
            if (!borrowed.open().isInCallersTransaction()) {
                throw notEnlisted();
            }
            return borrowed.open().send(borrowed, records, true, append);
        }
    }

    private MilenaException notEnlisted() {
        return new MilenaException("Nothing was sent, and the transaction can only roll back: the application server did not enlist the connection"
                + " of " + PoolTransactions.jndiName(pool) + ". Open and close the connection inside one transaction, and send from an"
                + " enterprise bean instead of directly from a ContextService proxy");
    }

    private void warnOnce(PoolTransactions support) {
        if (factory.isFirstUnenlistedSend()) {
            String reason = support == PoolTransactions.NONE ? "has transactionSupport NoTransaction" : "was not enlisted";
            LOG.log(Level.WARNING, "Connection factory " + PoolTransactions.jndiName(pool) + " sends inside a transaction but " + reason
                    + ", so its records remain if the transaction rolls back. Unless that is intended, set transactionSupport = XATransaction."
                    + " This is logged once");
        }
    }

    /** Marks the caller's transaction for rollback, unless the factory is known to take no part in it. */
    void failed(Throwable failure) {
        try {
            TransactionSynchronizationRegistry transactions = transactions();
            if (transactions.getTransactionStatus() == Status.STATUS_ACTIVE && PoolTransactions.of(pool) != PoolTransactions.NONE) {
                transactions.setRollbackOnly();
            }
        } catch (NamingException | IllegalStateException e) {
            failure.addSuppressed(e);
        }
    }

    /** The adapter may have stopped, and the factory of a passivated bean has lost it. */
    private TransactionSynchronizationRegistry transactions() throws NamingException {
        Clients clients = factory.getResourceAdapter() instanceof MilenaResourceAdapter adapter ? adapter.clients() : null;
        return clients != null ? clients.transactions() : InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry");
    }
}
