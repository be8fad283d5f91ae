package org.milena.benchmarks.method;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** One metric's values in all rounds, for both sides. */
public record Figure(List<Double> ours, List<Double> other) {

    public static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    /** The median of the rounds' ratios. The turns of one round are neighbours in time, so a drift of the machine affects both. */
    public double ratio() {
        return median(ratios());
    }

    public double lowestRatio() {
        return Collections.min(ratios());
    }

    public double highestRatio() {
        return Collections.max(ratios());
    }

    private List<Double> ratios() {
        return IntStream.range(0, ours.size()).mapToObj(round -> ours.get(round) / other.get(round)).toList();
    }

    /** Whether this ratio is worse, and neither of the two lies within the other's spread. */
    public boolean isWorseThan(Figure stored, Metric metric) {
        return metric.isWorse(ratio(), stored.ratio()) && !stored.spans(ratio()) && !spans(stored.ratio());
    }

    private boolean spans(double ratio) {
        return lowestRatio() <= ratio && ratio <= highestRatio();
    }
}
