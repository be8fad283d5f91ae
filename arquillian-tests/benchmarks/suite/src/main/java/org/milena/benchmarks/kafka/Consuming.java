package org.milena.benchmarks.kafka;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.server.Broker;

/** One consumer that reads a new topic again and again, from the page cache. No offset may be missing. */
record Consuming(Values values, int partitions) {

    private static final long TOPIC_BYTES = 384 << 20;
    /** Those of Kafka's ConsumerPerformance. */
    private static final Map<String, Object> CONFIGS = Map.of("receive.buffer.bytes", 2 << 20, "check.crcs", false);
    /** The consumer returns to the start before the log's end, where a fetch would wait. */
    private static final double READ_PART = 0.95;

    void run(Broker broker, Meter meter) throws Exception {
        try (Topic topic = new Topic(broker, partitions)) {
            fill(topic);
            try (KafkaConsumer<byte[], byte[]> consumer =
                         new KafkaConsumer<>(topic.clientConfigs(CONFIGS), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                Map<TopicPartition, Long> ends = consumer.endOffsets(topic.partitions());
                consumer.assign(topic.partitions());
                topic.partitions().forEach(partition -> consumer.seek(partition, 0));
                meter.measure(() -> read(consumer, ends, meter));
            }
        }
    }

    private void fill(Topic topic) throws ExecutionException {
        try (Writer writer = new Writer(topic, values, Map.of())) {
            for (long count = TOPIC_BYTES / values.size(); count > 0; count--) {
                writer.send();
            }
            writer.flush();
        }
    }

    private long read(KafkaConsumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends, Meter meter) {
        long[] next = new long[partitions];
        long count = 0;
        while (meter.isRunning()) {
            ConsumerRecords<byte[], byte[]> polled = consumer.poll(Duration.ofMillis(100));
            count += polled.count();
            for (ConsumerRecord<byte[], byte[]> record : polled) {
                if (record.offset() != next[record.partition()]++ || record.value().length != values.size()) {
                    throw new IllegalStateException("An unexpected record: " + record);
                }
            }
            for (TopicPartition partition : polled.partitions()) {
                if (next[partition.partition()] > ends.get(partition) * READ_PART) {
                    consumer.seek(partition, 0);
                    next[partition.partition()] = 0;
                }
            }
        }
        return count;
    }
}
