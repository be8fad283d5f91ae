package org.milena.benchmarks.method;

import java.util.Collections;
import java.util.List;

/**
 * A comparison. Its ratios are the values of {@code ours} divided by those of {@code other}.
 *
 * @param description for the manual's table
 * @param metrics     that are stored, published and checked
 */
public record Workload(String name, String description, List<Metric> metrics, Side ours, Side other) {

    /** Whether a turn is a load of a given length. Otherwise it is one event or sample. */
    boolean isLoad() {
        return Collections.disjoint(metrics, List.of(Metric.TIME, Metric.MEMORY, Metric.PEAK_MEMORY, Metric.LIVE_HEAP));
    }
}
