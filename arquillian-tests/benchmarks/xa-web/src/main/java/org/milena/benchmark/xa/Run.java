package org.milena.benchmark.xa;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;

/** Time and the whole process' CPU time between two moments. */
final class Run {

    private final long began = System.nanoTime();
    private final long cpu = cpuNanos();

    private static long cpuNanos() {
        try {
            return (Long) ManagementFactory.getPlatformMBeanServer().getAttribute(new ObjectName("java.lang:type=OperatingSystem"), "ProcessCpuTime");
        } catch (JMException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The messages, the nanoseconds and the CPU's nanoseconds, for the suite. */
    String result(long messages) {
        return messages + " " + (System.nanoTime() - began) + " " + (cpuNanos() - cpu);
    }
}
