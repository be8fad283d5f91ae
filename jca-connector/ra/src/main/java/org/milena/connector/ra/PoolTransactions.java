package org.milena.connector.ra;

import jakarta.resource.spi.ConnectionManager;
import java.lang.reflect.Field;

/**
 * Whether a pool's connections take part in transactions. Jakarta Connectors does not tell an adapter a factory's {@code transactionSupport}, and
 * the answer is needed even if the pool has never created a connection, so it is read from the application server's connection manager.
 */
enum PoolTransactions {
    /** {@code XATransaction} or {@code LocalTransaction}. */
    TRANSACTIONAL,
    /** {@code NoTransaction}. */
    NONE,
    /** The application server is neither WildFly nor Payara, or the pool has been removed. */
    UNKNOWN;

    private static final System.Logger LOG = System.getLogger(PoolTransactions.class.getName());
    private static final String IRON_JACAMAR = "org.jboss.jca.core.connectionmanager.";
    private static final String PAYARA = "com.sun.enterprise.connectors.";
    private static final int PAYARA_NO_TRANSACTION = 0;
    /** Payara never enlists the connections of a factory that was looked up with this suffix. */
    private static final String PAYARA_NO_TRANSACTION_SUFFIX = "__nontx";

    static PoolTransactions of(ConnectionManager pool) {
        String type = pool.getClass().getName();
        if (isIronJacamar(pool)) {
            return type.startsWith(IRON_JACAMAR + "notx.") ? NONE : TRANSACTIONAL;
        }
        try {
            return type.startsWith(PAYARA) ? ofPayara(pool) : UNKNOWN;
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "The transaction support of " + jndiName(pool) + " cannot be read", e);
            return UNKNOWN;
        }
    }

    static boolean isIronJacamar(ConnectionManager pool) {
        return pool.getClass().getName().startsWith(IRON_JACAMAR);
    }

    private static PoolTransactions ofPayara(ConnectionManager pool) throws ReflectiveOperationException {
        ClassLoader classes = pool.getClass().getClassLoader();
        Field info = classes.loadClass(PAYARA + "ConnectionManagerImpl").getDeclaredField("poolInfo");
        info.setAccessible(true);
        Class<?> registry = classes.loadClass(PAYARA + "ConnectorRegistry");
        Object metadata = registry.getMethod("getPoolMetaData", info.getType())
                .invoke(registry.getMethod("getInstance").invoke(null), info.get(pool));
        int level = (Integer) metadata.getClass().getMethod("getTransactionSupport").invoke(metadata);
        return level == PAYARA_NO_TRANSACTION || jndiName(pool).endsWith(PAYARA_NO_TRANSACTION_SUFFIX) ? NONE : TRANSACTIONAL;
    }

    /** The name of the pool's connection factory, for messages. */
    static String jndiName(ConnectionManager pool) {
        try {
            return String.valueOf(pool.getClass().getMethod("getJndiName").invoke(pool));
        } catch (ReflectiveOperationException e) {
            return "(unnamed)";
        }
    }
}
