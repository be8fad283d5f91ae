package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How long who guesses must wait, and who need not. */
class LoginThrottleTest {

    private static final String HOME = "192.0.2.1";

    private final Ticking clock = new Ticking();
    private final LoginThrottle throttle = new LoginThrottle(clock);

    private void fail(int times, String name, String address) {
        for (int i = 0; i < times; i++) {
            throttle.failed(name, address);
        }
    }

    @Test
    void thePauseGrowsToAMinuteAndEnds() {
        fail(LoginThrottle.FREE - 1, "admin", HOME);
        assertThat(throttle.waitMs("admin", HOME)).isZero();
        fail(1, "admin", HOME);
        assertThat(throttle.waitMs("admin", HOME)).isEqualTo(1_000);
        fail(1, "admin", HOME);
        assertThat(throttle.waitMs("admin", HOME)).isEqualTo(2_000);
        fail(100, "admin", HOME);
        assertThat(throttle.waitMs("admin", HOME)).isEqualTo(LoginThrottle.LONGEST_MS);
        clock.pass(Duration.ofSeconds(59));
        assertThat(throttle.waitMs("admin", HOME)).isEqualTo(1_000);
        clock.pass(Duration.ofSeconds(1));
        assertThat(throttle.waitMs("admin", HOME)).isZero();
        clock.pass(Duration.ofHours(1));
        fail(1, "admin", HOME);
        assertThat(throttle.waitMs("admin", HOME)).as("after an hour all is forgotten").isZero();
    }

    /** Somebody guesses without end, from everywhere: the administrator gets in at once, and after a mistake of his own within a minute. */
    @Test
    void nobodyLocksOutSomebodyElse() {
        for (int i = 0; i < 200; i++) {
            fail(10, "admin", "198.51.100." + i);
        }
        assertThat(throttle.waitMs("admin", HOME)).isZero();
        fail(1, "admin", HOME);
        assertThat(throttle.waitMs("admin", HOME)).isEqualTo(LoginThrottle.LONGEST_MS);
        clock.pass(Duration.ofSeconds(30));
        fail(10, "admin", "198.51.100.7");
        clock.pass(Duration.ofSeconds(30));
        fail(10, "admin", "198.51.100.7");
        assertThat(throttle.waitMs("admin", HOME)).isZero();
    }

    @Test
    void whoTriesManyNamesWaitsForAll() {
        for (int i = 0; i <= LoginThrottle.FREE_BY_ADDRESS; i++) {
            fail(1, "user" + i, "2001:db8::" + i);
        }
        assertThat(throttle.waitMs("another", "2001:db8::ffff")).as("of one network").isEqualTo(2_000);
        assertThat(throttle.waitMs("another", "2001:db8:0:1::1")).isZero();
    }

    @Test
    void whoGetsInBeginsAnew() {
        fail(LoginThrottle.FREE, "admin", HOME);
        throttle.succeeded("admin", HOME);
        assertThat(throttle.waitMs("admin", HOME)).isZero();
    }

    @Test
    void spellingsOfAnAddressShareOnePause() {
        LoginThrottle spelled = new LoginThrottle(new Ticking());
        for (int i = 0; i < LoginThrottle.FREE; i++) {
            spelled.failed("Jürgen", i % 2 == 0 ? "192.0.2.1:5000" + i : "[::ffff:192.0.2.1]:5000" + i);
        }
        assertThat(spelled.waitMs("Jürgen", "192.0.2.1")).isPositive();
        assertThat(spelled.waitMs("Jürgen", "192.0.2.2:50000")).isZero();
    }
}
