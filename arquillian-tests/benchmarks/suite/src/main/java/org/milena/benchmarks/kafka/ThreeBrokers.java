package org.milena.benchmarks.kafka;

import java.util.List;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.KafkaCluster;
import org.milena.benchmarks.server.MilenaCluster;

/** Three brokers of Milena and three of Apache Kafka, in plaintext. Every topic has three replicas. */
public final class ThreeBrokers extends TwoClusters {

    public ThreeBrokers() {
        super("cluster", new MilenaCluster(3), new KafkaCluster(3));
    }

    @Override
    public List<Workload> workloads() {
        return List.of(
                workload("cluster-idle", "three brokers before any load", List.of(Metric.MEMORY), (cluster, meter) -> meter.memory()),
                workload("cluster-produce", "producing 1 KB records", THROUGHPUT, Producing.LARGE.saturating(1)),
                workload("cluster-commit", "transactions of ten 100-byte records", LATENCY, Producing::transactions),
                workload("cluster-failover", "from `kill -9` of a leader to the next acknowledged record", List.of(Metric.TIME),
                        Failures::failOver));
    }
}
