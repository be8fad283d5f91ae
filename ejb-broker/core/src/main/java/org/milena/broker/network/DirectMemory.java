package org.milena.broker.network;

import io.netty.util.internal.PlatformDependent;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/** Reports the direct (off-heap) buffer memory of the whole JVM. */
public final class DirectMemory {

    private DirectMemory() {
    }

    /** The bytes in the JVM's direct buffer pool, plus those that Netty allocates outside of that pool. */
    public static long used() {
        return Math.max(0, PlatformDependent.usedDirectMemory()) + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct")).mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }

    public static long max() {
        return PlatformDependent.maxDirectMemory();
    }
}
