package org.milena.benchmarks.kafka;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Scene;
import org.milena.benchmarks.method.Side;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.Broker;
import org.milena.benchmarks.server.KafkaBroker;
import org.milena.benchmarks.server.MilenaBroker;

/** A standalone Milena and one Apache Kafka, in plaintext. */
public final class OneBroker implements Scene {

    /** A turn on either broker. */
    private interface Load {

        void run(Broker broker, Meter meter) throws Exception;
    }

    private static final int PARTITIONS = 12;
    private static final List<Metric> THROUGHPUT = List.of(Metric.RATE, Metric.CPU);

    private final Broker milena = new MilenaBroker();
    private final Broker kafka = new KafkaBroker();

    @Override
    public String name() {
        return "broker";
    }

    @Override
    public List<Workload> workloads() {
        Producing large = new Producing(Values.LARGE, PARTITIONS, Map.of());
        Producing compressed = new Producing(Values.LARGE, PARTITIONS, Map.of("compression.type", "lz4", "batch.size", 128 << 10));
        Producing unbatched = new Producing(Values.SMALL, 1, Map.of("linger.ms", 0, "batch.size", 0));
        return List.of(
                producing("produce", "producing 1 KB records", large, 1),
                producing("produce-small", "producing 100-byte records", new Producing(Values.SMALL, PARTITIONS, Map.of()), 1),
                producing("produce-lz4", "producing 1 KB records with lz4, in batches of 128 KB", compressed, 1),
                producing("produce-three", "three producers of 1 KB records", large, 3),
                workload("produce-sync", "one 100-byte record at a time", List.of(Metric.RATE, Metric.P50, Metric.P99, Metric.CPU),
                        unbatched::oneAtATime),
                workload("consume", "consuming 1 KB records", THROUGHPUT, new Consuming(Values.LARGE, PARTITIONS)::run));
    }

    private Workload producing(String name, String description, Producing producing, int producers) {
        return workload(name, description, THROUGHPUT, (broker, meter) -> producing.saturate(broker, producers, meter));
    }

    private Workload workload(String name, String description, List<Metric> metrics, Load load) {
        return new Workload(name, description, metrics, side(milena, load), side(kafka, load));
    }

    private static Side side(Broker broker, Load load) {
        return new Side(broker.name(), broker::processes, meter -> load.run(broker, meter));
    }

    @Override
    public String start(Path directory) throws IOException {
        milena.start(directory.resolve("milena"));
        kafka.start(directory.resolve("kafka"));
        return KafkaBroker.release();
    }

    @Override
    public void close() {
        milena.close();
        kafka.close();
    }
}
