package org.milena.benchmarks.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.method.Threads;
import org.milena.benchmarks.server.Cluster;
import org.milena.testing.Wait;

/** Producers that write to a new topic for a whole turn. Afterwards the topic must have as many records as were acknowledged. */
record Producing(Values values, int partitions, Map<String, Object> configs, Map<String, String> topicConfigs) {

    static final Producing LARGE = new Producing(Values.LARGE, 12, Map.of(), Map.of());
    static final Producing UNBATCHED = new Producing(Values.SMALL, 1, Map.of("linger.ms", 0, "batch.size", 0), Map.of());

    /** So many records are sent between two looks at the clock. */
    private static final int STRIDE = 16;
    private static final int TRANSACTION_RECORDS = 10;

    /** What one producer repeats. */
    private interface Step {

        void run(Writer writer, Meter meter) throws Exception;
    }

    /** Each producer sends as fast as it can. */
    Load saturating(int producers) {
        return repeating(producers, Producing::sendStride);
    }

    /** One producer sends as fast as it can. It begins before the measurement, so that work which follows the records is under way by then. */
    Load saturatingAfter(Duration leadIn) {
        return (cluster, meter) -> {
            try (Topic topic = new Topic(cluster, partitions, topicConfigs); Writer writer = new Writer(topic, values, configs)) {
                for (long startNanos = System.nanoTime(); System.nanoTime() - startNanos < leadIn.toNanos();) {
                    sendStride(writer, meter);
                }
                long before = writer.flush();
                meter.measure(() -> repeat(Producing::sendStride, writer, meter) - before);
                check(topic, List.of(writer));
            }
        };
    }

    private static void sendStride(Writer writer, Meter meter) {
        for (int count = 0; count < STRIDE; count++) {
            writer.send();
        }
    }

    /** Each producer waits for each record's acknowledgement. */
    Load oneAtATime(int producers) {
        return repeating(producers, (writer, meter) -> {
            long startNanos = System.nanoTime();
            writer.send().get();
            meter.latency(startNanos);
        });
    }

    private Load repeating(int producers, Step step) {
        return (cluster, meter) -> {
            List<Writer> writers = new ArrayList<>();
            try (Topic topic = new Topic(cluster, partitions, topicConfigs)) {
                IntStream.range(0, producers).forEach(index -> writers.add(new Writer(topic, values, configs)));
                meter.measure(() -> Threads.sum(Threads.run(producers, index -> () -> repeat(step, writers.get(index), meter))));
                check(topic, writers);
            } finally {
                writers.forEach(Writer::close);
            }
        };
    }

    private static long repeat(Step step, Writer writer, Meter meter) throws Exception {
        while (meter.isRunning()) {
            step.run(writer, meter);
        }
        return writer.flush();
    }

    private static void check(Topic topic, List<Writer> writers) throws ExecutionException, InterruptedException {
        long acknowledged = 0;
        for (Writer writer : writers) {
            acknowledged += writer.flush();
        }
        long stored = topic.records();
        if (stored != acknowledged) {
            throw new IllegalStateException(acknowledged + " records were acknowledged, but the topic has " + stored);
        }
    }

    /** One producer commits transactions of ten records to one partition. Each must leave its records and a marker. */
    static void transactions(Cluster cluster, Meter meter) throws Exception {
        try (Topic topic = new Topic(cluster, 1); Writer writer = new Writer(topic, Values.SMALL, Map.of("transactional.id", topic.name()))) {
            meter.measure(() -> {
                while (meter.isRunning()) {
                    long startNanos = System.nanoTime();
                    writer.sendInTransaction(TRANSACTION_RECORDS);
                    meter.latency(startNanos);
                }
                return writer.flush() / TRANSACTION_RECORDS;
            });
            long offsets = writer.flush() / TRANSACTION_RECORDS * (TRANSACTION_RECORDS + 1);
            Wait.forValue(offsets + " offsets", topic::records, records -> records == offsets);
        }
    }
}
