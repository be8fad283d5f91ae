package org.milena.benchmarks.controller;

import java.nio.file.Path;
import java.util.List;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Processes;
import org.milena.benchmarks.method.Scene;
import org.milena.benchmarks.method.Side;
import org.milena.benchmarks.method.Workload;

/** Compares the failover of a cluster of 50 brokers with that of one with a tenth of the partitions. */
public final class LargeCluster implements Scene {

    private final SimulatedCluster large = new SimulatedCluster(100_000);
    private final SimulatedCluster small = new SimulatedCluster(10_000);

    @Override
    public String name() {
        return "controller";
    }

    @Override
    public List<Workload> workloads() {
        return List.of(new Workload("controller-failover", "the controller of 50 brokers fails", List.of(Metric.TIME),
                new Side("100,000 partitions", () -> Processes.CLIENT, large::failOver),
                new Side("10,000 partitions", () -> Processes.CLIENT, small::failOver)));
    }

    @Override
    public String start(Path directory) throws Exception {
        large.start(directory.resolve("large"));
        small.start(directory.resolve("small"));
        return "";
    }

    @Override
    public void close() {
        try (small) {
            large.close();
        }
    }
}
