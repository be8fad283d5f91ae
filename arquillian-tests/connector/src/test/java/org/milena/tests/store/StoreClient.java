package org.milena.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/** The store's surroundings: HTTP, and Kafka's own clients. */
public final class StoreClient implements AutoCloseable {

    /** Covers a recovery on an overloaded machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Site server;
    private final String bootstrap;
    private final KafkaProducer<String, String> producer;

    /** Returns the body of a successful response to a GET. */
    @FunctionalInterface
    interface Site {
        String get(String path) throws IOException, InterruptedException;
    }

    public StoreClient(AppServer server, String bootstrap) {
        this(path -> {
            HttpResponse<String> response = server.get(path);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return response.body();
        }, bootstrap);
    }

    StoreClient(Site server, String bootstrap) {
        this.server = server;
        this.bootstrap = bootstrap;
        this.producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap, "linger.ms", 0, "delivery.timeout.ms", 600_000),
                new StringSerializer(), new StringSerializer());
    }

    public String get(String path) throws IOException, InterruptedException {
        return server.get("/store/" + path);
    }

    public void awaitState(String listener, String state) {
        Wait.forValue(listener + " in the state " + state, () -> get("listeners/" + listener + "/status"), text -> text.contains("state=" + state));
    }

    public void send(ProducerRecord<String, String> record) throws ExecutionException, InterruptedException {
        producer.send(record).get();
    }

    /** Sends each value under itself as the key, without waiting. Returns the values. */
    public List<String> sendAll(String topic, String prefix, int count) {
        List<String> values = IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
        values.forEach(value -> producer.send(new ProducerRecord<>(topic, value, value)));
        return values;
    }

    /** Reads committed records from the beginning until these values have been seen, and then to the end. */
    public List<ConsumerRecord<String, String>> awaitRecords(String topic, List<String> values) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed", "fetch.max.wait.ms", 10,
                "allow.auto.create.topics", false);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = Wait.forValue("the topic " + topic, () -> consumer.partitionsFor(topic), found -> !found.isEmpty())
                    .stream().map(each -> new TopicPartition(topic, each.partition())).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Wait.until(values.size() + " values in " + topic, PATIENCE, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return values(records).containsAll(values)
                        && consumer.endOffsets(partitions).entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return records;
    }

    public List<String> awaitValues(String topic, List<String> values) {
        return values(awaitRecords(topic, values));
    }

    private static List<String> values(List<ConsumerRecord<String, String>> records) {
        return records.stream().map(ConsumerRecord::value).toList();
    }

    /** Each of the values that begin with the prefix is one row of the ledger and one record, and there is no other. */
    public void assertBookedOnce(String prefix, List<String> values) throws IOException, InterruptedException {
        assertThat(awaitValues("store-booked", values)).filteredOn(value -> value.contains(prefix)).containsExactlyInAnyOrderElementsOf(values);
        Wait.until("the rows", () -> get("ledger").lines().toList().containsAll(values));
        assertThat(get("ledger").lines().filter(value -> value.contains(prefix))).containsExactlyInAnyOrderElementsOf(values);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
