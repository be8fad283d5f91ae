package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How quotas affect a caller's deadline. */
class DeadlineTest {

    private static Deadline throttledForAnHour(Deadline deadline) {
        long now = System.nanoTime();
        deadline.excludeThrottling(now, now + TimeUnit.HOURS.toNanos(1));
        return deadline;
    }

    @Test
    void throttlingExtendsADeadlineUnlessItIsFixed() {
        assertThat(throttledForAnHour(Deadline.after(0)).over()).isFalse();
        assertThat(throttledForAnHour(Deadline.fixed(0)).over()).isTrue();
        assertThat(throttledForAnHour(Deadline.fixed(600_000).within(0)).over()).isTrue();
    }
}
