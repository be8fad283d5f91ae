package org.milena.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** When a throttled message is due. */
class LogThrottleTest {

    private final LogThrottle throttle = new LogThrottle(Duration.ofMillis(100));

    @Test
    void permitsTheFirstMessageAndThenOnePerInterval() {
        long[] permitted = LongStream.of(-50, -50, 49, 50, 149, 400, 499, 500).filter(throttle::tryAcquire).toArray();
        assertThat(permitted).containsExactly(-50, 50, 400, 500);
    }

    @Test
    void checkingStartsNoInterval() {
        assertThat(throttle.isDue(0)).isTrue();
        assertThat(throttle.isDue(1)).isTrue();
        throttle.startInterval(1);
        assertThat(throttle.isDue(100)).isFalse();
    }

    @Test
    void resetEndsTheInterval() {
        throttle.startInterval(0);
        throttle.reset();
        assertThat(throttle.tryAcquire(1)).isTrue();
    }
}
