package org.milena.benchmarks.kafka;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.Cluster;
import org.milena.benchmarks.server.MilenaCluster;

/** Two clusters of three Milena brokers. One has thousands of idle partitions, each with three replicas and one record. */
public final class IdlePartitions extends TwoClusters {

    private static final int TOPICS = 9;
    private static final int PARTITIONS = 1_000;

    public IdlePartitions() {
        super("partitions", new MilenaCluster("beside 9,000", 3), new MilenaCluster("beside none", 3));
    }

    @Override
    public List<Workload> workloads() {
        return List.of(
                workload("beside-idle", "one 100-byte record at a time", LATENCY, Producing.UNBATCHED.oneAtATime(1)),
                workload("beside-heap", "a broker without load", List.of(Metric.LIVE_HEAP), (cluster, meter) -> meter.liveHeap()));
    }

    @Override
    public String start(Path directory) throws Exception {
        String peer = super.start(directory);
        fill(ours, TOPICS);
        return peer;
    }

    /** Creates so many topics of 1,000 partitions, with one record in each. */
    static void fill(Cluster cluster, int topics) throws Exception {
        for (int count = 0; count < topics; count++) {
            Topic topic = new Topic(cluster, PARTITIONS);
            try (Admin admin = topic.admin(); Writer writer = new Writer(topic, Values.SMALL, Map.of())) {
                IntStream.range(0, PARTITIONS).forEach(partition -> writer.send(partition, null));
                writer.flush();
            }
        }
    }
}
