package org.milena.broker.share;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import org.milena.broker.config.ShareKeys;
import org.milena.common.LogThrottle;

/** Notices that the members of a share-partition hold all its locks and finish nothing, while they fetch more. Not thread-safe. */
final class LockStall {

    private static final Logger LOG = System.getLogger(LockStall.class.getName());
    private static final long PATIENCE_MS = 5_000;
    private static final long NOT_FULL = -1;

    private final Object sharePartition;
    private final LogThrottle warnings = new LogThrottle(Duration.ofMinutes(1));
    /** The progress at which the locks ran out. */
    private long fullAt = NOT_FULL;
    private long fullSinceMs;

    LockStall(Object sharePartition) {
        this.sharePartition = sharePartition;
    }

    /**
     * Called when a fetch has got nothing. Returns whether the share-partition is stalled, and then also logs that.
     *
     * @param isFull   whether records wait for a lock
     * @param progress grows whenever a lock is freed
     */
    boolean check(boolean isFull, long progress, int maxLocks, long nowMs) {
        if (!isFull || progress != fullAt) {
            fullAt = isFull ? progress : NOT_FULL;
            fullSinceMs = nowMs;
        }
        boolean stalled = nowMs - fullSinceMs >= PATIENCE_MS;
        if (stalled && warnings.tryAcquire(nowMs)) {
            LOG.log(Level.WARNING, "All " + maxLocks + " record locks of " + sharePartition + " are in use, and none has been freed for "
                    + (nowMs - fullSinceMs) / 1_000 + " s. No further record is delivered until one is. Have the consumers commit or acknowledge "
                    + "more often, add partitions, or raise the group's " + ShareKeys.PARTITION_MAX_RECORD_LOCKS + ".");
        }
        return stalled;
    }
}
