package org.milena.connector.ra;

import jakarta.resource.spi.ConnectionManager;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;

/**
 * Hides a completed transaction from Payara's pool until it is restored. During the callbacks of a {@code UserTransaction}, the thread has no
 * transaction any more, but the component's invocation still refers to it. The pool would fail to enlist a connection there, and destroy it.
 */
final class PayaraCallback {

    private static final Logger LOG = System.getLogger(PayaraCallback.class.getName());
    private static final Set<Integer> COMPLETED = Set.of(Status.STATUS_COMMITTED, Status.STATUS_ROLLEDBACK, Status.STATUS_UNKNOWN,
            Status.STATUS_NO_TRANSACTION);
    private static final String TRANSACTION_FIELD = "transaction";
    private static final PayaraCallback NOTHING_HIDDEN = new PayaraCallback(null, null);

    /** Payara's InvocationManager, which outlives the connector. Null until its first use. */
    private static volatile Object invocations;

    private final Object invocation;
    private final Transaction hidden;

    private PayaraCallback(Object invocation, Transaction hidden) {
        this.invocation = invocation;
        this.hidden = hidden;
    }

    /** Does nothing on another server, or outside such a callback. */
    static PayaraCallback hideCompletedTransaction(ConnectionManager pool) {
        if (!pool.getClass().getName().startsWith("com.sun.enterprise.")) {
            return NOTHING_HIDDEN;
        }
        try {
            if (invocations == null) {
                invocations = PayaraInvocation.manager(pool);
            }
            Object invocation = invocations.getClass().getMethod("getCurrentInvocation").invoke(invocations);
            Object current = invocation == null ? null : ServerFields.read(invocation, TRANSACTION_FIELD);
            if (current instanceof Transaction transaction && COMPLETED.contains(transaction.getStatus())) {
                ServerFields.write(invocation, TRANSACTION_FIELD, null);
                return new PayaraCallback(invocation, transaction);
            }
        } catch (ReflectiveOperationException | SystemException e) {
            LOG.log(Level.DEBUG, "The transaction of Payara's invocation cannot be read, so the pool may refuse a callback", e);
        }
        return NOTHING_HIDDEN;
    }

    void restore() {
        try {
            if (invocation != null) {
                ServerFields.write(invocation, TRANSACTION_FIELD, hidden);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The transaction of Payara's invocation cannot be restored", e);
        }
    }
}
