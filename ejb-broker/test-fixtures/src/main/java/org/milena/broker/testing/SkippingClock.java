package org.milena.broker.testing;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.milena.broker.time.BrokerClock;

/** The system's time, which a test can move forward instead of waiting. Timers that are already scheduled do not fire earlier. */
public final class SkippingClock implements BrokerClock {

    private final AtomicLong aheadMs = new AtomicLong();

    public void skip(long milliseconds) {
        aheadMs.addAndGet(milliseconds);
    }

    @Override
    public long millis() {
        return System.currentTimeMillis() + aheadMs.get();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(aheadMs.get());
    }
}
