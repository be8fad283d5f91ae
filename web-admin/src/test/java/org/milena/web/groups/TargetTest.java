package org.milena.web.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.web.page.InputException;

/** Numbers and times as people type or paste them. */
class TargetTest {

    @Test
    void digitsMayBeGrouped() {
        assertThat(List.of("1234567", "1,234,567", "1 234 567", "1\u202f234\u202f567", "1_234_567", "1'234'567", "+1234567"))
                .allSatisfy(typed -> assertThat(Target.parseOffset(typed, "a-0")).isEqualTo(1_234_567));
        assertThat(new Target("shift", "", "−1,000", "").toOffsetTarget()).isEqualTo(new OffsetTarget.ShiftedBy(-1_000));
    }

    @Test
    void anAmbiguousNumberIsRefusedWithItsField() {
        for (String typed : List.of("1.000", "1,5", "10,00", "0,100", "1,000 000", "1e3", "-1", "9999999999999999999")) {
            assertThatThrownBy(() -> Target.parseOffset(typed, "a-0")).isInstanceOf(InputException.class).hasMessageStartingWith("a-0: \"" + typed);
        }
        assertThatThrownBy(() -> Target.parseOffset("", "a-0")).hasMessage("a-0: enter a number.");
    }

    @Test
    void epochSecondsAreATime() {
        assertThat(new Target("time", "1769860800", "", "").toOffsetTarget())
                .isEqualTo(new OffsetTarget.AtTime(Instant.parse("2026-01-31T12:00:00Z")));
    }
}
