package org.milena.sql.engine.time;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.TestTopics;
import org.milena.sql.protocol.Session;

/** The broker of this package's tests, and the persistent queries that they have started. In JSON, single quotes stand for double ones. */
final class TimeTopics implements AutoCloseable {

    /** The start of a minute four hours ago. Records' times are given in seconds from it. */
    private static final long START = (System.currentTimeMillis() / 60_000 - 240) * 60_000;

    private final TestTopics topics;
    private final KafkaProducer<String, String> producer;
    private final List<Runnable> drops = new ArrayList<>();
    private int names;

    TimeTopics(Path directory) {
        topics = new TestTopics(directory);
        producer = new KafkaProducer<>(topics.broker().properties(), new StringSerializer(), new StringSerializer());
    }

    Session session() {
        return topics.session();
    }

    String create(int partitions, String policy) throws Exception {
        String name = "t" + names++;
        topics.admin().createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(Map.of("cleanup.policy", policy)))).all().get();
        return name;
    }

    void delete(String topic) throws Exception {
        topics.admin().deleteTopics(List.of(topic)).all().get();
    }

    /** Deletes a topic, and creates it again with that many records, whose ids start at 100. */
    void replace(String topic, int records) throws Exception {
        delete(topic);
        topics.create(topic, 1);
        topics.sendOrders(topic, 100, 100 + records);
    }

    void send(String topic, int partition, long second, String key, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, partition, START + second * 1000, key, value == null ? null : value.replace('\'', '"'))).get();
    }

    /** Sends a record with the members {@code id} and {@code k} to the first partition. */
    void event(String topic, long second, int id, String k) throws Exception {
        send(topic, 0, second, null, "{'id':" + id + ",'k':" + (k == null ? null : "'" + k + "'") + "}");
    }

    /** Writes a SELECT's result to the topic that {@link #results} reads for the source. */
    TestEngine.Query persist(TestEngine engine, String source, String select, Map<String, ?> options) {
        TestEngine.Query query = engine.persist(session(),
                "CREATE TABLE " + source + "_out WITH ('value.format' = 'json', 'partitions' = '1') AS " + select, options);
        drops.add(() -> engine.drop(query));
        return query;
    }

    /** Waits for a result with the id, and returns the ids of all results. */
    List<Integer> results(String source, int id) {
        return topics.awaitId(source + "_out", id);
    }

    void dropQueries() {
        while (!drops.isEmpty()) {
            drops.remove(0).run();
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        topics.close();
    }
}
