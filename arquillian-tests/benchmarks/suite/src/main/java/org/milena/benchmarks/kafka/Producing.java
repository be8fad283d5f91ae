package org.milena.benchmarks.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.server.Broker;

/** Producers that write to a new topic for a whole turn. Afterwards the topic must have as many records as were acknowledged. */
record Producing(Values values, int partitions, Map<String, Object> configs) {

    /** So many records are sent between two looks at the clock. */
    private static final int STRIDE = 16;

    /** Each producer sends as fast as it can. */
    void saturate(Broker broker, int producers, Meter meter) throws Exception {
        List<Writer> writers = new ArrayList<>();
        try (Topic topic = new Topic(broker, partitions)) {
            IntStream.range(0, producers).forEach(index -> writers.add(new Writer(topic, values, configs)));
            meter.measure(() -> {
                List<FutureTask<Long>> tasks = writers.stream().map(writer -> new FutureTask<>(() -> saturate(writer, meter))).toList();
                tasks.forEach(task -> new Thread(task, "writer").start());
                long count = 0;
                for (FutureTask<Long> task : tasks) {
                    count += task.get();
                }
                return count;
            });
            check(topic, writers);
        } finally {
            writers.forEach(Writer::close);
        }
    }

    private static long saturate(Writer writer, Meter meter) throws ExecutionException {
        while (meter.isRunning()) {
            for (int count = 0; count < STRIDE; count++) {
                writer.send();
            }
        }
        return writer.flush();
    }

    /** One producer waits for each record's acknowledgement. */
    void oneAtATime(Broker broker, Meter meter) throws Exception {
        try (Topic topic = new Topic(broker, partitions); Writer writer = new Writer(topic, values, configs)) {
            meter.measure(() -> {
                while (meter.isRunning()) {
                    long startNanos = System.nanoTime();
                    writer.send().get();
                    meter.latency(startNanos);
                }
                return writer.flush();
            });
            check(topic, List.of(writer));
        }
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
}
