package org.milena.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Results and failure messages of the waits. */
class WaitTest {
    private final AtomicInteger polls = new AtomicInteger();

    @Test
    void pollsUntilTheConditionHolds() {
        Wait.until("three polls", () -> polls.incrementAndGet() == 3);
        assertThat(Wait.forValue("six polls", polls::incrementAndGet, count -> count >= 6)).isEqualTo(6);
        Wait.untilAsserted("nine polls", () -> assertThat(polls.incrementAndGet()).isEqualTo(9));
        assertThat(polls).hasValue(9);
    }

    @Test
    void aTimeoutShowsTheLastState() {
        assertThatThrownBy(() -> Wait.until("a leader", Duration.ZERO, () -> false)).hasMessage("Timed out after 0 s waiting for: a leader");
        assertThatThrownBy(() -> Wait.until("a leader", Duration.ZERO, () -> false, () -> "the log")).hasMessageEndingWith("Last state: the log");
        assertThatThrownBy(() -> Wait.forValue("a leader", Duration.ZERO, () -> -1, id -> id >= 0)).hasMessageEndingWith("Last state: -1");
        assertThatThrownBy(() -> Wait.untilAsserted("a leader", Duration.ZERO, () -> assertThat(-1).as("leader id").isPositive()))
                .hasMessageContaining("leader id").hasCauseInstanceOf(AssertionError.class);
    }

    @Test
    void anExceptionEndsTheWait() {
        IOException exited = new IOException("The server has exited");
        assertThatThrownBy(() -> Wait.untilAsserted("a leader", () -> {
            polls.incrementAndGet();
            throw exited;
        })).hasCause(exited);
        assertThat(polls).hasValue(1);
    }

    @Test
    void anInterruptEndsTheWaitAndStaysSet() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Wait.until("a leader", () -> false)).hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
