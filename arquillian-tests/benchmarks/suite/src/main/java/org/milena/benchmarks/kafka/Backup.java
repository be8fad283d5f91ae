package org.milena.benchmarks.kafka;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.MilenaCluster;

/** Two standalone Milena brokers. One takes a recovery point every five seconds, so that each turn has two, in a directory. */
public final class Backup extends TwoClusters {

    public Backup() {
        super("backup", new MilenaCluster("with the backup", 1), new MilenaCluster("without", 1));
    }

    @Override
    public List<Workload> workloads() {
        return List.of(workload("backup-latency", "from a producer to a consumer, at 1,000 records per second in 100 partitions",
                List.of(Metric.P50, Metric.P99, Metric.CPU), EndToEnd::run));
    }

    @Override
    public String start(Path directory) throws Exception {
        ours.configure(Map.of("milena.remote.url", "file:" + Files.createDirectory(directory.resolve("bucket")),
                "milena.backup.interval.ms", "5000"));
        return super.start(directory);
    }
}
