package org.milena.jms.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.util.Optional;

/**
 * The elements of a bean in {@code glassfish-ejb-jar.xml} that Payara passes only to OpenMQ. They are read by reflection, because Payara has no API
 * for them. An element that is not set is null.
 *
 * @param jndiName         {@code jndi-name}, or else the bean's mapped name or the name of its linked message destination
 * @param subscriptionName {@code jms-durable-subscription-name}
 * @param factory          {@code mdb-connection-factory}
 * @param poolSize         {@code max-pool-size} of the bean, or else of the domain's {@code mdb-container}
 */
record PayaraBean(String jndiName, String subscriptionName, String factory, int poolSize) {

    static final int DEFAULT_POOL_SIZE = 32;

    private static final Logger LOG = System.getLogger(PayaraBean.class.getName());

    /** Empty on other servers. */
    static Optional<PayaraBean> of(Object endpointFactory) {
        if (!endpointFactory.getClass().getName().startsWith("com.sun.enterprise.")) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(field(endpointFactory, "descriptor_"), field(endpointFactory, "messageBeanPM_")));
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "This Payara version is not recognized, so the pool size, destination, subscription name and factory in "
                    + "glassfish-ejb-jar.xml do not apply to " + endpointFactory + ". Set them as activation properties", e);
            return Optional.empty();
        }
    }

    private static PayaraBean read(Object descriptor, Object container) throws ReflectiveOperationException {
        String jndiName = text(descriptor, "getJndiName");
        if (jndiName == null) {
            jndiName = text(get(descriptor, "getMessageDestination"), "getJndiName");
        }
        Object factory = get(get(descriptor, "getIASEjbExtraDescriptors"), "getMdbConnectionFactory");
        int poolSize = get(get(container, "getPoolDescriptor"), "getMaxPoolSize") instanceof Integer size ? size : 0;
        return new PayaraBean(jndiName, text(descriptor, "getDurableSubscriptionName"), text(factory, "getJndiName"), poolSize);
    }

    private static Object field(Object target, String name) throws ReflectiveOperationException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(target);
    }

    private static Object get(Object target, String getter) throws ReflectiveOperationException {
        return target == null ? null : target.getClass().getMethod(getter).invoke(target);
    }

    private static String text(Object target, String getter) throws ReflectiveOperationException {
        return get(target, getter) instanceof String text && !text.isBlank() ? text.strip() : null;
    }
}
