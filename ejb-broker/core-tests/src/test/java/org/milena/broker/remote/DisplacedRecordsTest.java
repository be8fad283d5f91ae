package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.milena.testing.DisplacedObjects.ID;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.DisplacedStatus;
import org.milena.broker.api.operation.DisplacedStatus.Range;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordCursor;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.SkippingClock;
import org.milena.broker.testing.Tiering;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.testing.DisplacedObjects;
import org.milena.testing.Wait;

/** An operator lists, exports and discards displaced records. */
class DisplacedRecordsTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.APPLICATION, null);
    private static final String TOPIC = "orders";
    /** In the middle of the first batch. */
    private static final long FIRST_OFFSET = 2;
    private static final int MANY_HEADERS = 150;

    @TempDir
    Path dir;

    private final long nowMs = System.currentTimeMillis();
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Sent> committed = new ArrayList<>();

    private record Sent(ProducerRecord<byte[], byte[]> record, Future<RecordMetadata> result) {
    }

    @Test
    void recordsAreListedExportedAndDiscardedThroughAnotherBroker() throws Exception {
        Map<String, String> configs = Tiering.brokerConfigs(dir.resolve("bucket"), "milena.segment.cache.bytes", "0",
                "transaction.state.log.num.partitions", "1");
        try (Brokers brokers = new Brokers(dir, id -> configs, new UnsyncedDisk());
             TieredTopic topic = new TieredTopic(brokers.properties(), TOPIC).create(List.of(2), "min.insync.replicas", "1")) {
            EmbeddedBroker console = brokers.broker(1);
            EmbeddedBroker leader = brokers.broker(2);
            TopicOperations topics = console.broker().operations().topics();
            produceTransactions(brokers);
            long end = Tiering.awaitOffloaded(leader, topic.partition);
            assertThat(join(topics.displaced(ANNA, TOPIC))).isEqualTo(DisplacedStatus.NONE);

            var image = leader.broker().metadata().image();
            List<Path> objects = DisplacedObjects.create(dir.resolve("bucket"), image.clusterId(), image.topic(TOPIC).id().toString(), FIRST_OFFSET);
            long bytes = leader.broker().remoteLogs().status(topic.partition).orElseThrow().remoteBytes();
            fillSegment(brokers);
            Range range = new Range(0, ID, FIRST_OFFSET, end, bytes, objects.size(), DisplacedObjects.SINCE);
            Wait.untilAsserted("the list", () -> assertThat(join(topics.displaced(ANNA, TOPIC)).ranges()).containsExactly(range));

            assertExport(topics);
            assertThat(join(topics.displaced(ANNA, TOPIC)).ranges()).as("after the export").containsExactly(range);
            assertDamageFailsTheExport(topics, objects.get(1));
            assertAnotherProblemHidesNoAlert(brokers, bytes);

            assertFails(topics.exportDisplaced(ANNA, TOPIC, 0, "0".repeat(16)), "RESOURCE_NOT_FOUND");
            assertFails(topics.discardDisplaced(ANNA, TOPIC, 0, "42"), "INVALID_REQUEST");
            Wait.untilAsserted("the discard", () -> assertThat(topics.discardDisplaced(ANNA, TOPIC, 0, ID)).succeedsWithin(Wait.TIMEOUT));
            assertThat(join(topics.displaced(ANNA, TOPIC))).isEqualTo(DisplacedStatus.NONE);
            assertFails(topics.discardDisplaced(ANNA, TOPIC, 0, ID), "RESOURCE_NOT_FOUND");
            assertThat(metrics(leader)).contains("milena_remote_log_displaced_bytes{topic=\"orders\"} 0.0");
            Wait.untilAsserted("the audit", () -> assertThat(console.broker().access().trail()
                    .search(ANNA, new Query(ID, null, null, Long.MAX_VALUE, 100))).filteredOn(entry -> entry.result().equals("done"))
                    .extracting(entry -> entry.after()).containsExactly("discarded", "export begun", "export begun"));

            brokers.stop(2);
            Wait.untilAsserted("the partition is unknown",
                    () -> assertThat(join(topics.displaced(ANNA, TOPIC))).isEqualTo(new DisplacedStatus(List.of(), List.of(0))));
        }
    }

    @Test
    void theExportHasTheRecordsThatARestoredLeaderHasDisplaced() throws Exception {
        InMemoryMetadataStore database = new InMemoryMetadataStore();
        SkippingClock clock = new SkippingClock();
        Path bucket = dir.resolve("bucket");
        Path data = dir.resolve("data");
        Map<String, String> configs = Tiering.brokerConfigs(bucket);
        try (EmbeddedBroker broker = EmbeddedBroker.start(data, database, configs, Thread::new, clock);
             TieredTopic topic = new TieredTopic(broker.properties(), TOPIC).create(List.of(1))) {
            topic.produce(0, 50);
        }
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, dir.resolve("backup").resolve(data.relativize(file)));
            }
        }
        long end;
        try (EmbeddedBroker broker = EmbeddedBroker.start(data, database, configs, Thread::new, clock);
             TieredTopic topic = new TieredTopic(broker.properties(), TOPIC)) {
            topic.produce(50, 250);
            end = Tiering.awaitOffloaded(broker, topic.partition);
        }
        Files.move(data, dir.resolve("lost"));
        Files.move(dir.resolve("backup"), data);
        Files.move(bucket, dir.resolve("unmounted"));
        try (EmbeddedBroker broker = EmbeddedBroker.start(data, database, configs, Thread::new, clock);
             TieredTopic topic = new TieredTopic(broker.properties(), TOPIC)) {
            Wait.until("the failure", () -> broker.broker().remoteLogs().partitionProblems().containsKey(topic.partition));
            clock.skip(HistoryCheck.PATIENCE_MS);
            topic.produce(50, 60, 1);
            Files.move(dir.resolve("unmounted"), bucket);
            TopicOperations topics = broker.broker().operations().topics();
            Range range = Wait.forValue("the displacement", () -> join(topics.displaced(ANNA, TOPIC)).ranges(), found -> !found.isEmpty()).get(0);

            assertThat(List.of(range.firstOffset(), range.endOffset())).containsExactly(50L, end);
            try (RecordCursor cursor = join(topics.exportDisplaced(ANNA, TOPIC, 0, range.id()))) {
                for (long offset = 50; offset < end; offset++) {
                    assertThat(cursor.next()).extracting(StoredRecord::offset, record -> ByteBuffer.wrap(record.key()).getLong(),
                            StoredRecord::valueBytes).containsExactly(offset, offset, 10_000);
                }
                assertThat(cursor.next()).isNull();
            }
            Wait.untilAsserted("the discard", () -> assertThat(topics.discardDisplaced(ANNA, TOPIC, 0, range.id())).succeedsWithin(Wait.TIMEOUT));
            Wait.until("the alert ends", () -> broker.broker().remoteLogs().partitionProblems().isEmpty());
            topic.assertRecords(0, 50);
            topic.assertRecords(50, 60, 1);
        }
    }

    /** The aborted transaction spans objects. One record exceeds each limit at which the console truncates. */
    private void produceTransactions(Brokers brokers) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = producer(brokers, "transactional.id", "tx", "linger.ms", "60000", "compression.type", "gzip",
                "max.request.size", "4000000")) {
            producer.initTransactions();
            producer.beginTransaction();
            IntStream.range(0, 5).forEach(i -> committed.add(send(producer, i == 3 ? null : bytes(10))));
            producer.flush();
            producer.commitTransaction();

            producer.beginTransaction();
            IntStream.range(0, 3).forEach(i -> send(producer, bytes(600_000)));
            producer.flush();
            producer.abortTransaction();

            producer.beginTransaction();
            ProducerRecord<byte[], byte[]> large = new ProducerRecord<>(TOPIC, 0, nowMs, null, new byte[2_000_000]);
            IntStream.range(0, MANY_HEADERS).forEach(i -> large.headers().add("h" + i, i == 0 ? null : bytes(i == 1 ? 20_000 : 3)));
            committed.add(new Sent(large, producer.send(large)));
            producer.flush();
            producer.commitTransaction();
        }
        fillSegment(brokers);
    }

    /** Closes the active segment. Only the last record stays in the new one. */
    private void fillSegment(Brokers brokers) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = producer(brokers)) {
            for (int i = 0; i < 2; i++) {
                Sent sent = send(producer, bytes(600_000));
                sent.result().get();
                committed.add(sent);
            }
        }
    }

    private static KafkaProducer<byte[], byte[]> producer(Brokers brokers, String... configs) {
        return new KafkaProducer<>(brokers.properties(configs), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private Sent send(KafkaProducer<byte[], byte[]> producer, byte[] value) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(TOPIC, 0, nowMs - random.nextInt(1_000), bytes(4), value);
        return new Sent(record, producer.send(record));
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private void assertExport(TopicOperations topics) throws Exception {
        List<Sent> expected = committed.subList((int) FIRST_OFFSET, committed.size() - 3); // the last three were not uploaded before
        try (RecordCursor cursor = join(topics.exportDisplaced(ANNA, TOPIC, 0, ID))) {
            for (Sent sent : expected) {
                StoredRecord record = cursor.next();
                assertThat(record.offset()).isEqualTo(sent.result().get().offset());
                assertThat(record.timestamp().toEpochMilli()).isEqualTo(sent.record().timestamp());
                assertThat(record.key()).isEqualTo(sent.record().key());
                assertThat(record.value()).isEqualTo(sent.record().value());
                assertThat(record.headers()).extracting(header -> tuple(header.name(), header.value())).containsExactlyElementsOf(
                        List.of(sent.record().headers().toArray()).stream().map(header -> tuple(header.key(), header.value())).toList());
            }
            assertThat(cursor.next()).isNull();
        }
    }

    private static void assertDamageFailsTheExport(TopicOperations topics, Path object) throws IOException {
        byte[] intact = Files.readAllBytes(object);
        Files.write(object, new byte[intact.length]);
        try (RecordCursor cursor = join(topics.exportDisplaced(ANNA, TOPIC, 0, ID))) {
            for (long offset = FIRST_OFFSET; offset < 5; offset++) {
                assertThat(cursor.next().offset()).isEqualTo(offset);
            }
            assertThatThrownBy(cursor::next).isInstanceOf(OperationException.class).hasMessageContaining(object.getFileName().toString());
            Files.write(object, intact);
            assertThatThrownBy(cursor::next).as("a failed export does not continue").isInstanceOf(OperationException.class);
        }
    }

    private void assertAnotherProblemHidesNoAlert(Brokers brokers, long bytes) throws Exception {
        EmbeddedBroker leader = brokers.broker(2);
        leader.bucket().failAll();
        fillSegment(brokers);
        Wait.until("the failed upload", () -> leader.broker().remoteLogs().partitionProblems().values().stream()
                .anyMatch(problem -> problem.kind() == RemoteProblem.Kind.BUCKET));
        assertThat(metrics(leader)).contains("milena_remote_log_partition_problems{kind=\"displaced\"} 1.0",
                "milena_remote_log_displaced_bytes{topic=\"orders\"} " + (double) bytes);
        TopicOperations topics = brokers.broker(3).broker().operations().topics();
        assertThat(join(topics.tieredStorage(ANNA, NameLimits.NONE)).alerts()).filteredOn(alert -> alert.kind() == ProblemKind.DISPLACED)
                .flatExtracting(Alert::examples).containsExactly("orders-0");
        assertFails(topics.discardDisplaced(ANNA, TOPIC, 0, ID), "KAFKA_STORAGE_ERROR");
        leader.bucket().recover();
    }

    private static void assertFails(CompletionStage<?> operation, String error) {
        assertThatThrownBy(() -> join(operation)).cause()
                .isInstanceOfSatisfying(OperationException.class, failure -> assertThat(failure.error()).as(failure.getMessage()).isEqualTo(error));
    }

    private static <T> T join(CompletionStage<T> operation) {
        return operation.toCompletableFuture().join();
    }

    private static List<String> metrics(EmbeddedBroker broker) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(out, "text/plain");
        return out.toString(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("milena_remote_log_")).toList();
    }
}
