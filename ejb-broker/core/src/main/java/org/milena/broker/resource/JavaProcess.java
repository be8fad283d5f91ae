package org.milena.broker.resource;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Reports the JVM's CPU time and memory. Operating system values are read as JMX attributes, because an application server's class loader may hide
 * {@code com.sun.management}.
 */
public final class JavaProcess {

    private JavaProcess() {
    }

    /** Returns the CPU time that the whole process has used, or -1 if it is unknown. */
    public static long cpuNanos() {
        return systemAttribute("ProcessCpuTime");
    }

    /** Returns the memory of the machine or the limit of the container, in bytes, or -1 if it is unknown. */
    public static long totalMemory() {
        return systemAttribute("TotalPhysicalMemorySize");
    }

    /** Returns the time that garbage collection has taken. The cycles of ZGC and Shenandoah do not count, because they run beside the broker. */
    public static long gcMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream().filter(collector -> !collector.getName().endsWith("Cycles"))
                .mapToLong(collector -> Math.max(0, collector.getCollectionTime())).sum();
    }

    private static long systemAttribute(String name) {
        try {
            ObjectName os = new ObjectName(ManagementFactory.OPERATING_SYSTEM_MXBEAN_NAME);
            return ((Number) ManagementFactory.getPlatformMBeanServer().getAttribute(os, name)).longValue();
        } catch (JMException | RuntimeException e) {
            return -1;
        }
    }

    public static MemoryUsage heap() {
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    }
}
