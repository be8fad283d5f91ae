package org.milena.benchmarks.kafka;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.method.Threads;
import org.milena.benchmarks.server.Cluster;
import org.milena.testing.Wait;

/**
 * A producer that sends at a fixed rate, whatever the responses, and a consumer at the log's tail. Both have their default configs. A record's key is
 * the time at which it was due, from which its latency counts.
 */
final class EndToEnd {

    private static final int PARTITIONS = 100;
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private EndToEnd() {
    }

    static void run(Cluster cluster, Meter meter) throws Exception {
        long records = meter.length().toNanos() / INTERVAL_NANOS;
        try (Topic topic = new Topic(cluster, PARTITIONS); Writer writer = new Writer(topic, Values.LARGE, Map.of());
             KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(topic.clientConfigs(Map.of("auto.offset.reset", "earliest")),
                     new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(topic.partitions());
            // The first record of a partition makes connections, files and a fetch session.
            IntStream.range(0, PARTITIONS).forEach(partition -> writer.send(partition, null));
            receive(consumer, PARTITIONS, meter);
            meter.measure(() -> Threads.run(2, part -> () -> part == 0 ? receive(consumer, records, meter) : send(writer, records)).get(0));
        }
    }

    private static long send(Writer writer, long records) throws ExecutionException {
        long startNanos = System.nanoTime();
        for (long count = 1; count <= records; count++) {
            long dueNanos = startNanos + count * INTERVAL_NANOS;
            for (long left = dueNanos - System.nanoTime(); left > 0; left = dueNanos - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            writer.send(null, ByteBuffer.allocate(Long.BYTES).putLong(dueNanos).array());
        }
        return writer.flush();
    }

    private static long receive(KafkaConsumer<byte[], byte[]> consumer, long records, Meter meter) {
        long count = 0;
        while (count < records) {
            ConsumerRecords<byte[], byte[]> polled = consumer.poll(Wait.TIMEOUT);
            count += polled.count();
            if (polled.isEmpty() || count > records) {
                throw new IllegalStateException(count + " records have arrived instead of " + records);
            }
            for (ConsumerRecord<byte[], byte[]> record : polled) {
                if (record.key() != null) {
                    meter.latency(ByteBuffer.wrap(record.key()).getLong());
                }
            }
        }
        return count;
    }
}
