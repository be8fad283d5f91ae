package org.milena.connector.ra;

/** The cause of a delivery whose transaction the application server rolled back because it took too long. */
final class TransactionTimeoutException extends Exception {

    private static final long serialVersionUID = 1L;

    /** @param consequence what the bean threw afterwards, or null */
    TransactionTimeoutException(long deliveryMs, Throwable consequence) {
        super("The transaction timed out, and the application server rolled it back. The delivery took " + deliveryMs
                + " ms. Shorten it, or raise the bean's transaction timeout");
        if (consequence != null) {
            addSuppressed(consequence);
        }
    }
}
