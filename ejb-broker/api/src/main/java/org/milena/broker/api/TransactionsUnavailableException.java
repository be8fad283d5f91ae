package org.milena.broker.api;

/**
 * Thrown when an operation of {@link TransactionCoordination} fails; the message states the reason. Typically the broker is still starting, or a
 * transaction coordinator is loading, waiting for a disk or busy with the same transaction. Retry the operation in these cases.
 */
public class TransactionsUnavailableException extends Exception {

    private static final long serialVersionUID = 1;

    public TransactionsUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
