package org.milena.broker.backup;

import java.io.InterruptedIOException;
import java.util.concurrent.atomic.AtomicLong;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.time.BrokerClock;

/**
 * Slows the beginning of one point's upload down. An interval's records at once would take the processors and the network from the producers for
 * a moment. The pauses end after a part of the interval, so they never make the backup fall behind. Thread-safe.
 */
final class Pace {

    private static final int SLICE_BYTES = 256 << 10;
    private static final long PAUSE_MS = 8;
    /** This much is added to the records that a disaster may lose, or a quarter of the interval if that is less. */
    private static final long MAX_DELAY_MS = 2_500;

    private final BrokerClock clock;
    private final LogCleaner.Sleeper sleeper;
    private final long endMs;
    private final AtomicLong totalBytes = new AtomicLong();

    Pace(BrokerClock clock, LogCleaner.Sleeper sleeper, long intervalMs) {
        this.clock = clock;
        this.sleeper = sleeper;
        endMs = clock.monotonicMillis() + Math.min(MAX_DELAY_MS, intervalMs / 4);
    }

    /** Blocks for each slice that these bytes complete. */
    void account(int bytes) throws InterruptedIOException {
        long total = totalBytes.addAndGet(bytes);
        long slices = total / SLICE_BYTES - (total - bytes) / SLICE_BYTES;
        long pauseMs = Math.min(slices * PAUSE_MS, endMs - clock.monotonicMillis());
        try {
            if (pauseMs > 0) {
                sleeper.sleep(pauseMs);
            }
        } catch (InterruptedException e) { // The flag stays clear, because the next read would close a segment's channel.
            throw new InterruptedIOException("The upload was interrupted");
        }
    }
}
