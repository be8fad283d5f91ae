package org.milena.broker.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.broker.problem.Bursts.Burst;

/** Which growth of a counter is recent. */
class BurstsTest {

    private final Bursts<String> bursts = new Bursts<>(Duration.ofMillis(100));

    @Test
    void growthAddsUpUntilTheCounterStandsStillForTheQuietPeriod() {
        bursts.sample(Map.of("a", 2L), 0);
        bursts.sample(Map.of("a", 5L), 99);
        bursts.sample(Map.of("a", 5L), 150);
        assertThat(bursts.recent(198)).containsExactly(new Burst<>("a", 5, 5, 0, 99));
        assertThat(bursts.recent(199)).isEmpty();

        bursts.sample(Map.of("a", 6L), 199);
        assertThat(bursts.recent(199)).containsExactly(new Burst<>("a", 6, 1, 199, 199));
    }

    @Test
    void anOldValueAndAResetAreNoGrowth() {
        bursts.startingAt(Map.of("old", 9L, "reset", 9L)).sample(Map.of("old", 9L, "reset", 10L), 0);
        bursts.sample(Map.of("old", 9L, "reset", 1L, "new", 3L), 1);

        assertThat(bursts.recent(1)).containsExactly(new Burst<>("new", 3, 3, 1, 1));
    }
}
