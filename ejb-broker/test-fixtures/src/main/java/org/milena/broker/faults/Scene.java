package org.milena.broker.faults;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Seeds;

/** What the fault tests have in common: real clients, and deadlines that no healthy run reaches. */
public final class Scene {

    static final boolean LONG = Seeds.isLongRun();
    static final long PATIENCE_S = 120;

    static final int SESSION_MS = 2000;
    /** Broker configs for {@link #member}. Sessions keep their default length, which a busy machine does not exceed. */
    static final Map<String, String> FREQUENT_HEARTBEATS = Map.of("group.consumer.min.heartbeat.interval.ms", "100",
            "group.consumer.heartbeat.interval.ms", "100");
    /** Broker configs for a load that tolerates the loss of members. */
    static final Map<String, String> SHORT_SESSIONS = Map.of("group.min.session.timeout.ms", "1000",
            "group.consumer.min.session.timeout.ms", "1000", "group.consumer.session.timeout.ms", String.valueOf(SESSION_MS),
            "group.consumer.min.heartbeat.interval.ms", "100", "group.consumer.heartbeat.interval.ms", "300");

    private Scene() {
    }

    static int count(int reduced, int full) {
        return LONG ? full : reduced;
    }

    static Properties properties(int port, String... more) {
        return properties("127.0.0.1:" + port, more);
    }

    static Properties properties(String bootstrap, String... more) {
        return EmbeddedBroker.clientProperties(bootstrap, more);
    }

    static void createTopic(int port, String topic, int partitions, Map<String, String> configs) throws Exception {
        try (Admin admin = Admin.create(properties(port))) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs))).all().get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    static KafkaProducer<byte[], byte[]> producer(int port, String... more) {
        return producer("127.0.0.1:" + port, more);
    }

    static KafkaProducer<byte[], byte[]> producer(String bootstrap, String... more) {
        return new KafkaProducer<>(properties(bootstrap, more), new ByteArraySerializer(), new ByteArraySerializer());
    }

    static KafkaConsumer<byte[], byte[]> consumer(int port, String... more) {
        return consumer("127.0.0.1:" + port, more);
    }

    static KafkaConsumer<byte[], byte[]> consumer(String bootstrap, String... more) {
        Properties properties = properties(bootstrap, "auto.offset.reset", "earliest", "enable.auto.commit", "false");
        for (int i = 0; i < more.length; i += 2) {
            properties.put(more[i], more[i + 1]);
        }
        return new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** A member of group "g" that reads topic "t". */
    static GroupMember member(int port, String protocol) {
        return protocol.equals("consumer") ? new GroupMember(port, "t", "group.id", "g", "group.protocol", "consumer")
                : new GroupMember(port, "t", "group.id", "g", "group.protocol", "classic", "heartbeat.interval.ms", "100");
    }

    static Future<RecordMetadata> send(KafkaProducer<byte[], byte[]> producer, TopicPartition partition, String value) {
        return producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, value.getBytes()));
    }

    static RecordMetadata get(Future<RecordMetadata> sent) throws Exception {
        return sent.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    /** Everything a partition holds, from its start to its end as of now. */
    static List<ConsumerRecord<byte[], byte[]>> readAll(int port, TopicPartition partition) {
        return readAll("127.0.0.1:" + port, partition);
    }

    static List<ConsumerRecord<byte[], byte[]>> readAll(String bootstrap, TopicPartition partition) {
        List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>();
        read(bootstrap, partition, all::add);
        return all;
    }

    /** Up to the end that the partition has now. */
    static void read(String bootstrap, TopicPartition partition, Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        try (KafkaConsumer<byte[], byte[]> consumer = consumer(bootstrap)) {
            read(consumer, partition, end(consumer, partition), reader);
        }
    }

    /** Likewise what was committed; waits until nothing before that end is undecided. */
    static void readCommitted(String bootstrap, TopicPartition partition, Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        try (KafkaConsumer<byte[], byte[]> all = consumer(bootstrap);
             KafkaConsumer<byte[], byte[]> committed = consumer(bootstrap, "isolation.level", "read_committed")) {
            read(committed, partition, end(all, partition), reader);
        }
    }

    private static long end(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition) {
        return consumer.endOffsets(List.of(partition), Duration.ofSeconds(PATIENCE_S)).get(partition);
    }

    private static void read(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, long end,
                             Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        long before = -1;
        long deadline = 0;
        for (long position = consumer.position(partition); position < end; position = consumer.position(partition)) {
            if (position > before) {
                before = position;
                deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
            } else if (System.nanoTime() > deadline) {
                throw new AssertionError("Read " + partition + " up to " + position + " and not to " + end);
            }
            consumer.poll(Duration.ofMillis(100)).forEach(reader);
        }
    }

    /** One partition of the topic in each log directory, in the order of the directories. */
    static List<TopicPartition> onePerDirectory(EmbeddedBroker broker, String topic, int partitions, List<Path> directories) {
        return directories.stream().map(dir -> {
            for (int i = 0; i < partitions; i++) {
                if (broker.broker().replicas().partition(topic, i).log().directory().path().equals(dir)) {
                    return new TopicPartition(topic, i);
                }
            }
            throw new AssertionError("No partition of " + topic + " is in " + dir);
        }).toList();
    }
}
