package org.milena.sql.engine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.sql.protocol.Json;
import org.milena.sql.protocol.Session;
import org.milena.testing.Wait;

/** A broker without a schema registry, and topics of JSON records on it. */
public final class TestTopics implements AutoCloseable {
    private final EmbeddedBroker broker;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;

    public TestTopics(Path directory) {
        broker = EmbeddedBroker.start(directory, new InMemoryMetadataStore(),
                Map.of("transaction.abort.timed.out.transaction.cleanup.interval.ms", "100"));
        admin = Admin.create(broker.properties());
        producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer());
    }

    public Session session() {
        return TestEngine.session(broker.bootstrap(), null);
    }

    public EmbeddedBroker broker() {
        return broker;
    }

    public Admin admin() {
        return admin;
    }

    public void create(String topic, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
    }

    public void send(String topic, long timestamp, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, null, timestamp, null, value)).get();
    }

    public void send(String topic, List<String> values) {
        values.forEach(value -> producer.send(new ProducerRecord<>(topic, value)));
        producer.flush();
    }

    /** Writes the orders from {@code from} to {@code to}, exclusive. Order n has the id n, the amount n % 7 and the customer "c" + n % 3. */
    public void sendOrders(String topic, int from, int to) {
        for (int id = from; id < to; id++) {
            producer.send(new ProducerRecord<>(topic, "k" + id, "{\"id\":%d,\"amount\":%d,\"customer\":\"c%d\"}".formatted(id, id % 7, id % 3)));
        }
        producer.flush();
    }

    /** Returns the member {@code id} of each committed record. */
    public List<Integer> committedIds(String topic) throws Exception {
        List<Integer> ids = new ArrayList<>();
        for (String value : TopicContents.committed(broker, topic).values()) {
            ids.add(Json.MAPPER.readTree(value).get("id").asInt());
        }
        return ids;
    }

    /** Waits until the record with the id is committed, and returns the ids of all committed records. */
    public List<Integer> awaitId(String topic, int id) {
        return Wait.forValue("record " + id + " in " + topic, () -> committedIds(topic), ids -> ids.contains(id));
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        broker.close();
    }
}
