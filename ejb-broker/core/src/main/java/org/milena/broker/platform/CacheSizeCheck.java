package org.milena.broker.platform;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Warns about a segment cache that cannot fit into memory. In a cluster, no limit of the JVM applies to it. Not thread-safe. */
final class CacheSizeCheck {

    private static final Logger LOG = System.getLogger(CacheSizeCheck.class.getName());

    private final long totalMemory;
    private final long maxHeap;
    private long checkedSize;

    /** @param totalMemory of the machine or container in bytes; negative if unknown */
    CacheSizeCheck(long totalMemory, long maxHeap) {
        this.totalMemory = totalMemory;
        this.maxHeap = maxHeap;
    }

    /** Logs at most once for each change of the size. */
    void check(long size) {
        if (size != checkedSize && size > 0 && totalMemory > 0 && size > totalMemory - maxHeap) {
            LOG.log(Level.WARNING, "The segment cache ({0} MiB) and the heap ({1} MiB) exceed the memory of this machine or container ({2} MiB). "
                    + "The operating system may kill the broker when the cache fills. Lower milena.segment.cache.bytes",
                    String.valueOf(size >> 20), String.valueOf(maxHeap >> 20), String.valueOf(totalMemory >> 20));
        }
        checkedSize = size;
    }
}
