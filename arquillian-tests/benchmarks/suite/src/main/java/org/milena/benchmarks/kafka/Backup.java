package org.milena.benchmarks.kafka;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.MilenaCluster;

/** Two standalone Milena brokers. One takes a recovery point every ten seconds, so that each turn has one, in a directory. */
public final class Backup extends TwoClusters {

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    /** It keeps the bucket small. */
    private static final Duration RETENTION = Duration.ofMinutes(1);

    public Backup() {
        super("backup", new MilenaCluster("with the backup", 1), new MilenaCluster("without", 1));
    }

    @Override
    public List<Workload> workloads() {
        return List.of(
                workload("backup-latency", "from a producer to a consumer, at 1,000 records per second in 100 partitions",
                        List.of(Metric.P50, Metric.P99, Metric.MAX, Metric.CPU), EndToEnd::run),
                workload("backup-produce", "producing 1 KB records", THROUGHPUT, Producing.LARGE.saturatingAfter(INTERVAL)));
    }

    @Override
    public String start(Path directory) throws Exception {
        ours.configure(Map.of("milena.remote.url", "file:" + Files.createDirectory(directory.resolve("bucket")),
                "milena.backup.interval.ms", Long.toString(INTERVAL.toMillis()),
                "milena.backup.retention.ms", Long.toString(RETENTION.toMillis())));
        return super.start(directory);
    }
}
