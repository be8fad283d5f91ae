package org.milena.benchmarks.report;

import java.util.List;
import java.util.Map;
import org.milena.benchmarks.method.Figure;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Scene;
import org.milena.benchmarks.method.Workload;

/** A workload that has a result. */
record Row(Workload workload, Result result) {

    static List<Row> of(Scene scene, Map<String, Result> results) {
        return scene.workloads().stream().filter(workload -> results.containsKey(workload.name()))
                .map(workload -> new Row(workload, results.get(workload.name()))).toList();
    }

    Figure figure(Metric metric) {
        return result.measurement().figures().get(metric);
    }

    /** Whether it compares Milena's rate with that of another product. */
    boolean hasRateAgainstPeer() {
        return figure(Metric.RATE) != null && workload.ours().name().equals("Milena") && !workload.other().name().equals("Milena");
    }
}
