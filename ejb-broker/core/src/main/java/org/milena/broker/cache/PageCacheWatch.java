package org.milena.broker.cache;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Tells whether the operating system's page cache is cold: readers of logs make this process wait for a device. It is judged by what the system
 * counts, not by how long reads take, which on a busy processor says little.
 *
 * <p>Only records that are recent enough to be in the segment cache count. A consumer that lags further reads from the device in any case, and must
 * not move the other readers from the page cache to the more expensive segment cache.
 */
final class PageCacheWatch {

    /** Read from segment files in one second, and at least half as much from a device. Less may be classes that are loaded, or a single look-up. */
    private static final long COLD_BYTES = 1 << 20;
    /** For so many seconds it is taken for cold: once the cache serves the readers, the device is quiet. */
    private static final int COLD_SECONDS = 300;

    /** With read-ahead, a byte of old records explains this many from the device. */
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

    /** @param deviceBytes that this process has read from devices so far */
    PageCacheWatch(LongSupplier deviceBytes) {
        this.deviceBytes = deviceBytes;
        this.lastDeviceBytes = deviceBytes.getAsLong();
    }

    /** @param isRecent whether a full segment cache would have had these bytes */
    void readFromFile(long bytes, boolean isRecent) {
        (isRecent ? fileBytes : oldFileBytes).add(bytes);
    }

    /** Once a second, by one thread. */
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
     * @param hitBytes that the cache has served so far
     */
    void stored(long bytes, long hitBytes, long limit) {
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
