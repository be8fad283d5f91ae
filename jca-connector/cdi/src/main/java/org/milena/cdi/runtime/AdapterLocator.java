package org.milena.cdi.runtime;

import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerNotification;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import org.milena.connector.spi.Adapter;

/** Finds the server's standalone resource adapter by its MBean, and notices when it is deployed or undeployed. Thread-safe. */
final class AdapterLocator implements AutoCloseable {

    static final String REMEDY = "Deploy milena-connector.rar: copy it to standalone/deployments on WildFly, or run"
            + " \"asadmin deploy milena-connector.rar\" on Payara";

    private static final System.Logger LOG = System.getLogger(AdapterLocator.class.getName());

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    private final Semaphore registrations = new Semaphore(0);
    private final ObjectName name;
    private final NotificationListener listener;

    /** @param deployed receives true after the adapter has started and false before it stops, on the deploying thread */
    AdapterLocator(Consumer<Boolean> deployed) {
        try {
            name = new ObjectName(Adapter.MBEAN);
            listener = (notification, handback) -> {
                if (notification instanceof MBeanServerNotification change && change.getMBeanName().equals(name)) {
                    registrations.release();
                    deployed.accept(change.getType().equals(MBeanServerNotification.REGISTRATION_NOTIFICATION));
                }
            };
            server.addNotificationListener(MBeanServerDelegate.DELEGATE_NAME, listener, null, null);
        } catch (JMException e) {
            throw new IllegalStateException("The platform's MBean server cannot be watched for Milena's resource adapter", e);
        }
    }

    /** Returns null if the adapter is not deployed. */
    Adapter find() {
        try {
            return Bridge.to(server.invoke(name, Adapter.OPERATION, new Object[0], new String[0]));
        } catch (InstanceNotFoundException e) {
            return null;
        } catch (JMException e) {
            throw new IllegalStateException("Milena's resource adapter cannot be reached through its MBean " + name, e);
        }
    }

    /** A server that boots starts its deployments side by side. */
    Adapter await(Duration patience) {
        long end = System.nanoTime() + patience.toNanos();
        Adapter adapter = find();
        if (adapter == null) {
            LOG.log(Level.INFO, "Waiting up to " + patience.toSeconds() + " s for Milena's resource adapter to start");
        }
        try {
            while (adapter == null && registrations.tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                adapter = find();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (adapter == null) {
            throw new IllegalStateException("The application has senders or listeners, but this server has no standalone resource adapter of"
                    + " release 0.4 or newer. " + REMEDY);
        }
        return adapter;
    }

    @Override
    public void close() {
        try {
            server.removeNotificationListener(MBeanServerDelegate.DELEGATE_NAME, listener);
        } catch (JMException e) {
            LOG.log(Level.WARNING, "The MBean server may keep this application in memory, because its listener cannot be removed", e);
        }
    }
}
