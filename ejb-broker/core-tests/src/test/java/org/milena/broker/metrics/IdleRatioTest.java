package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.milena.broker.time.BrokerClock;

/** The idle ratio covers the time between two scrapes. */
class IdleRatioTest implements BrokerClock {

    private long seconds;
    private long cpuSeconds = 100;

    @Override
    public long millis() {
        return TimeUnit.SECONDS.toMillis(seconds);
    }

    @Override
    public long nanoTime() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void itIsTheAverageOfAllThreadsSinceThePreviousReading() {
        IdleRatio idle = new IdleRatio(4, () -> TimeUnit.SECONDS.toNanos(cpuSeconds), this);
        seconds += 10;
        cpuSeconds += 10;
        assertThat(idle.getAsDouble()).isEqualTo(0.75);
        assertThat(idle.getAsDouble()).as("for a second scraper").isEqualTo(0.75);
        seconds += 10;
        assertThat(idle.getAsDouble()).isEqualTo(1);
    }
}
