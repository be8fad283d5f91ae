package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import javax.transaction.xa.XAResource;

/**
 * Has Payara's transaction manager ask for branches in doubt, when it recovers after a start: the broker in the same server, and those of the
 * message-driven beans. By itself it asks for pools of the server's configuration only, and not for those of a {@code @ConnectionFactoryDefinition};
 * and it drops what {@code getXAResources} gives it. By reflection: its classes are not
 * there at compile time. It forgets nobody whom it has asked, nor what it was given, by itself: that is done here, too.
 */
final class PayaraRecovery implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(PayaraRecovery.class.getName());
    private static final String TRANSACTIONS = "com.sun.enterprise.transaction.";
    private static final String GLOBALS = "org.glassfish.internal.api.Globals";
    private static final String SERVICES = "org.glassfish.hk2.";

    /** The resources of what is active by then. */
    interface Beans {
        XAResource[] resources() throws ResourceException;
    }

    private final ManagedConnectionFactory factory;
    private final Beans beans;
    private final ClassLoader classes;
    private final ClassLoader serviceClasses;
    private final Object locator;
    private final Class<?> locatorType;
    private final Class<?> utilities;
    private final Object handler;
    private final Object descriptor;

    private PayaraRecovery(ClassLoader classes, ManagedConnectionFactory factory, Beans beans) throws ReflectiveOperationException {
        this.classes = classes;
        this.factory = factory;
        this.beans = beans;
        locator = classes.loadClass(GLOBALS).getMethod("getDefaultHabitat").invoke(null);
        serviceClasses = locator.getClass().getClassLoader();
        locatorType = serviceClasses.loadClass(SERVICES + "api.ServiceLocator");
        utilities = serviceClasses.loadClass(SERVICES + "utilities.ServiceLocatorUtilities");
        Class<?> handlerType = classes.loadClass(TRANSACTIONS + "spi.RecoveryResourceHandler");
        handler = handler(handlerType);
        descriptor = utilities.getMethod("addOneConstant", locatorType, Object.class, String.class, Type[].class)
                .invoke(null, locator, handler, "milena-" + System.identityHashCode(factory), new Type[] {handlerType});
    }

    static boolean isPayara(BootstrapContext context) {
        return context.getClass().getName().startsWith("com.sun.enterprise.connectors.");
    }

    /** @return null: the server is no Payara */
    static PayaraRecovery of(BootstrapContext context, ManagedConnectionFactory factory, Beans beans) {
        if (!isPayara(context)) {
            return null;
        }
        try {
            return new PayaraRecovery(context.getClass().getClassLoader(), factory, beans);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "This Payara version is not recognized, so XA branches are not recovered automatically after "
                    + "a crash", e);
            return null;
        }
    }

    @SuppressWarnings("unchecked")
    private Object handler(Class<?> type) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
            case "loadXAResourcesAndItsConnections" -> load((List<XAResource>) arguments[0], (List<ManagedConnection>) arguments[1]);
            case "closeConnections" -> recovered((List<ManagedConnection>) arguments[0]);
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> "Milena's recovery";
        });
    }

    private Object load(List<XAResource> resources, List<ManagedConnection> connections) {
        ask(() -> resources.addAll(List.of(beans.resources())));
        ask(() -> { // this server may have no name of its own, or an Apache Kafka as its default, and beans that are at home elsewhere
            ManagedConnection connection = factory.createManagedConnection(null, null);
            connections.add(connection);
            resources.add(connection.getXAResource());
        });
        return null;
    }

    private interface Question {
        void ask() throws ResourceException;
    }

    private static void ask(Question question) {
        try {
            question.ask();
        } catch (ResourceException e) {
            LOG.log(System.Logger.Level.WARNING, "The in-doubt XA branches cannot be listed for recovery", e);
        }
    }

    /** The transaction manager keeps the resources until it recovers the next time; so it does at once, with none. */
    private Object recovered(List<ManagedConnection> connections) throws ResourceException {
        for (ManagedConnection connection : connections) {
            connection.destroy();
        }
        try {
            Class<?> type = classes.loadClass(TRANSACTIONS + "api.JavaEETransactionManager");
            Object transactions = locatorType.getMethod("getService", Class.class, Annotation[].class).invoke(locator, type, new Annotation[0]);
            type.getMethod("recover", XAResource[].class).invoke(transactions, (Object) new XAResource[0]);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Payara may keep the class loader of this adapter after undeploy", e);
        }
        return null;
    }

    @Override
    public void close() {
        try {
            utilities.getMethod("removeOneDescriptor", locatorType, serviceClasses.loadClass(SERVICES + "api.Descriptor")).invoke(null, locator, descriptor);
            Class<?> handle = serviceClasses.loadClass(SERVICES + "api.ServiceHandle");
            Object recovery = locatorType.getMethod("getServiceHandle", Class.class, Annotation[].class)
                    .invoke(locator, classes.loadClass(TRANSACTIONS + "api.ResourceRecoveryManager"), new Annotation[0]);
            if ((boolean) handle.getMethod("isActive").invoke(recovery)) { // else it would begin to recover now
                leave(handle.getMethod("getService").invoke(recovery));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "The stopped resource adapter could not be unregistered from the transaction manager, "
                    + "which will keep scanning it for XA branches", e);
        }
    }

    /** It looks for handlers once, and asks those for ever. */
    private void leave(Object recovery) throws ReflectiveOperationException {
        Field handlers = recovery.getClass().getDeclaredField("recoveryResourceHandlers");
        handlers.setAccessible(true);
        Collection<?> known = (Collection<?>) handlers.get(recovery);
        if (known != null) {
            handlers.set(recovery, known.stream().filter(each -> each != handler).toList());
        }
    }
}
