package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** How often a wrong password reaches the broker. */
class LoginBackoffTest {

    private long second;

    @Test
    void thePauseDoublesUpToHalfAMinute() {
        List<Long> attempts = new ArrayList<>();
        LoginBackoff backoff = new LoginBackoff(deadline -> {
            attempts.add(second);
            throw ClientException.notAuthenticated("Wrong password", Errors.SASL_AUTHENTICATION_FAILED, null);
        }, () -> TimeUnit.SECONDS.toNanos(second));
        for (; second < 100; second++) {
            assertThatThrownBy(() -> backoff.open(Deadline.after(0))).hasMessage("Wrong password");
        }
        assertThat(attempts).containsExactly(0L, 1L, 3L, 7L, 15L, 31L, 61L, 91L);
    }
}
