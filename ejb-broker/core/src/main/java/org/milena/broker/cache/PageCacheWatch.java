package org.milena.broker.cache;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Tells whether the operating system's page cache is cold: readers of logs make this process wait for a device. It is judged by what the system counts,
 * not by how long reads take, which on a busy processor says little.
 */
final class PageCacheWatch {

    /** In one second, both from segment files and from a device. Less is the noise of classes being loaded and of single look-ups. */
    private static final long COLD_BYTES = 256 << 10;
    /** For so many seconds it is taken for cold: once the cache serves the readers, the device is quiet. */
    static final int COLD_SECONDS = 300;

    private final LongSupplier deviceBytes;
    private final LongAdder fileBytes = new LongAdder();
    private long lastDeviceBytes;
    private int secondsLeft;
    private volatile boolean cold;

    /** @param deviceBytes that this process has read from devices so far */
    PageCacheWatch(LongSupplier deviceBytes) {
        this.deviceBytes = deviceBytes;
        this.lastDeviceBytes = deviceBytes.getAsLong();
    }

    void readFromFile(long bytes) {
        fileBytes.add(bytes);
    }

    /** Once a second, by one thread. */
    void tick() {
        long device = deviceBytes.getAsLong();
        boolean waited = fileBytes.sumThenReset() >= COLD_BYTES && device - lastDeviceBytes >= COLD_BYTES;
        lastDeviceBytes = device;
        secondsLeft = waited ? COLD_SECONDS : Math.max(0, secondsLeft - 1);
        cold = secondsLeft > 0;
    }

    boolean isCold() {
        return cold;
    }
}
