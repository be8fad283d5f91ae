package org.milena.benchmarks.method;

import java.util.Map;

/**
 * What the {@link Method} has found for a workload.
 *
 * @param isWarm      false if the JIT compilers were still busy at the warm-up's limit
 * @param firstMinute empty unless the workload was the first load of its servers
 */
public record Measurement(long warmUpSeconds, boolean isWarm, Map<Metric, Figure> figures, Map<Metric, Figure> firstMinute) {
}
