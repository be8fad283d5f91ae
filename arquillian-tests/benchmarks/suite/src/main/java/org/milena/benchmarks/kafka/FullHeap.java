package org.milena.benchmarks.kafka;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.Cluster;
import org.milena.benchmarks.server.MilenaCluster;

/** Two clusters of three Milena brokers whose whole heap is resident, as the sizing rule for containers assumes. One fills its segment caches. */
public final class FullHeap extends TwoClusters {

    private static final String JAVA_OPTIONS = "-Xms1g -Xmx1g -XX:+AlwaysPreTouch";

    public FullHeap() {
        super("memory", new MilenaCluster("with a full segment cache", 3).withJavaOptions(JAVA_OPTIONS),
                new MilenaCluster("without", 3).withJavaOptions(JAVA_OPTIONS));
    }

    @Override
    public List<Workload> workloads() {
        return List.of(workload("memory-peak", "producing and consuming 1 KB records", List.of(Metric.PEAK_MEMORY), FullHeap::peak));
    }

    @Override
    public String start(Path directory) throws Exception {
        ours.configure(Map.of("milena.segment.cache.always", "true"));
        other.configure(Map.of("milena.segment.cache.bytes", "0"));
        return super.start(directory);
    }

    /** The consumer's topic is larger than the segment cache. */
    private static void peak(Cluster cluster, Meter meter) throws Exception {
        Consuming.recent(cluster, meter);
        meter.peakMemory();
    }
}
