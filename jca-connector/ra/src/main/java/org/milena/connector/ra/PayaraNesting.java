package org.milena.connector.ra;

import jakarta.resource.spi.LocalTransactionException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;

/**
 * Fails the commit of a transaction that has lost its records. If a local-transaction connection is open while a CDI bean runs a nested transaction,
 * Payara ends the connection's work with that one instead of its own. A mark for rollback alone would not be reported to the application.
 */
final class PayaraNesting implements Synchronization {

    private PayaraNesting() {
    }

    /**
     * Returns whether a transaction ends the work of another one, which then cannot commit. Payara's key of a transaction is the transaction itself.
     *
     * @param enlisted the key of the transaction in which the work began
     * @param ending   the key of the thread's transaction, or null
     */
    static boolean failsEnclosing(Object enlisted, Object ending) throws LocalTransactionException {
        if (!(enlisted instanceof Transaction enclosing) || ending == null || ending.equals(enlisted)) {
            return false;
        }
        try {
            if (enclosing.getStatus() != Status.STATUS_ACTIVE) {
                return enclosing.getStatus() == Status.STATUS_MARKED_ROLLBACK;
            }
            enclosing.registerSynchronization(new PayaraNesting());
            return true;
        } catch (RollbackException e) {
            return true;
        } catch (SystemException e) {
            throw new LocalTransactionException("The enclosing transaction cannot be kept from committing", e);
        }
    }

    @Override
    public void beforeCompletion() {
        throw new IllegalStateException("The transaction is rolled back, because a nested transaction has ended the work of its Milena connection."
                + " Close the connection before the nested transaction begins, or use XATransaction");
    }

    @Override
    public void afterCompletion(int status) {
        // nothing to release
    }
}
