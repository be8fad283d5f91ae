package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.UUID;
import java.util.function.Supplier;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/**
 * Publishes a {@link Guard} in the platform MBean server, as the result of the operation {@code get}.
 *
 * <p>A driver is not told of its undeployment, so the MBean outlives it, and consists only of JDK classes around a weak reference. A
 * {@code RequiredModelMBean} would keep the class loader through its access control context.
 */
final class GuardBean {

    private static final Logger LOG = System.getLogger(GuardBean.class.getName());

    private static final String NAME = "org.milena.jdbc:type=Guard,";

    private GuardBean() {
    }

    static Guard publish(Guard guard) {
        try {
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            removeCollected(server);
            server.registerMBean(new StandardMBean(weakSupplier(guard), Supplier.class), new ObjectName(NAME + "id=" + UUID.randomUUID()));
        } catch (JMException | ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "The guard cannot register its MBean, so a record may be delivered before its row is committed, and pending"
                    + " commits are not shown. Allow it to register in the domain org.milena.jdbc, and restart the server", e);
        }
        return guard;
    }

    private static void removeCollected(MBeanServer server) throws JMException {
        for (ObjectName name : server.queryNames(new ObjectName(NAME + "*"), null)) {
            try {
                if (server.invoke(name, "get", null, null) == null) {
                    server.unregisterMBean(name);
                }
            } catch (InstanceNotFoundException e) {
                LOG.log(Level.DEBUG, "Another guard has removed the MBean", e);
            }
        }
    }

    /** The JDK defines the proxy's class in the context class loader. */
    private static Supplier<?> weakSupplier(Guard guard) throws ReflectiveOperationException {
        MethodHandle get = MethodHandles.publicLookup().findVirtual(Reference.class, "get", MethodType.methodType(Object.class));
        Thread thread = Thread.currentThread();
        ClassLoader context = thread.getContextClassLoader();
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        try {
            return MethodHandleProxies.asInterfaceInstance(Supplier.class, get.bindTo(new WeakReference<>(guard)));
        } finally {
            thread.setContextClassLoader(context);
        }
    }
}
