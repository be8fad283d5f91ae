package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.cdi.ReceivedRecord;
import org.milena.testing.Wait;

/** Kafka's own clients on the shared broker. */
@MilenaTest
class KafkaClientsTest {

    private final String name = "name-" + UUID.randomUUID();
    private final TestBroker broker;

    KafkaClientsTest(TestBroker broker) {
        this.broker = broker;
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerGroupReceivesAndCommits(String protocol) {
        broker.send(name, null, "hello");
        Properties properties = properties(Map.of("group.id", name, "group.protocol", protocol, "auto.offset.reset", "earliest"));
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));

            assertThat(firstValues(consumer::poll)).containsExactly("hello");
            consumer.commitSync();
        }
    }

    @Test
    void aShareGroupReceives() {
        broker.configureShareGroup(name, Map.of("share.auto.offset.reset", "earliest"));
        broker.send(name, null, "hello");
        Properties properties = properties(Map.of("group.id", name));
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));

            assertThat(firstValues(consumer::poll)).containsExactly("hello");
        }
    }

    @Test
    void onlyCommittedRecordsAreRead() {
        TopicReader<String, String> reader = broker.reader(name, String.class, String.class);
        try (KafkaProducer<String, String> producer = producer(Map.of("transactional.id", name))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "aborted"));
            producer.flush();
            assertThatThrownBy(() -> reader.await(1, Duration.ZERO)).hasMessageContaining("An open transaction hides partition 0 from offset 0");
            producer.abortTransaction();

            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "committed"));
            producer.flush();
            producer.commitTransaction();
        }
        assertThat(reader.await(1)).map(ReceivedRecord::value).containsExactly("committed");
    }

    /** The native libraries are loaded twice in this JVM: by the test's class loader and by the broker's. */
    @ParameterizedTest
    @ValueSource(strings = {"gzip", "lz4", "snappy", "zstd"})
    void compressedBatchesAreRead(String codec) {
        try (KafkaProducer<String, String> producer = producer(Map.of("compression.type", codec))) {
            producer.send(new ProducerRecord<>(name, codec.repeat(100)));
        }
        assertThat(broker.awaitValues(name, 1, String.class)).containsExactly(codec.repeat(100));
    }

    private KafkaProducer<String, String> producer(Map<String, String> configs) {
        return new KafkaProducer<>(properties(configs), new StringSerializer(), new StringSerializer());
    }

    private Properties properties(Map<String, String> configs) {
        Properties properties = broker.clientProperties();
        properties.putAll(configs);
        return properties;
    }

    private static List<String> firstValues(Function<Duration, ConsumerRecords<String, String>> poll) {
        List<String> values = new ArrayList<>();
        Wait.until("a record", () -> {
            poll.apply(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return !values.isEmpty();
        });
        return values;
    }
}
