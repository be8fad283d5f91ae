package org.milena.connector.ra;

import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.milena.connector.spi.Adapter;
import org.milena.connector.spi.Application;

/**
 * Offers a standalone adapter to the CDI layers of all applications, as an MBean (decision 76). WildFly starts one instance of the adapter for each
 * definition that names it. The oldest running one is offered.
 */
final class PublishedAdapter implements Adapter, AdapterMBean {

    private static final System.Logger LOG = System.getLogger(PublishedAdapter.class.getName());

    /** The running instances of this deployment, oldest first. Guarded by itself. */
    private static final List<PublishedAdapter> RUNNING = new ArrayList<>();

    private final MilenaResourceAdapter adapter;
    private final boolean soleInstance;
    private final Set<HostedApplication> applications = ConcurrentHashMap.newKeySet();
    private boolean registered;

    /** @param soleInstance false on WildFly, where the properties of whichever instance is the oldest must not apply */
    PublishedAdapter(MilenaResourceAdapter adapter, boolean soleInstance) {
        this.adapter = adapter;
        this.soleInstance = soleInstance;
    }

    /** Does nothing for an adapter in an EAR, which belongs to that application. */
    void publish() {
        if (!isEmbedded(PublishedAdapter.class.getClassLoader())) {
            synchronized (RUNNING) {
                RUNNING.add(this);
                RUNNING.get(0).register();
            }
        }
    }

    private static boolean isEmbedded(ClassLoader loader) {
        try {
            return String.valueOf(loader.getClass().getMethod("getResourceAdapterName").invoke(loader)).contains("#"); // Payara
        } catch (ReflectiveOperationException e) {
            return String.valueOf(loader.getName()).contains(".ear."); // WildFly
        }
    }

    private void register() {
        try {
            if (!registered) {
                ManagementFactory.getPlatformMBeanServer().registerMBean(new StandardMBean(this, AdapterMBean.class), new ObjectName(MBEAN));
                registered = true;
            }
        } catch (JMException e) {
            LOG.log(Level.INFO, "CDI senders and listeners do not use this resource adapter, because another one serves them: " + e);
        }
    }

    /** Stops the senders and listeners, whose applications turn to the next adapter. */
    void withdraw() {
        synchronized (RUNNING) {
            RUNNING.remove(this);
            try {
                if (registered) {
                    registered = false;
                    ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(MBEAN));
                }
            } catch (JMException e) {
                LOG.log(Level.WARNING, "The MBean " + MBEAN + " cannot be removed. Restart the server before you deploy the adapter again", e);
            }
            for (HostedApplication application : applications) {
                application.close();
            }
            if (!RUNNING.isEmpty()) {
                RUNNING.get(0).register();
            }
        }
    }

    @Override
    public Object connect() {
        return this;
    }

    @Override
    public Application open(String name, ClassLoader classes) {
        HostedApplication application = new HostedApplication(name, classes, adapter, soleInstance ? adapter : null, applications::remove);
        applications.add(application);
        return application;
    }
}
