package org.milena.broker.problem;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalDouble;

/** The recent values of one figure, at most one for each sampling period. Not thread-safe. */
final class Trend {

    private record Point(long timeMs, long value) {
    }

    private final Deque<Point> points = new ArrayDeque<>();
    private final long windowMs;
    private final long minSpanMs;

    /** @param minSpan the time that the values must cover before they show a trend */
    Trend(Duration window, Duration minSpan) {
        this.windowMs = window.toMillis();
        this.minSpanMs = minSpan.toMillis();
    }

    void add(long value, long nowMs) {
        points.removeIf(point -> nowMs - point.timeMs() > windowMs);
        if (points.isEmpty() || nowMs - points.getLast().timeMs() >= ProblemMonitor.PERIOD_MS) {
            points.add(new Point(nowMs, value));
        }
    }

    /** The change per millisecond, by linear regression as in Prometheus' {@code predict_linear}. Empty while the history is too short. */
    OptionalDouble slope() {
        if (points.isEmpty() || points.getLast().timeMs() - points.getFirst().timeMs() < minSpanMs) {
            return OptionalDouble.empty();
        }
        double meanTime = points.stream().mapToDouble(Point::timeMs).average().orElseThrow();
        double meanValue = points.stream().mapToDouble(Point::value).average().orElseThrow();
        double covariance = points.stream().mapToDouble(point -> (point.timeMs() - meanTime) * (point.value() - meanValue)).sum();
        double variance = points.stream().mapToDouble(point -> Math.pow(point.timeMs() - meanTime, 2)).sum();
        return OptionalDouble.of(covariance / variance);
    }
}
