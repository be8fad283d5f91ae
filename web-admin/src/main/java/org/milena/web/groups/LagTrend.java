package org.milena.web.groups;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.milena.broker.api.operation.LagHistory.Sample;

/**
 * How a group's lag has changed in the last three minutes, by linear regression. Lag rises and falls with every commit, so a slope counts only if
 * it stands out from that noise.
 *
 * @param perSecond the change of the lag in records per second; 0 unless it is growing or shrinking
 * @param catchUpMs when the lag reaches zero at this rate; -1 unless it is shrinking
 */
public record LagTrend(Direction direction, double perSecond, long catchUpMs) {

    static final LagTrend UNKNOWN = new LagTrend(Direction.UNKNOWN, 0, -1);

    private static final Duration WINDOW = Duration.ofMinutes(3);
    private static final int MIN_SAMPLES = 4;
    /** The slope must be this many times its standard error. */
    private static final double SIGNIFICANCE = 3;
    private static final LagTrend STEADY = new LagTrend(Direction.STEADY, 0, -1);

    /** The trend is unknown while there are too few recent samples. */
    public enum Direction { GROWING, STEADY, SHRINKING, UNKNOWN }

    /** @param samples oldest first */
    static LagTrend of(List<Sample> samples, Instant now) {
        List<Sample> recent = samples.stream().filter(sample -> sample.at().isAfter(now.minus(WINDOW))).toList();
        long lag = recent.isEmpty() ? -1 : recent.get(recent.size() - 1).lag();
        if (lag == 0) {
            return STEADY;
        }
        if (recent.size() < MIN_SAMPLES) {
            return UNKNOWN;
        }
        double slope = significantSlope(recent, now);
        if (slope * (lag - recent.get(recent.size() / 2).lag()) <= 0) { // also if the change has stopped or reversed since
            return STEADY;
        }
        return slope > 0 ? new LagTrend(Direction.GROWING, slope, -1)
                : new LagTrend(Direction.SHRINKING, slope, 1000 * (long) Math.ceil(lag / -slope));
    }

    private static double significantSlope(List<Sample> samples, Instant now) {
        double meanTime = samples.stream().mapToDouble(sample -> seconds(sample, now)).average().orElseThrow();
        double meanLag = samples.stream().mapToDouble(Sample::lag).average().orElseThrow();
        double timeSquares = 0;
        double lagSquares = 0;
        double products = 0;
        for (Sample sample : samples) {
            double time = seconds(sample, now) - meanTime;
            double lag = sample.lag() - meanLag;
            timeSquares += time * time;
            lagSquares += lag * lag;
            products += time * lag;
        }
        double slope = products / timeSquares;
        double standardError = Math.sqrt(Math.max(0, lagSquares - slope * products) / (samples.size() - 2) / timeSquares);
        return Math.abs(slope) > SIGNIFICANCE * standardError ? slope : 0;
    }

    private static double seconds(Sample sample, Instant now) {
        return Duration.between(now, sample.at()).toMillis() / 1000.0;
    }
}
