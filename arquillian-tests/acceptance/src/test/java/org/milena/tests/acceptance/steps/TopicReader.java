package org.milena.tests.acceptance.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Administrator;
import org.milena.tests.acceptance.cluster.Cluster;

/** Reads the committed values of a topic, and decodes each as text. Not thread-safe. */
final class TopicReader implements AutoCloseable {

    private final KafkaConsumer<String, byte[]> consumer;
    private final Admin admin;
    private final Decoder decoder;
    private final List<String> values = new ArrayList<>();

    /** Converts a value to the form in which a step compares it. */
    @FunctionalInterface
    interface Decoder {
        String decode(byte[] value) throws IOException;
    }

    TopicReader(Administrator administrator, String topic, Decoder decoder) {
        this.decoder = decoder;
        admin = administrator.kafka();
        consumer = new KafkaConsumer<>(administrator.user().clientConfig(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest",
                "default.api.timeout.ms", Cluster.TIMEOUT_MS)), new StringDeserializer(), new ByteArrayDeserializer());
        consumer.assign(Wait.forValue("the topic " + topic, () -> consumer.partitionsFor(topic), found -> !found.isEmpty()).stream()
                .map(partition -> new TopicPartition(topic, partition.partition())).toList());
    }

    /** Polls once, and returns all values so far. */
    List<String> poll() throws IOException {
        for (ConsumerRecord<String, byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
            values.add(decoder.decode(record.value()));
        }
        return values;
    }

    /**
     * Waits for the expected values, and asserts that the topic has each once and nothing else. For that it reads the topic again, up to the log
     * end offsets, so an open transaction cannot hide a duplicate.
     */
    void assertExactly(List<String> expected) throws Exception {
        Wait.untilAsserted("the values of " + consumer.assignment(), Cluster.TIMEOUT, () -> {
            pollWhileRecordsArrive(() -> values.size() >= expected.size());
            assertThat(values).containsAll(expected);
        });
        var ends = admin.listOffsets(consumer.assignment().stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()))).all().get();
        values.clear();
        consumer.seekToBeginning(consumer.assignment());
        Wait.until("the end of " + consumer.assignment(), Cluster.TIMEOUT, () -> pollWhileRecordsArrive(
                () -> ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue().offset())));
        assertThat(values).containsExactlyInAnyOrderElementsOf(expected);
    }

    /** A fetch returns one remote segment, and a topic may have thousands. Returns whether the condition has ended the polls. */
    private boolean pollWhileRecordsArrive(BooleanSupplier isDone) throws IOException {
        int before;
        do {
            before = values.size();
            poll();
            if (isDone.getAsBoolean()) {
                return true;
            }
        } while (values.size() > before);
        return false;
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
