package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.LocalTransactionException;
import java.util.function.Supplier;
import org.milena.client.ClientException;
import org.milena.client.Transaction;

/** A Kafka transaction as the server's local transaction: it takes part in a JTA transaction as its one resource, or its last. */
final class KafkaLocalTransaction implements LocalTransaction {

    private final MilenaManagedConnection connection;
    private final Supplier<Transaction> transactions;
    /** One that was rolled back remains: the server may do so on a thread of its own, and what is still sent was meant for that one (rules 19). */
    private volatile Transaction current;
    /** After {@link PayaraNesting}, Payara calls {@link #begin} at each step of the enclosing transaction's completion. */
    private volatile boolean endedEarly;

    /** @param transactions begins the next */
    KafkaLocalTransaction(MilenaManagedConnection connection, Supplier<Transaction> transactions) {
        this.connection = connection;
        this.transactions = transactions;
    }

    /** The transaction in which the connection works now, perhaps rolled back already; null outside of any. */
    Transaction current() {
        return current;
    }

    private boolean isOpen() {
        Transaction known = current;
        return known != null && known.isOpen();
    }

    boolean isRolledBack() {
        Transaction known = current;
        return known != null && !known.isOpen();
    }

    /** Nobody sends any more who was at it when the transaction was rolled back. */
    void cleanup() {
        if (isRolledBack()) {
            current = null;
        }
    }

    @Override
    public void begin() throws LocalTransactionException {
        if (isOpen() && endedEarly) {
            return;
        }
        if (isOpen()) {
            throw new LocalTransactionException("The connection is already in a transaction");
        }
        current = transactions.get();
        connection.enlisted();
    }

    /** @throws LocalTransactionException it was rolled back @throws ResourceException nobody knows, which the message says */
    @Override
    public void commit() throws ResourceException {
        Transaction ending = open();
        endedEarly = connection.failsEnclosingTransaction();
        if (endedEarly) {
            ending.rollback(); // the nested transaction has no records in it, and may commit
            return;
        }
        current = null;
        try {
            ending.commit();
        } catch (ClientException e) {
            AccessFailures.report(e);
            if (!e.outcomeUnknown()) {
                throw new LocalTransactionException(e.getMessage(), e);
            }
            ResourceException told = outcomeUnknown("It is unknown whether the transaction was committed: " + e.getMessage(), e);
            connection.broken(null, told);
            throw told;
        }
    }

    /**
     * WildFly's connector container takes whatever a commit throws for a rollback, but for an exception of its own: then the transaction manager says, too,
     * that nobody knows. By reflection: it is not there at compile time.
     */
    private ResourceException outcomeUnknown(String message, ClientException cause) {
        try {
            return (ResourceException) Class.forName("org.jboss.jca.core.spi.transaction.local.LocalResourceException", true, connection.container())
                    .getConstructor(String.class, Throwable.class).newInstance(message, cause);
        } catch (ReflectiveOperationException e) {
            return new LocalTransactionException(message, cause); // another container
        }
    }

    @Override
    public void rollback() throws LocalTransactionException {
        open().rollback();
        endedEarly = connection.failsEnclosingTransaction();
    }

    /** The connection goes: rolls back what is open. */
    void abandon() {
        if (isOpen()) {
            current.rollback();
        }
    }

    private Transaction open() throws LocalTransactionException {
        if (!isOpen()) {
            throw new LocalTransactionException("The connection is not in a transaction");
        }
        return current;
    }
}
