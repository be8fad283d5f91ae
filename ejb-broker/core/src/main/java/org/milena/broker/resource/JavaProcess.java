package org.milena.broker.resource;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import javax.management.JMException;
import javax.management.ObjectName;

/** What the virtual machine says of itself. Asks by attribute where a server's class loader need not show {@code com.sun.management}. */
public final class JavaProcess {

    private JavaProcess() {
    }

    /** Processor time that the whole process has used, or -1 when it isn't known. */
    public static long cpuNanos() {
        return systemAttribute("ProcessCpuTime");
    }

    /** The memory of the machine or the limit of the container, in bytes, or -1 when it isn't known. */
    public static long totalMemory() {
        return systemAttribute("TotalPhysicalMemorySize");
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
