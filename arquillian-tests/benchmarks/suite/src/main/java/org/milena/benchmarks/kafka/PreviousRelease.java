package org.milena.benchmarks.kafka;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.Checkout;
import org.milena.benchmarks.server.Cluster;
import org.milena.benchmarks.server.MilenaCluster;

/** Two standalone Milena brokers with their default configs: this build, and the previous release. */
public final class PreviousRelease extends TwoClusters {

    private static final int TOPICS = 3;

    private final Set<Cluster> filled = new HashSet<>();

    public PreviousRelease() {
        super("previous", new MilenaCluster("this release", 1),
                new MilenaCluster("the previous one", 1, () -> Checkout.distribution(Checkout.previous())));
    }

    @Override
    public List<Workload> workloads() {
        return List.of(
                workload("previous-produce", "producing 1 KB records", THROUGHPUT, Producing.LARGE.saturating(1)),
                workload("previous-consume", "consuming 1 KB records", THROUGHPUT, Consuming::recent),
                workload("previous-start", "a start after `kill -9`, with 3,000 partitions", List.of(Metric.TIME), this::restart));
    }

    private void restart(Cluster cluster, Meter meter) throws Exception {
        if (filled.add(cluster)) {
            IdlePartitions.fill(cluster, TOPICS);
        }
        Failures.restart(cluster, meter);
    }
}
