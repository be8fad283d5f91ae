package org.milena.connect.web;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.milena.service.RecordMethods;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the references from the JVM to a deployment that has stopped. docs/internals/threads.md explains the kinds. */
final class JvmTraces {
    private static final Logger LOG = LoggerFactory.getLogger(JvmTraces.class);
    private static final ClassLoader WAR = JvmTraces.class.getClassLoader();

    private JvmTraces() {
    }

    /** Call it last of all. */
    static void remove() {
        unregisterMBeans();
        RecordMethods.release();
    }

    /** A Kafka client whose close was interrupted leaves its MBeans registered. */
    private static void unregisterMBeans() {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            for (ObjectName name : server.queryNames(new ObjectName("kafka.*:*"), null)) {
                if (server.getClassLoaderFor(name) == WAR) {
                    server.unregisterMBean(name);
                }
            }
        } catch (JMException | RuntimeException e) {
            LOG.debug("An MBean may keep the deployment's class loader", e);
        }
    }
}
