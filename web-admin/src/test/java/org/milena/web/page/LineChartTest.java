package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.milena.web.page.LineChart.Line;
import org.milena.web.page.LineChart.Tick;

/** The paths, ticks and tooltip texts of charts. */
class LineChartTest {

    private static final long START = Instant.parse("2030-01-01T12:00:00Z").toEpochMilli();
    private static final Duration STEP = Duration.ofMinutes(15);

    private static LineChart chart(String zone, Duration step, double... values) {
        long[] times = LongStream.range(0, values.length).map(i -> START + i * step.toMillis()).toArray();
        return new LineChart(times, value -> Math.round(value) + "/s", ZoneId.of(zone)).line("in", values);
    }

    private static LineChart chart(double... values) {
        return chart("UTC", STEP, values);
    }

    @Test
    void aLineHasItsPathAndTheTextsOfItsTooltips() {
        LineChart chart = chart(0, 50, 100);
        assertThat(chart.getLines()).containsExactly(
                new Line("in", "M0 200L500 100L1000 0", "M0 200L500 100L1000 0V200H0Z", "100/s", "0/s|50/s|100/s"));
        assertThat(chart.getPositions()).isEqualTo("0|500|1000");
        assertThat(chart.getTimes()).isEqualTo("12:00:00|12:15:00|12:30:00");
    }

    @Test
    void unknownValuesAreGapsAndAnIsolatedValueIsADot() {
        assertThat(chart(1, 1, Double.NaN, 0, -1).getLines()).containsExactly(
                new Line("in", "M0 0L250 0M750 200h0", "M0 0L250 0V200H0ZM750 200V200H750Z", "–", "1/s|1/s|–|0/s|–"));
    }

    @Test
    void aChartWithoutSamplesIsEmpty() {
        assertThat(chart().getLines()).containsExactly(new Line("in", "", "", "–", ""));
        assertThat(chart().getTimeTicks()).isEmpty();
    }

    @Test
    void valueTicksAreRoundAndCoverTheHighestValue() {
        assertThat(chart(0).getValueTicks()).containsExactly(new Tick(100, "0/s"), new Tick(0, "1/s"));
        assertThat(chart(530).getValueTicks()).extracting(Tick::label).containsExactly("0/s", "200/s", "400/s", "600/s");
        assertThat(chart(3).upTo(125).getValueTicks()).containsExactly(new Tick(100, "0/s"), new Tick(60, "50/s"), new Tick(20, "100/s"));
        assertThat(chart(300).upTo(100).getValueTicks()).last().isEqualTo(new Tick(0, "300/s"));
    }

    @Test
    void timeTicksAreRoundInTheUsersTimeZone() {
        assertThat(chart("Asia/Kathmandu", Duration.ofHours(4), 0, 0).getTimeTicks())
                .containsExactly(new Tick(6.3, "18:00"), new Tick(31.3, "19:00"), new Tick(56.3, "20:00"), new Tick(81.3, "21:00"));
        assertThat(chart("UTC", Duration.ofDays(4), 0, 0).getTimeTicks()).extracting(Tick::label).containsExactly("01-02", "01-03", "01-04", "01-05");
    }

    @Test
    void aShortHistoryEndsAtTheRightOfAFiveMinuteAxis() {
        assertThat(chart("UTC", Duration.ofSeconds(30), 0, 0).getPositions()).isEqualTo("900|1000");
    }

    @Test
    void aSparklineTakesLongsOrDoubles() {
        assertThat(SvgPath.sparkline(new long[] {0, 4, 8})).isEqualTo(SvgPath.sparkline(new double[] {0, 0.1, 0.2}))
                .isEqualTo("M0 200L500 100L1000 0");
        assertThat(SvgPath.sparkline(new long[] {0, 0})).isEqualTo("M0 200L1000 200");
        assertThat(SvgPath.sparkline(new long[] {1})).isEmpty();
        assertThat(SvgPath.sparkline(null)).isEmpty();
    }
}
