package org.milena.web.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.LagHistory.Sample;
import org.milena.web.groups.LagTrend.Direction;

/** Trends and gaps of a lag history. */
class LagSummaryTest {

    private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

    /** One lag every 15 seconds, the last of them now; -1 is a missing sample. */
    private static LagSummary summary(long... lags) {
        int last = lags.length - 1;
        List<Sample> samples = IntStream.range(0, last).mapToObj(i -> new Sample(NOW.minusSeconds(15L * (last - i)), lags[i]))
                .filter(sample -> sample.lag() >= 0).toList();
        return LagSummary.of(lags[last], true, 1, new LagHistory("g", samples, List.of(), List.of()), NOW);
    }

    @Test
    void aShrinkingLagHasATimeToCatchUp() {
        assertThat(summary(1_500, 1_350, 1_200, 1_050, 900).trend()).isEqualTo(new LagTrend(Direction.SHRINKING, -10, 90_000));
    }

    @Test
    void growthIsFoundInSpiteOfNoise() {
        assertThat(summary(100, 260, 290, 450, 480, 640, 700).trend().direction()).isEqualTo(Direction.GROWING);
    }

    @Test
    void commitsAndPastChangesAreNoTrend() {
        assertThat(List.of(summary(10, 400, 30, 380, 90, 20, 410), summary(7, 7, 7, 7), summary(0, 300, 600, 900, 900, 900, 900, 900), summary(9, 0)))
                .extracting(summary -> summary.trend().direction()).containsOnly(Direction.STEADY);
        assertThat(summary(1, 2, 3).trend().direction()).isEqualTo(Direction.UNKNOWN);
    }

    @Test
    void aStallEndsWithTheNextCommitAndAnOfflinePartitionMakesTheLagPartial() {
        LagHistory history = new LagHistory("g", List.of(), List.of(new LagHistory.Stall("t", 0, 5, Duration.ofMinutes(6))), List.of());
        assertThat(LagSummary.of(List.of(new Progress("t", 0, 5, 0, 9, Duration.ofHours(1))), history, NOW))
                .extracting(LagSummary::stalled, LagSummary::partial).containsExactly(true, false);
        assertThat(LagSummary.of(List.of(new Progress("t", 0, 6, 0, 9, Duration.ofHours(1)), new Progress("t", 1, 0, -1, -1, null)), history, NOW))
                .extracting(LagSummary::stalled, LagSummary::partial).containsExactly(false, true);
    }

    @Test
    void aGroupWithoutACommitIsNotCaughtUp() {
        LagHistory history = new LagHistory("g", List.of(new LagHistory.Sample(NOW.minusSeconds(15), 0)), List.of(), List.of());
        Progress consumed = new Progress("t", 0, 1, 0, 1, Duration.ZERO);

        LagSummary stuck = LagSummary.of(List.of(consumed, new Progress("t", 1, -1, 0, 500, null)), history, NOW);

        assertThat(stuck).extracting(LagSummary::partial, LagSummary::uncommitted, LagSummary::ageMs, LagSummary::trend)
                .containsExactly(true, 500L, -1L, LagTrend.UNKNOWN);
        assertThat(LagSummary.of(List.of(), history, NOW).trend()).isEqualTo(LagTrend.UNKNOWN);
        assertThat(LagSummary.of(List.of(consumed, new Progress("t", 1, -1, 7, 7, Duration.ZERO)), history, NOW).partial()).isFalse();
    }

    @Test
    void missingSamplesAreOneGap() {
        assertThat(summary(5, -1, -1, 6, 7).values()).containsExactly(5, -1, 6, 7);
    }

    @Test
    void aPartialSumIsNotPlotted() {
        LagSummary summary = LagSummary.of(List.of(new Progress("a", 0, 1, 0, 1, Duration.ZERO), new Progress("a", 1, 1, -1, -1, null)),
                LagHistory.empty("g"), NOW);
        assertThat(summary.timeline()).isEmpty();
        assertThat(summary.ageMs()).isEqualTo(-1);
    }
}
