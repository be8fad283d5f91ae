package org.milena.broker.access;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.milena.broker.time.BrokerClock;

/** A clock that advances only when a test advances it. */
final class ManualClock implements BrokerClock {

    private final AtomicLong millis = new AtomicLong(1_000_000_000_000L);

    void advance(Duration time) {
        millis.addAndGet(time.toMillis());
    }

    Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public long millis() {
        return millis.get();
    }

    @Override
    public long nanoTime() {
        return millis.get() * 1_000_000;
    }
}
