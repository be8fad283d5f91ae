package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests which login attempts are delayed after failures, and for how long. */
class LoginThrottleTest {

    private static final String ADDRESS = "192.0.2.1";

    private final ManualClock clock = new ManualClock();
    private final LoginThrottle throttle = new LoginThrottle(clock);

    private void failLogins(int times, String name, String address) {
        for (int i = 0; i < times; i++) {
            throttle.recordFailure(name, address);
        }
    }

    @Test
    void theBackoffGrowsToAMinuteAndExpires() {
        failLogins(LoginThrottle.NAME_THRESHOLD - 1, "admin", ADDRESS);
        assertThat(throttle.waitMs("admin", ADDRESS)).isZero();
        failLogins(1, "admin", ADDRESS);
        assertThat(throttle.waitMs("admin", ADDRESS)).isEqualTo(1_000);
        failLogins(1, "admin", ADDRESS);
        assertThat(throttle.waitMs("admin", ADDRESS)).isEqualTo(2_000);
        failLogins(100, "admin", ADDRESS);
        assertThat(throttle.waitMs("admin", ADDRESS)).isEqualTo(LoginThrottle.MAX_BACKOFF_MS);
        clock.advance(Duration.ofSeconds(59));
        assertThat(throttle.waitMs("admin", ADDRESS)).isEqualTo(1_000);
        clock.advance(Duration.ofSeconds(1));
        assertThat(throttle.waitMs("admin", ADDRESS)).isZero();
        clock.advance(Duration.ofHours(1));
        failLogins(1, "admin", ADDRESS);
        assertThat(throttle.waitMs("admin", ADDRESS)).as("failures expire after an hour").isZero();
    }

    /**
     * An attacker keeps guessing from many addresses. The administrator can log in at once, and waits at most a minute after mistyping the password.
     */
    @Test
    void anAttackerCannotLockOutAUserAtAnotherAddress() {
        for (int i = 0; i < 200; i++) {
            failLogins(10, "admin", "198.51.100." + i);
        }
        assertThat(throttle.waitMs("admin", ADDRESS)).isZero();
        failLogins(1, "admin", ADDRESS);
        assertThat(throttle.waitMs("admin", ADDRESS)).isEqualTo(LoginThrottle.MAX_BACKOFF_MS);
        clock.advance(Duration.ofSeconds(30));
        failLogins(10, "admin", "198.51.100.7");
        clock.advance(Duration.ofSeconds(30));
        failLogins(10, "admin", "198.51.100.7");
        assertThat(throttle.waitMs("admin", ADDRESS)).isZero();
    }

    @Test
    void aNetworkThatTriesManyNamesIsThrottledForAllNames() {
        for (int i = 0; i <= LoginThrottle.ADDRESS_THRESHOLD; i++) {
            failLogins(1, "user" + i, "2001:db8::" + i);
        }
        assertThat(throttle.waitMs("another", "2001:db8::ffff")).as("the same /64 network").isEqualTo(2_000);
        assertThat(throttle.waitMs("another", "2001:db8:0:1::1")).isZero();
    }

    @Test
    void aSuccessfulLoginResetsTheBackoff() {
        failLogins(LoginThrottle.NAME_THRESHOLD, "admin", ADDRESS);
        throttle.recordSuccess("admin", ADDRESS);
        assertThat(throttle.waitMs("admin", ADDRESS)).isZero();
    }

    @Test
    void spellingsOfAnAddressShareOneBackoff() {
        LoginThrottle freshThrottle = new LoginThrottle(new ManualClock());
        for (int i = 0; i < LoginThrottle.NAME_THRESHOLD; i++) {
            freshThrottle.recordFailure("Jürgen", i % 2 == 0 ? "192.0.2.1:5000" + i : "[::ffff:192.0.2.1]:5000" + i);
        }
        assertThat(freshThrottle.waitMs("Jürgen", "192.0.2.1")).isPositive();
        assertThat(freshThrottle.waitMs("Jürgen", "192.0.2.2:50000")).isZero();
    }
}
