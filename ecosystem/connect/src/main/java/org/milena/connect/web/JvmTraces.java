package org.milena.connect.web;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.management.ManagementFactory;
import java.lang.runtime.ObjectMethods;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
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
        releaseRecordMethods();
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

    /** Up to JDK 17, static method handles of the JDK keep the last record class whose methods were linked (JDK-8078641). */
    private static void releaseRecordMethods() {
        for (String method : List.of("equals", "hashCode", "toString")) {
            try {
                ObjectMethods.bootstrap(MethodHandles.lookup(), method, MethodHandle.class, String.class, "it", MethodHandles.identity(String.class));
            } catch (Throwable e) { // as the JDK declares it
                LOG.debug("This JDK may keep the deployment's class loader", e);
            }
        }
    }
}
