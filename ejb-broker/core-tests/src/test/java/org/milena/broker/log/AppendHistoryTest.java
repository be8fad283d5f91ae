package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The estimated age of a segment's positions. */
class AppendHistoryTest {

    private final AppendHistory history = new AppendHistory();

    @Test
    void positionsFromBeforeTheBrokerStartedHaveNoCount() {
        assertThat(history.countAt(0)).isEqualTo(-1);
        history.add(100, 5_000);
        assertThat(history.countAt(99)).isEqualTo(-1);
        assertThat(history.countAt(100)).isEqualTo(5_000);
    }

    @Test
    void positionsBetweenTheFirstAndTheLatestAppendAreInterpolated() {
        history.add(0, 1_000);
        history.add(100, 2_000);
        history.add(400, 9_000);
        assertThat(history.countAt(200)).isEqualTo(5_000);
        assertThat(history.countAt(450)).isEqualTo(9_000);
    }

    @Test
    void aTruncationStartsANewHistory() {
        history.add(0, 1_000);
        history.add(400, 2_000);
        history.add(200, 9_000);
        assertThat(history.countAt(100)).isEqualTo(-1);
        assertThat(history.countAt(400)).isEqualTo(9_000);
    }
}
