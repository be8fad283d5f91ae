package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.milena.broker.testing.Tiering;
import org.milena.testing.Wait;

/** One partition of a tiered topic, as Kafka's clients see it. Each record has 10 KB, so about 100 fill a segment, and its offset as its key. */
final class TieredTopic implements AutoCloseable {

    static final long FIRST_TIMESTAMP = 1_700_000_000_000L;

    private static final int VALUE_BYTES = 10_000;

    final TopicPartition partition;
    final Admin admin;
    private final Properties client;

    TieredTopic(Properties client, String name) {
        this.client = client;
        this.partition = new TopicPartition(name, 0);
        this.admin = Admin.create(client);
    }

    TieredTopic create(List<Integer> replicas, String... configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(partition.topic(), Map.of(0, replicas)).configs(Tiering.topicConfigs(configs)))).all().get();
        return this;
    }

    /** Appends the records that should get these offsets. Their values depend on the offset and the origin. */
    void produce(long from, long end, int origin) throws Exception {
        try (KafkaProducer<Long, byte[]> producer = new KafkaProducer<>(client, new LongSerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> sent = LongStream.range(from, end).mapToObj(offset ->
                    producer.send(new ProducerRecord<>(partition.topic(), 0, FIRST_TIMESTAMP + offset, offset, value(offset, origin)))).toList();
            for (int i = 0; i < sent.size(); i++) {
                assertThat(sent.get(i).get().offset()).isEqualTo(from + i);
            }
        }
    }

    void produce(long from, long end) throws Exception {
        produce(from, end, 0);
    }

    private static byte[] value(long offset, int origin) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(offset << Byte.SIZE | origin).nextBytes(value);
        return value;
    }

    /** A consumer that fails instead of resetting its position. */
    KafkaConsumer<Long, byte[]> consumerAt(long offset) {
        Properties properties = new Properties();
        properties.putAll(client);
        properties.putAll(Map.of("auto.offset.reset", "none", "fetch.max.wait.ms", "50"));
        KafkaConsumer<Long, byte[]> consumer = new KafkaConsumer<>(properties, new LongDeserializer(), new ByteArrayDeserializer());
        consumer.assign(List.of(partition));
        consumer.seek(partition, offset);
        return consumer;
    }

    void assertRecords(long from, long end) {
        assertRecords(from, end, 0);
    }

    void assertRecords(long from, long end, int origin) {
        try (KafkaConsumer<Long, byte[]> consumer = consumerAt(from)) {
            assertRecords(consumer, from, end, origin);
        }
    }

    static void assertRecords(KafkaConsumer<Long, byte[]> consumer, long from, long end, int origin) {
        AtomicLong next = new AtomicLong(from);
        Wait.until("the records up to offset " + end, Wait.TIMEOUT, () -> {
            for (ConsumerRecord<Long, byte[]> record : consumer.poll(Duration.ofMillis(50))) {
                if (next.get() < end) {
                    assertThat(record.offset()).isEqualTo(next.getAndIncrement()).isEqualTo(record.key());
                    assertThat(Arrays.equals(record.value(), value(record.offset(), origin))).as("the value at %d", record.offset()).isTrue();
                }
            }
            return next.get() == end;
        }, next::get);
    }

    long offset(OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
    }

    void configure(String... configs) throws Exception {
        alter(new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()), configs);
    }

    void configureBrokers(String... configs) throws Exception {
        alter(new ConfigResource(ConfigResource.Type.BROKER, ""), configs);
    }

    private void alter(ConfigResource resource, String... configs) throws Exception {
        admin.incrementalAlterConfigs(Map.of(resource, IntStream.range(0, configs.length / 2)
                .mapToObj(i -> new AlterConfigOp(new ConfigEntry(configs[2 * i], configs[2 * i + 1]), AlterConfigOp.OpType.SET)).toList()))
                .all().get();
    }

    @Override
    public void close() {
        admin.close();
    }
}
