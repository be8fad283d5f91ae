package org.milena.tests.release;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.milena.client.Cluster;
import org.milena.client.ResourceManager;
import org.milena.connector.OutboundRecord;

/**
 * Writes the data of a release for {@link DataFormatTest}. The argument is the address of a broker that has no other clients. At the end, the program
 * keeps producing to topic {@code busy}, and the broker must be killed while it does.
 */
public final class ReleaseWriter {

    private final String bootstrap;
    private final Admin admin;

    private ReleaseWriter(String bootstrap) {
        this.bootstrap = bootstrap;
        this.admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    public static void main(String[] arguments) throws Exception {
        ReleaseWriter writer = new ReleaseWriter(arguments[0]);
        writer.createTopicsAndConfigs();
        writer.writeRecords();
        writer.deleteAndRecreateTopics();
        writer.commitGroupOffsets();
        writer.writeTransactions();
        writer.leaveBranchInDoubt();
        writer.awaitCompaction();
        System.out.println("Written. Kill the broker now.");
        writer.produceUntilKilled();
    }

    private void createTopicsAndConfigs() throws Exception {
        alter(ConfigResource.Type.BROKER, "", "log.retention.ms", "-1");
        create("codecs", 2, Map.of("message.timestamp.type", "CreateTime"));
        create("segmented", 1, Map.of("segment.bytes", "1048576", "compression.type", "uncompressed"));
        create("compacted", 1, Map.of("cleanup.policy", "compact", "segment.bytes", "1048576", "min.cleanable.dirty.ratio", "0.01"));
        create("accounts", 1, Map.of());
        create("doubted", 1, Map.of());
        create("busy", 1, Map.of());
        alter(ConfigResource.Type.TOPIC, "accounts", "max.message.bytes", "2000000");
        alter(ConfigResource.Type.GROUP, "modern", "consumer.session.timeout.ms", "50000");
    }

    private void create(String topic, int partitions, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Optional.of(partitions), Optional.empty()).configs(configs))).all().get();
    }

    private void alter(ConfigResource.Type type, String name, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    private void writeRecords() {
        for (String codec : Released.CODECS) {
            try (KafkaProducer<String, String> producer = Released.producer(bootstrap, Map.of("compression.type", codec, "linger.ms", 50))) {
                for (int i = 0; i < Released.RECORDS_PER_CODEC; i++) {
                    producer.send(Released.record(codec, i));
                }
            }
        }
        try (KafkaProducer<String, String> producer = Released.producer(bootstrap, Map.of())) {
            for (int i = 0; i < Released.SEGMENTED_RECORDS; i++) {
                producer.send(new ProducerRecord<>("segmented", 0, null, "s" + i, "x".repeat(1000)));
                producer.send(new ProducerRecord<>("compacted", 0, null, "k" + i % Released.COMPACTED_KEYS, i + "y".repeat(1000)));
            }
            producer.send(new ProducerRecord<>("compacted", 0, "k0", null));
        }
    }

    private void deleteAndRecreateTopics() throws Exception {
        create("deleted", 1, Map.of());
        create("again", 3, Map.of());
        send("deleted", "gone");
        send("again", "of the first topic");
        admin.deleteTopics(List.of("deleted", "again")).all().get();
        create("again", 1, Map.of());
        send("again", "of the second topic");
    }

    private void send(String topic, String value) {
        try (KafkaProducer<String, String> producer = Released.producer(bootstrap, Map.of())) {
            producer.send(new ProducerRecord<>(topic, 0, null, null, value));
        }
    }

    private void commitGroupOffsets() throws Exception {
        commit("classic", Map.of("group.instance.id", "first"), 7);
        commit("modern", Map.of("group.protocol", "consumer"), 8);
        admin.alterConsumerGroupOffsets("bare", Map.of(new TopicPartition("codecs", 1), new OffsetAndMetadata(9, "by hand"))).all().get();
    }

    private void commit(String group, Map<String, Object> overrides, long offset) {
        Map<String, Object> configs = new HashMap<>(Map.of("bootstrap.servers", bootstrap, ConsumerConfig.GROUP_ID_CONFIG, group,
                "enable.auto.commit", "false"));
        configs.putAll(overrides);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("codecs"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(100));
            }
            consumer.commitSync(Map.of(new TopicPartition("codecs", 0), new OffsetAndMetadata(offset, "of " + group)));
        }
    }

    @SuppressWarnings("removal") // There is no consumer that could supply the group's metadata.
    private void writeTransactions() throws Exception {
        try (KafkaProducer<String, String> producer = Released.producer(bootstrap, Map.of("transactional.id", "teller"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("accounts", 0, null, null, "committed"));
            producer.sendOffsetsToTransaction(Map.of(new TopicPartition("codecs", 0), new OffsetAndMetadata(5)),
                    new ConsumerGroupMetadata("transactional"));
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("accounts", 0, null, null, "aborted"));
            producer.flush();
            producer.abortTransaction();
        }
        KafkaProducer<String, String> open = Released.producer(bootstrap, Map.of("transactional.id", "absent", "transaction.timeout.ms", 900_000));
        open.initTransactions();
        open.beginTransaction();
        open.send(new ProducerRecord<>("accounts", 0, null, null, "open")).get(); // The transaction is left open for the broker to abort.
    }

    private void leaveBranchInDoubt() throws Exception {
        Cluster connector = Released.connector(bootstrap);
        ResourceManager manager = Released.resourceManager("first");
        Xid xid = new FixedXid();
        manager.begin(connector, xid, 60_000).send(List.of(OutboundRecord.to("doubted").partition(0).value("in doubt")));
        if (manager.prepare(connector, xid) != XAResource.XA_OK) {
            throw new IllegalStateException("Not prepared");
        }
    }

    /** Waits until the log cleaner has removed at least the first quarter of topic {@code compacted}. */
    private void awaitCompaction() throws Exception {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", bootstrap), new StringDeserializer(),
                new StringDeserializer())) {
            TopicPartition partition = new TopicPartition("compacted", 0);
            consumer.assign(List.of(partition));
            long first = 0;
            while (first < Released.SEGMENTED_RECORDS / 4) {
                consumer.seek(partition, 0);
                first = consumer.poll(Duration.ofSeconds(5)).iterator().next().offset();
                TimeUnit.MILLISECONDS.sleep(200);
            }
        }
    }

    private void produceUntilKilled() {
        try (KafkaProducer<String, String> producer = Released.producer(bootstrap, Map.of("linger.ms", 5))) {
            for (int i = 0; ; i++) {
                producer.send(new ProducerRecord<>("busy", 0, null, null, Integer.toString(i)));
                if (i % 100 == 0) {
                    producer.flush();
                }
            }
        }
    }

    private record FixedXid() implements Xid {

        @Override
        public int getFormatId() {
            return 131_077;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return new byte[] {1, 2, 3};
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {4, 5};
        }
    }
}
