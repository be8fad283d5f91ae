package org.milena.web.alerts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.milena.testing.Wait;

/** Kafka's clients, for topics with one partition. A group has the name of its topic. */
final class Clients implements AutoCloseable {

    final Admin admin;
    final KafkaProducer<byte[], byte[]> producer;

    private final Properties properties;
    private final Map<String, AutoCloseable> members = new HashMap<>();

    Clients(Properties properties) {
        this.properties = properties;
        admin = Admin.create(properties);
        producer = new KafkaProducer<>(with("linger.ms", "0", "enable.idempotence", "false"), new ByteArraySerializer(), new ByteArraySerializer());
    }

    Properties with(String... more) {
        Properties all = new Properties();
        all.putAll(properties);
        all.putAll(pairs(more));
        return all;
    }

    static Map<String, String> pairs(String... keysAndValues) {
        Map<String, String> pairs = new HashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            pairs.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return pairs;
    }

    static TopicPartition partition(String topic) {
        return new TopicPartition(topic, 0);
    }

    void create(String topic, String... configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(pairs(configs)))).all().get();
    }

    void configure(ConfigResource.Type type, String name, Map<String, String> configs) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), configs.entrySet().stream()
                .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET)).toList())).all().get();
    }

    /** Sends records that are an hour old. */
    void send(String topic, int records, int valueBytes) throws Exception {
        long timestamp = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        List<Future<?>> results = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            results.add(producer.send(new ProducerRecord<>(topic, 0, timestamp, null, new byte[valueBytes])));
        }
        for (Future<?> result : results) {
            result.get();
        }
    }

    long end(String topic) throws Exception {
        return admin.listOffsets(Map.of(partition(topic), OffsetSpec.latest())).partitionResult(partition(topic)).get().offset();
    }

    void deleteRecords(String topic) throws Exception {
        admin.deleteRecords(Map.of(partition(topic), RecordsToDelete.beforeOffset(end(topic)))).all().get();
    }

    /** Commits the log end offset for the consumer group, which has no members. */
    void commitEnd(String topic) throws Exception {
        admin.alterConsumerGroupOffsets(topic, Map.of(partition(topic), new OffsetAndMetadata(end(topic)))).all().get();
    }

    /** Moves the share group, which has no members, to the log end offset. */
    void resetToEnd(String topic) throws Exception {
        admin.alterShareGroupOffsets(topic, Map.of(partition(topic), end(topic))).all().get();
    }

    /** Starts a consumer that gets a record and then does nothing but send heartbeats. */
    void hangConsumer(String topic) {
        var consumer = new KafkaConsumer<>(with("group.id", topic, "group.protocol", "consumer", "enable.auto.commit", "false",
                "auto.offset.reset", "earliest", "max.poll.interval.ms", "3600000"), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        members.put(topic, consumer);
        consumer.subscribe(List.of(topic));
        Wait.until("a record of " + topic, () -> !consumer.poll(Duration.ofMillis(20)).isEmpty());
    }

    /** As {@link #hangConsumer}, in a share group. */
    void hangShareConsumer(String topic) {
        var consumer = new KafkaShareConsumer<>(with("group.id", topic, "share.acknowledgement.mode", "explicit", "max.poll.interval.ms", "3600000"),
                new ByteArrayDeserializer(), new ByteArrayDeserializer());
        members.put(topic, consumer);
        consumer.subscribe(List.of(topic));
        Wait.until("a record of " + topic, () -> !consumer.poll(Duration.ofMillis(20)).isEmpty());
    }

    /** Lets the consumer of {@link #hangConsumer} commit what it has read. It stays a member. */
    void commit(String topic) {
        ((KafkaConsumer<?, ?>) members.get(topic)).commitSync();
    }

    void stopMember(String topic) throws Exception {
        members.remove(topic).close();
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable member : members.values()) {
            member.close();
        }
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }
}
