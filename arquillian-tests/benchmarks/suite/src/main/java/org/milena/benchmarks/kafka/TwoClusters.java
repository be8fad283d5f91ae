package org.milena.benchmarks.kafka;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Scene;
import org.milena.benchmarks.method.Side;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.Cluster;
import org.milena.benchmarks.server.KafkaCluster;

/** A scene whose workloads do the same on a Milena and on another cluster. */
abstract class TwoClusters implements Scene {

    static final List<Metric> THROUGHPUT = List.of(Metric.RATE, Metric.CPU);
    static final List<Metric> LATENCY = List.of(Metric.RATE, Metric.P50, Metric.P99, Metric.CPU);

    final Cluster ours;
    final Cluster other;
    private final String name;

    TwoClusters(String name, Cluster ours, Cluster other) {
        this.name = name;
        this.ours = ours;
        this.other = other;
    }

    @Override
    public String name() {
        return name;
    }

    Workload workload(String workload, String description, List<Metric> metrics, Load load) {
        return new Workload(workload, description, metrics, side(ours, load), side(other, load));
    }

    private static Side side(Cluster cluster, Load load) {
        return new Side(cluster.name(), cluster::processes, meter -> load.run(cluster, meter));
    }

    @Override
    public String start(Path directory) throws Exception {
        ours.start(directory.resolve("ours"));
        other.start(directory.resolve("other"));
        return other instanceof KafkaCluster kafka ? kafka.release() : "";
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try (other) {
            ours.close();
        }
    }
}
