package org.milena.connector.ra;

import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Finds the application server's JTA objects. Only {@code UserTransaction} has a standard name. */
final class ServerTransactions {

    private ServerTransactions() {
    }

    static TransactionManager manager() {
        return find(TransactionManager.class, "java:jboss/TransactionManager", "java:appserver/TransactionManager");
    }

    /** Transactions must be begun with this: Payara does not enlist database connections in one that its TransactionManager has begun. */
    static UserTransaction user() {
        return find(UserTransaction.class, "java:comp/UserTransaction");
    }

    private static <T> T find(Class<T> type, String... names) {
        IllegalArgumentException missing = new IllegalArgumentException("This server has no " + type.getSimpleName() + " at "
                + String.join(" or ", names) + ". Use WildFly or Payara, or set transactional = false");
        for (String name : names) {
            try {
                return type.cast(new InitialContext().lookup(name));
            } catch (NamingException e) {
                missing.addSuppressed(e);
            }
        }
        throw missing;
    }
}
