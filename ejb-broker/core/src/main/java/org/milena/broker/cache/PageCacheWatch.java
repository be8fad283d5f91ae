package org.milena.broker.cache;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Detects whether the operating system's page cache is cold, which means that log reads make this process wait for a storage device. The decision is
 * based on the operating system's I/O counters and not on read latency, which is unreliable when the CPU is busy.
 *
 * <p>Only records that are recent enough to be in the segment cache count. A consumer that lags further reads from the device in any case, and must
 * not move the other readers from the page cache to the more expensive segment cache.
 */
final class PageCacheWatch {

    /**
     * The page cache is cold if at least this many bytes are read from segment files in one second, and at least half as many from a device. Smaller
     * amounts may come from class loading or a single lookup.
     */
    private static final long COLD_BYTES = 1 << 20;
    /**
     * How long the page cache is then considered cold. The state must persist, because device reads stop once the segment cache serves the readers.
     */
    private static final int COLD_SECONDS = 300;

    /** Because of read-ahead, each byte of old records that is read accounts for up to this many bytes read from the device. */
    private static final int READ_AHEAD_FACTOR = 4;

    private final LongSupplier deviceBytes;
    private final LongAdder fileBytes = new LongAdder();
    private final LongAdder oldFileBytes = new LongAdder();
    private long lastOldBytes;
    private long lastDeviceBytes;
    private int secondsLeft;
    private long lastHitBytes;
    private long unreadBytes;
    private volatile boolean cold;

    /** @param deviceBytes returns the bytes that this process has read from storage devices so far */
    PageCacheWatch(LongSupplier deviceBytes) {
        this.deviceBytes = deviceBytes;
        this.lastDeviceBytes = deviceBytes.getAsLong();
    }

    /** @param isRecent whether a full segment cache would have had these bytes */
    void recordFileRead(long bytes, boolean isRecent) {
        (isRecent ? fileBytes : oldFileBytes).add(bytes);
    }

    /** Must be called once a second, always by the same thread. */
    void tick() {
        long device = deviceBytes.getAsLong();
        long files = fileBytes.sumThenReset();
        long old = oldFileBytes.sumThenReset();
        boolean waited = files >= COLD_BYTES && device - lastDeviceBytes - READ_AHEAD_FACTOR * Math.max(old, lastOldBytes) >= files / 2;
        lastOldBytes = old;
        lastDeviceBytes = device;
        secondsLeft = waited ? COLD_SECONDS : Math.max(0, secondsLeft - 1);
        cold = secondsLeft > 0;
    }

    /**
     * Ends the cold period early when the whole cache has been replaced without serving a reader. The readers that waited have then left, or lag
     * further than the cache reaches, and filling it only slows producers down. Called by the thread of {@link #tick}.
     *
     * @param hitBytes the bytes that the cache has served so far
     */
    void recordStored(long bytes, long hitBytes, long limit) {
        unreadBytes = cold && hitBytes == lastHitBytes ? unreadBytes + bytes : 0;
        lastHitBytes = hitBytes;
        if (unreadBytes > limit) {
            secondsLeft = 0;
            cold = false;
        }
    }

    boolean isCold() {
        return cold;
    }
}
