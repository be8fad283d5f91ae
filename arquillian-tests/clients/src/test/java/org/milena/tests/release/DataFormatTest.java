package org.milena.tests.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.milena.client.Cluster;
import org.milena.client.ResourceManager;
import org.milena.testing.Wait;
import org.milena.tests.broker.Standalone;

/**
 * Starts a broker on a data directory of format 1, as release 0.1 left it when it was killed: logs, internal topics, metadata database and configs.
 * {@link ReleaseWriter} wrote the data.
 */
class DataFormatTest {

    private static Standalone server;
    private static Admin admin;

    @BeforeAll
    static void open() throws IOException {
        server = new Standalone("format-1", DataFormatTest::unpack);
        admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()));
    }

    @AfterAll
    static void close() throws IOException {
        if (server != null) {
            admin.close();
            server.close();
        }
    }

    private static void unpack(Path data) {
        try (InputStream resource = DataFormatTest.class.getResourceAsStream("/release/format-1.zip");
             ZipInputStream zip = new ZipInputStream(resource)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void topicsExistAndDeletedTopicsStayDeleted() throws Exception {
        assertThat(admin.listTopics().names().get())
                .containsExactlyInAnyOrder("codecs", "segmented", "compacted", "accounts", "doubted", "busy", "again");
        assertThat(read("again", false)).extracting(ConsumerRecord::value).containsExactly("of the second topic");
    }

    @Test
    void recordsOfEachCodecAreIntact() {
        List<ConsumerRecord<String, String>> read = read("codecs", false);

        assertThat(read).hasSize(Released.CODECS.size() * Released.RECORDS_PER_CODEC);
        for (String codec : Released.CODECS) {
            List<List<Object>> written = IntStream.range(0, Released.RECORDS_PER_CODEC).mapToObj(i -> Released.record(codec, i))
                    .map(record -> fields(record.partition(), record.timestamp(), record.key(), record.value(), record.headers())).toList();
            assertThat(read.stream().filter(record -> record.key().startsWith(codec))
                    .map(record -> fields(record.partition(), record.timestamp(), record.key(), record.value(), record.headers())))
                    .containsExactlyInAnyOrderElementsOf(written);
        }
    }

    private static List<Object> fields(int partition, long timestamp, String key, String value, Headers headers) {
        return List.of(partition, timestamp, key, value, new String(headers.lastHeader("number").value(), StandardCharsets.UTF_8));
    }

    @Test
    void logsWithManySegmentsAreIntact() {
        assertThat(read("segmented", false)).extracting(ConsumerRecord::key)
                .containsExactlyElementsOf(IntStream.range(0, Released.SEGMENTED_RECORDS).mapToObj(i -> "s" + i).toList());
        List<ConsumerRecord<String, String>> busy = read("busy", false);
        assertThat(busy).isNotEmpty().extracting(ConsumerRecord::value)
                .containsExactlyElementsOf(IntStream.range(0, busy.size()).mapToObj(Integer::toString).toList());
    }

    @Test
    void theCompactedTopicHasTheLastValueOfEachKey() {
        Map<String, String> last = new HashMap<>();
        read("compacted", false).forEach(record -> last.put(record.key(), record.value()));

        assertThat(last.keySet()).hasSize(Released.COMPACTED_KEYS);
        assertThat(last.get("k0")).isNull();
        for (int key = 1; key < Released.COMPACTED_KEYS; key++) {
            assertThat(last.get("k" + key)).startsWith(Released.SEGMENTED_RECORDS - Released.COMPACTED_KEYS + key + "y");
        }
    }

    @Test
    void transactionsKeepTheirOutcomeAndANewProducerAbortsTheOpenOne() throws Exception {
        try (KafkaProducer<String, String> successor = Released.producer(server.bootstrap(), Map.of("transactional.id", "absent"))) {
            successor.initTransactions();
            successor.beginTransaction();
            successor.send(new ProducerRecord<>("accounts", 0, null, null, "of the successor"));
            successor.flush();
            successor.commitTransaction();
        }
        awaitCommitted("accounts", "committed", "of the successor");
    }

    @Test
    void theTransactionManagerFindsItsPreparedBranchAndCommitsIt() throws Exception {
        assertThat(read("doubted", true)).isEmpty();

        try (Cluster connector = Released.connector(server.bootstrap())) {
            ResourceManager manager = Released.resourceManager("second");
            Xid[] prepared = manager.recover(connector);
            assertThat(prepared).hasSize(1);
            assertThat(prepared[0].getGlobalTransactionId()).containsExactly(1, 2, 3);
            manager.commit(connector, prepared[0], false);
        }
        awaitCommitted("doubted", "in doubt");
    }

    @Test
    void groupsKeepTheirCommittedOffsets() throws Exception {
        TopicPartition first = new TopicPartition("codecs", 0);
        assertThat(committed("classic").get(first).offset()).isEqualTo(7);
        assertThat(committed("classic").get(first).metadata()).isEqualTo("of classic");
        assertThat(committed("modern").get(first).offset()).isEqualTo(8);
        assertThat(committed("transactional").get(first).offset()).isEqualTo(5);
        assertThat(committed("bare").get(new TopicPartition("codecs", 1)).metadata()).isEqualTo("by hand");
    }

    private static Map<TopicPartition, OffsetAndMetadata> committed(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get(60, TimeUnit.SECONDS);
    }

    @Test
    void topicGroupAndBrokerConfigsArePreserved() throws Exception {
        assertThat(config(ConfigResource.Type.TOPIC, "accounts", "max.message.bytes")).isEqualTo("2000000");
        assertThat(config(ConfigResource.Type.TOPIC, "accounts", "retention.ms")).isEqualTo("-1");
        assertThat(config(ConfigResource.Type.GROUP, "modern", "consumer.session.timeout.ms")).isEqualTo("50000");
        assertThat(config(ConfigResource.Type.BROKER, "1", "offsets.retention.minutes")).isEqualTo("2147483647");
    }

    private static String config(ConfigResource.Type type, String name, String key) throws Exception {
        ConfigResource resource = new ConfigResource(type, name);
        return admin.describeConfigs(Set.of(resource)).all().get(60, TimeUnit.SECONDS).get(resource).get(key).value();
    }

    /** Waits for the records to become visible, because the transaction markers are written after the response to a commit. */
    private static void awaitCommitted(String topic, String... values) {
        Wait.untilAsserted("the records of " + topic, () -> assertThat(read(topic, true)).extracting(ConsumerRecord::value).containsExactly(values));
    }

    /** Reads all records from the log start offset to the current end offset. */
    private static List<ConsumerRecord<String, String>> read(String topic, boolean readCommitted) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", server.bootstrap(),
                "isolation.level", readCommitted ? "read_committed" : "read_uncommitted"), new StringDeserializer(), new StringDeserializer())) {
            return org.milena.tests.broker.Cluster.readAll(consumer, topic);
        }
    }
}
