package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.SentRecord;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.testing.Wait;

/** Tests the console's operations that read, send and delete records, together with Kafka's producer. */
class RecordRequestsTest extends OperationsFixture {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @BeforeEach
    void createTopic() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get(30, TimeUnit.SECONDS);
    }

    private RecordOperations records() {
        return operations().records();
    }

    private RecordPage read(long from, int limit, boolean committed) throws Exception {
        return get(records().read(ANNA, new RecordQuery("orders", 0, from, limit, committed)));
    }

    private static List<String> values(RecordPage page) {
        return page.records().stream().map(StoredRecord::value)
                .map(value -> value == null ? null : new String(value, StandardCharsets.UTF_8)).toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "zstd"})
    void recordsAreReadInPages(String compression) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("compression.type", compression, "linger.ms", "100"),
                new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 10; i++) {
                ProducerRecord<String, String> record = new ProducerRecord<>("orders", 0, 1000L + i, i % 2 == 0 ? "k" + i : null,
                        i == 3 ? null : "v" + i);
                record.headers().add("trace", bytes("h" + i));
                producer.send(record);
            }
        }
        RecordPage page = read(2, 5, false);
        assertThat(values(page)).containsExactly("v2", null, "v4", "v5", "v6");
        assertThat(page.next()).isEqualTo(7);
        assertThat(page.end()).isEqualTo(10);
        StoredRecord first = page.records().get(0);
        assertThat(first.offset()).isEqualTo(2);
        assertThat(first.timestamp()).isEqualTo(Instant.ofEpochMilli(1002));
        assertThat(first.key()).isEqualTo(bytes("k2"));
        assertThat(first.headers()).hasSize(1).first().satisfies(header -> {
            assertThat(header.name()).isEqualTo("trace");
            assertThat(header.value()).isEqualTo(bytes("h2"));
        });
        assertThat(page.records().get(1)).satisfies(tombstone -> {
            assertThat(tombstone.key()).isNull();
            assertThat(tombstone.valueBytes()).isEqualTo(-1);
        });
        assertThat(values(read(page.next(), 100, false))).containsExactly("v7", "v8", "v9");
        assertThat(read(10, 100, false)).isEqualTo(new RecordPage(List.of(), 10, 10));
        assertThat(get(records().offsetAt(ANNA, "orders", 0, Instant.ofEpochMilli(1004)))).isEqualTo(4);
        assertThat(get(records().offsetAt(ANNA, "orders", 0, Instant.ofEpochMilli(2000)))).as("the log end offset").isEqualTo(10);
    }

    @Test
    void readCommittedSkipsAbortedRecords() throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("transactional.id", "t"), new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            for (String value : List.of("committed", "aborted", "again")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", 0, null, value));
                producer.flush();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", 0, null, "open")).get(30, TimeUnit.SECONDS);
            assertThat(values(read(0, 10, true))).containsExactly("committed", "again");
            assertThat(read(0, 10, true)).satisfies(page -> assertThat(page.next()).isEqualTo(page.end()).isEqualTo(6));
            assertThat(values(read(0, 10, false))).containsExactly("committed", "aborted", "again", "open");
            assertThat(get(records().offsets(ANNA, "orders", 0))).isEqualTo(new Offsets(0, 7, 6));
            producer.abortTransaction();
        }
    }

    /** A compressed batch of a megabyte on disk could take many megabytes of heap. */
    @Test
    void hugeValuesAreTruncated() throws Exception {
        byte[] huge = new byte[20 << 20];
        Arrays.fill(huge, (byte) 'x');
        admin.createTopics(List.of(new NewTopic("bombs", 1, (short) 1).configs(Map.of("max.message.bytes", "1000000"))))
                .all().get(30, TimeUnit.SECONDS);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(broker.properties("compression.type", "zstd",
                "max.request.size", "100000000", "buffer.memory", "100000000"), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("bombs", huge)).get(30, TimeUnit.SECONDS);
            producer.send(new ProducerRecord<>("bombs", bytes("small"))).get(30, TimeUnit.SECONDS);
        }
        RecordPage page = get(records().read(ANNA, new RecordQuery("bombs", 0, 0, 10, false)));
        assertThat(page.records()).hasSize(2);
        assertThat(page.records().get(0).value()).hasSize(RecordQuery.MAX_FIELD_BYTES);
        assertThat(page.records().get(0).valueBytes()).isEqualTo(huge.length);
        assertThat(page.records().get(1).value()).isEqualTo(bytes("small"));
    }

    @Test
    void aKeyMapsToTheSamePartitionAsInKafkasProducer() throws Exception {
        admin.createTopics(List.of(new NewTopic("wide", 7, (short) 1))).all().get(30, TimeUnit.SECONDS);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            for (String key : List.of("a", "b", "c", "d")) {
                RecordMetadata byProducer = producer.send(new ProducerRecord<>("wide", key, "kafka's")).get(30, TimeUnit.SECONDS);
                SentRecord byConsole = get(records().send(ANNA, "wide", new NewRecord(-1, Instant.ofEpochMilli(5), bytes(key), bytes("ours"),
                        List.of(new Header("h", null)))));
                assertThat(byConsole).isEqualTo(new SentRecord(byProducer.partition(), byProducer.offset() + 1));
                StoredRecord stored = get(records().read(ANNA,
                        new RecordQuery("wide", byConsole.partition(), byConsole.offset(), 1, true))).records().get(0);
                assertThat(stored.value()).isEqualTo(bytes("ours"));
                assertThat(stored.timestamp()).isEqualTo(Instant.ofEpochMilli(5));
                assertThat(stored.headers()).isEqualTo(List.of(new Header("h", null)));
            }
        }
        assertThat(audit.messages()).filteredOn(line -> line.startsWith("Produce")).as("the operator's records, not those of the client").hasSize(4)
                .allMatch(line -> line.matches("Produce" + BY_ANNA + "done \"wide-\\d at offset \\d\""));
    }

    @Test
    void purgingARepartitionTopicIsNotAudited() throws Exception {
        admin.createTopics(List.of(new NewTopic("app-count-repartition", 1, (short) 1))).all().get(30, TimeUnit.SECONDS);
        admin.deleteRecords(Map.of(new TopicPartition("app-count-repartition", 0), RecordsToDelete.beforeOffset(0))).all().get(30, TimeUnit.SECONDS);
        assertThat(audit.messages()).noneMatch(line -> line.startsWith("DeleteRecords"));
    }

    @Test
    void recordsAreDeleted() throws Exception {
        for (int i = 0; i < 4; i++) {
            get(records().send(ANNA, "orders", new NewRecord(0, null, null, bytes("v" + i), List.of())));
        }
        assertThat(get(records().deleteBefore(ANNA, "orders", 0, 3))).isEqualTo(3);
        assertThat(admin.listOffsets(Map.of(ORDERS, OffsetSpec.earliest())).partitionResult(ORDERS).get(30, TimeUnit.SECONDS).offset()).isEqualTo(3);
        assertThat(audit.messages()).last().isEqualTo("DeleteRecords" + BY_ANNA + "done \"orders-0 before 3\"");
        assertFails(records().read(ANNA, new RecordQuery("orders", 0, 0, 1, false)), "OFFSET_OUT_OF_RANGE",
                "Partition orders-0 can't be read from offset 0: " + Errors.OFFSET_OUT_OF_RANGE.message());
        assertFails(records().deleteBefore(ANNA, "orders", 0, 9), "OFFSET_OUT_OF_RANGE",
                "Records of partition orders-0 can't be deleted: Offset 9 is beyond the end of the partition");
    }

    @Test
    void aDeletionThatAnOpenTransactionPreventsNamesThatReason() throws Exception {
        get(records().send(ANNA, "orders", new NewRecord(0, null, null, bytes("plain"), List.of())));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("transactional.id", "t"), new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "open")).get(30, TimeUnit.SECONDS);
            assertFails(records().deleteBefore(ANNA, "orders", 0, 2), "OFFSET_OUT_OF_RANGE",
                    "Records of partition orders-0 can't be deleted: An open transaction holds back the records from offset 1 on");
        }
    }

    @Test
    void unknownPartitionsAndOversizedPagesAreRefused() {
        assertFails(records().offsets(ANNA, "bills", 0), "UNKNOWN_TOPIC_OR_PARTITION",
                "The offsets of partition bills-0 can't be read: There is no topic bills");
        assertFails(records().offsets(ANNA, "orders", 1), "UNKNOWN_TOPIC_OR_PARTITION",
                "The offsets of partition orders-1 can't be read: Topic orders has no partition 1: it has 1 partition(s), numbered from 0");
        assertThatThrownBy(() -> new RecordQuery("orders", 0, 0, 1001, false)).hasMessage("The page size must be from 1 to 1000 records, not 1001");
    }

    /** Copied fetch data must be released whether or not the caller takes the result. Otherwise all fetches would eventually stall. */
    @Test
    void cancelledReadsReleaseTheirBuffers() throws Exception {
        get(records().send(ANNA, "orders", new NewRecord(0, null, null, new byte[100_000], List.of())));
        IntStream.range(0, 50).forEach(i -> records().read(ANNA, new RecordQuery("orders", 0, 0, 1, false)).toCompletableFuture().cancel(false));
        read(0, 1, false);
        Wait.untilAsserted("the copied bytes are released", () -> {
            java.io.ByteArrayOutputStream metrics = new java.io.ByteArrayOutputStream();
            broker.broker().metrics().scrape(metrics, null);
            assertThat(metrics.toString(StandardCharsets.UTF_8)).contains("milena_fetch_copied_bytes 0.0");
        });
    }
}
