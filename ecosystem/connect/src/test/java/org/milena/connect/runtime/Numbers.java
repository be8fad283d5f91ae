package org.milena.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.milena.testing.Wait;

/** Reads the committed output of a {@code NumberSource}, and fails on the first number that is missing or repeated. */
final class Numbers implements AutoCloseable {
    private final KafkaConsumer<String, String> consumer;
    private final List<TopicPartition> partition;
    private final Map<String, Long> counts = new HashMap<>();

    Numbers(String bootstrapServers, String topic) {
        consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", bootstrapServers, "isolation.level", "read_committed",
            "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer());
        partition = List.of(new TopicPartition(topic, 0));
        consumer.assign(partition);
    }

    /** Reads what is committed now, and then waits until each task has written more. */
    void awaitProgress(int tasks) {
        Wait.until("the topic", () -> !consumer.partitionsFor(partition.get(0).topic()).isEmpty());
        long end = consumer.endOffsets(partition).get(partition.get(0));
        Wait.until("the end of the topic", () -> poll() >= end);
        Map<String, Long> before = Map.copyOf(counts);
        Wait.until("more numbers from " + tasks + " tasks", Wait.TIMEOUT, () -> {
            poll();
            return counts.entrySet().stream().filter(task -> task.getValue() > before.getOrDefault(task.getKey(), 0L) + 2).count() == tasks;
        }, () -> before + " became " + counts);
    }

    private long poll() {
        consumer.poll(Duration.ofMillis(100)).forEach(record ->
            assertThat(Long.parseLong(record.value())).as("task " + record.key()).isEqualTo(counts.merge(record.key(), 1L, Long::sum) - 1));
        return consumer.position(partition.get(0));
    }

    @Override
    public void close() {
        consumer.close();
    }
}
