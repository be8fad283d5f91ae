package org.milena.broker.backup.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.backup.topic.RestoreScene.OPERATOR;
import static org.milena.broker.backup.topic.RestoreScene.send;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.api.TopicRestores.Job;
import org.milena.broker.api.TopicRestores.Presence;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RestoredBatches;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.TopicRestore;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.platform.Resources;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.FaultyBucket;
import org.milena.broker.testing.PreparedBranches;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.jms.DestinationKind;
import org.milena.testing.Wait;

/** Restores of single topics on one standalone broker, each test with its own topics. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TopicRestoreTest {

    private static final long INTERVAL_MS = 50;

    private final FaultyAccessStore users = FaultyAccessStore.withAdministrator("anna");
    private Path root;
    private Path directory;
    private InMemoryMetadataStore store;
    private EmbeddedBroker broker;
    private RestoreScene scene;
    private Admin admin;

    @BeforeAll
    void prepare(@TempDir Path temporary) throws IOException {
        root = temporary;
        startAnew(INTERVAL_MS);
    }

    /** With an empty bucket and no topics. */
    private void startAnew(long intervalMs) throws IOException {
        if (broker != null) {
            stop();
        }
        directory = Files.createTempDirectory(root, "site");
        store = new InMemoryMetadataStore();
        start(intervalMs);
    }

    private void start(long intervalMs) throws IOException {
        Map<String, String> configs = RestoreScene.configs(directory.resolve("bucket"));
        configs.putAll(Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "true", RemoteStorageKeys.TASK_INTERVAL_MS, "20", "log.cleaner.backoff.ms", "20",
                BackupKeys.INTERVAL_MS, String.valueOf(intervalMs)));
        broker = EmbeddedBroker.startWithUsers(directory.resolve("broker"), store, configs, users);
        scene = new RestoreScene(broker, directory.resolve("bucket"));
        admin = Admin.create(broker.properties());
    }

    @AfterAll
    void stop() {
        admin.close();
        broker.close();
    }

    private void create(String name, int partitions, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(configs))).all().get();
    }

    private void delete(String name) throws Exception {
        admin.deleteTopics(List.of(name)).all().get();
    }

    private MetadataImage image() {
        return broker.broker().metadata().image();
    }

    private PartitionLog log(String topic, int partition) {
        return broker.broker().logs().log(new TopicPartition(topic, partition)).orElseThrow();
    }

    private Optional<TopicRestores.Topic> listed(Instant at, String name) {
        return scene.restores().topics(OPERATOR, at).toCompletableFuture().join().topics().stream().filter(topic -> topic.name().equals(name))
                .findAny();
    }

    private void assertRefused(String point, String topic, String name, String error, String message) {
        assertThatThrownBy(() -> scene.start(point, topic, name)).cause().hasMessageContaining(message)
                .isInstanceOfSatisfying(OperationException.class, refusal -> assertThat(refusal.error()).isEqualTo(error));
    }

    @Test
    void undoesADeletionAndARecreationWhileTheProducerKeepsRunning() throws Exception {
        create("orders", 2, Map.of("retention.ms", "123456789"));
        try (Producer<String, String> producer = scene.producer()) {
            send(producer, "orders", "a", "b");
            List<String> before = scene.described("orders");
            String point = scene.point();
            scene.point();
            Instant time = Instant.now();
            assertThat(listed(time, "orders")).contains(new TopicRestores.Topic("orders", 2, 2, Presence.EXISTS));
            delete("orders");
            assertThat(listed(time, "orders").orElseThrow().presence()).isEqualTo(Presence.DELETED);
            create("orders", 1, Map.of());
            assertThat(listed(time, "orders").orElseThrow().presence()).isEqualTo(Presence.RECREATED);
            assertRefused(point, "orders", "orders", "TOPIC_ALREADY_EXISTS", "perhaps automatically for a client");
            delete("orders");

            scene.restore(point, "orders", "orders");

            assertThat(scene.described("orders")).isEqualTo(before);
            assertThat(image().topic("orders").configs()).isEqualTo(Map.of("retention.ms", "123456789"));
            assertThat(image().topic("orders").partitions()).hasSize(2);
            send(producer, "orders", "c");
            assertThat(scene.committed("orders")).containsExactly("a", "b", "c");
            scene.point();
            assertThat(listed(null, "orders")).contains(new TopicRestores.Topic("orders", 2, 3, Presence.EXISTS));
        }
    }

    @Test
    void aProducersFirstRecordInTheCopyIsNoDuplicateOfItsFirstInTheOriginal() throws Exception {
        create("bills", 1, Map.of());
        try (Producer<String, String> producer = scene.producer()) {
            send(producer, "bills", "a");
            String point = scene.point();
            send(producer, "bills", "b");

            scene.restore(point, "bills", "bills-copy");
            send(producer, "bills-copy", "c");
        }
        assertThat(scene.committed("bills")).containsExactly("a", "b");
        assertThat(scene.committed("bills-copy")).containsExactly("a", "c");
        assertThat(RestoredBatches.isRestoredProducer(broker.broker().logs().maxProducerId())).isFalse();
        Wait.untilAsserted("the audit", () -> assertThat(users.searchAudit(new AuditTrail.Query("bills-copy", null, null, Long.MAX_VALUE, 10)))
                .singleElement().asString().contains("anna", "RestoreTopic", "bills at recovery point", "done"));
    }

    @Test
    void keepsTheLogStartOffsetsOfTrimmedAndEmptiedPartitions() throws Exception {
        create("trimmed", 3, Map.of());
        try (Producer<String, String> producer = new KafkaProducer<>(broker.properties("linger.ms", "60000"), new StringSerializer(),
                new StringSerializer())) {
            List.of("a", "b", "c").forEach(value -> List.of(0, 1).forEach(at -> producer.send(new ProducerRecord<>("trimmed", at, "k", value))));
        }
        admin.deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(2),
                new TopicPartition("trimmed", 1), RecordsToDelete.beforeOffset(3))).all().get();

        scene.restore(scene.point(), "trimmed", "trimmed-copy");

        assertThat(IntStream.range(0, 3).mapToObj(at -> log("trimmed-copy", at).logStartOffset() + "-" + log("trimmed-copy", at).highWatermark()))
                .containsExactly("2-3", "3-3", "0-0");
        assertThat(scene.committed("trimmed-copy")).containsExactly("c");
    }

    @Test
    void restoresCompactedAndTieredTopicsThatAreOlderThanTheBackup() throws Exception {
        startAnew(0);
        String large = "x".repeat(600_000);
        create("prices", 1, Map.of("cleanup.policy", "compact", "segment.bytes", "1048576", "min.cleanable.dirty.ratio", "0"));
        scene.send("prices", "b1", "a1", "a2" + large, "c" + large);
        create("tiered", 1, Map.of("remote.storage.enable", "true", "segment.bytes", "1048576", "local.retention.bytes", "1"));
        try (Producer<String, String> producer = scene.producer("transactional.id", "tiered")) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "tiered", "aborted 1" + large, "aborted 2" + large);
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, "tiered", "committed 1" + large, "committed 2" + large);
            producer.commitTransaction();
        }
        broker.awaitMarkers();
        scene.send("tiered", "plain" + large, "last" + large);
        Wait.until("local deletion", () -> log("tiered", 0).localStartOffset() >= 6);
        List<String> prices = Wait.forValue("the compaction", () -> scene.described("prices"), records -> records.size() == 3);
        List<String> tiered = scene.described("tiered");
        stop();
        start(INTERVAL_MS);
        String point = scene.point();
        assertThat(snapshot(point).copy(new PartitionId(image().topic("tiered").id(), 0)).firstOffset()).as("only in objects").isGreaterThan(5);
        Path object = scene.objectWith("", "committed 1");
        delete("tiered");

        scene.restore(point, "prices", "prices-copy");
        scene.restore(point, "tiered", "tiered");

        assertThat(scene.described("prices-copy")).isEqualTo(prices);
        Wait.until("local deletion", () -> log("tiered", 0).localStartOffset() >= 6);
        assertThat(scene.described("tiered")).hasSize(4).isEqualTo(tiered);

        Files.delete(object);
        scene.start(point, "tiered", "incomplete");
        assertThat(scene.awaitJob("incomplete", Job::failed).problem()).contains(object.getFileName() + " does not exist");
        delete("incomplete");
        Wait.until("the removal of the restore", () -> TopicRestore.topicIds(image()).isEmpty());
    }

    private Snapshot snapshot(String point) throws IOException {
        try (Resources resources = new Resources()) {
            ObjectStore bucket = new JvmPlatform(Thread::new, BrokerClock.SYSTEM, new UnsyncedDisk())
                    .openObjectStore(BrokerConfig.of(RestoreScene.configs(scene.bucket())), resources);
            return new BackupBucket(bucket, image().clusterId()).snapshot(PointId.parse(point)).join();
        }
    }

    @Test
    @SuppressWarnings("removal") // A group without members has no other way to commit offsets in a transaction.
    void endsOpenTransactionsAsThePointHasDecidedThem() throws Exception {
        create("payments", 1, Map.of());
        TopicPartition partition = new TopicPartition("payments", 0);
        String point;
        try (Producer<String, String> open = scene.producer("transactional.id", "open");
             Producer<String, String> decided = scene.producer("transactional.id", "decided")) {
            List.of(open, decided).forEach(Producer::initTransactions);
            decided.beginTransaction();
            send(decided, "payments", "aborted");
            decided.abortTransaction();
            List.of(open, decided).forEach(Producer::beginTransaction);
            send(open, "payments", "open");
            send(decided, "payments", "decided");
            open.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(1)), new ConsumerGroupMetadata("open"));
            decided.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(2)), new ConsumerGroupMetadata("decided"));
            broker.delayMarkers(1_000); // The result is the same if the point comes too late and has the markers.
            decided.commitTransaction();
            point = scene.point();
            broker.delayMarkers(0);
            open.commitTransaction();
        }

        scene.restore(point, "payments", "payments-copy");

        scene.send("payments-copy", "later");
        assertThat(scene.committed("payments-copy")).containsExactly("decided", "later");
        TopicPartition copy = new TopicPartition("payments-copy", 0);
        assertThat(offsets("decided")).containsEntry(copy, new OffsetAndMetadata(2));
        assertThat(offsets("open")).containsOnlyKeys(partition);
    }

    @Test
    void waitsForTheOutcomeOfABranchThatWasInDoubtAtThePoint() throws Exception {
        BranchId xid = BranchId.parse("1:0a:0b");
        BranchRequest branch = PreparedBranches.prepare(broker, "transfers", 1, "transfers", xid, "crm");
        String point = scene.point();
        scene.point();

        scene.start(point, "transfers", "transfers-copy");
        assertThat(scene.awaitJob("transfers-copy", job -> job.problem().contains(xid.toString())).failed()).isFalse();
        assertThat(PreparedBranches.commit(broker, branch)).isEqualTo(XaAnswer.OK);
        scene.awaitEnd("transfers-copy");

        assertThat(scene.committed("transfers-copy")).containsExactly("v0");
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    }

    @Test
    void aConsumerThatKeepsRunningContinuesAtItsOffsetOfThePoint() throws Exception {
        create("events", 1, Map.of());
        scene.send("events", "a", "b", "c");
        admin.alterConsumerGroupOffsets("reader", Map.of(new TopicPartition("events", 0), new OffsetAndMetadata(1, "a note"))).all().get();
        String point = scene.point();
        delete("events");
        List<String> received = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(broker.properties("group.id", "reader", "auto.offset.reset", "latest",
                "enable.auto.commit", "false", "metadata.max.age.ms", "50", "fetch.max.wait.ms", "20"), new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("events"));
            Runnable poll = () -> consumer.poll(Duration.ofMillis(20)).forEach(record -> received.add(record.value()));
            Closeable blocked = scene.blockPackWith("a note");
            scene.start(point, "events", "events");
            Wait.until("the assignment", () -> {
                poll.run();
                return !consumer.assignment().isEmpty();
            });
            poll.run();
            blocked.close();

            Wait.until("the records", () -> {
                poll.run();
                return received.size() >= 2;
            });
        }
        assertThat(received).containsExactly("b", "c");
        assertThat(offsets("reader").values()).containsExactly(new OffsetAndMetadata(1, "a note"));
    }

    /** Accepts the records with the given values, and returns all that it has received until the last one. */
    private List<String> receive(String queue, String last, String... accepted) throws Exception {
        List<String> received = new ArrayList<>();
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(broker.properties("group.id", queue, "fetch.max.wait.ms", "20",
                "share.acknowledgement.mode", "explicit"), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(queue));
            Wait.until("record " + last, () -> {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> {
                    received.add(record.value());
                    consumer.acknowledge(record, List.of(accepted).contains(record.value()) ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                });
                return received.contains(last);
            });
            assertThat(consumer.commitSync().values()).allMatch(Optional::isEmpty);
        }
        return received;
    }

    @Test
    void aQueueDeliversOnlyWhatWasUnfinishedAlsoUnderANewName() throws Exception {
        create("jobs", 1, Map.of(DestinationKind.CONFIG, "queue"));
        admin.alterShareGroupOffsets("jobs", Map.of(new TopicPartition("jobs", 0), 0L)).all().get();
        scene.send("jobs", "a", "b", "c", "d");
        receive("jobs", "d", "a", "c");
        String point = scene.point();
        delete("jobs");

        for (String name : List.of("jobs", "jobs-copy")) {
            scene.restore(point, "jobs", name);

            assertThat(image().topic(name).configs()).containsEntry(RetentionKeys.GROUPS, name);
            assertThat(receive(name, "d", "b", "d")).containsExactly("b", "d");
        }
    }

    @Test
    void aQueueKeepsFinishedRecordsThatAreStoredInPages() throws Exception {
        create("paged", 1, Map.of(DestinationKind.CONFIG, "queue"));
        admin.alterShareGroupOffsets("paged", Map.of(new TopicPartition("paged", 0), 0L)).all().get();
        for (String group : List.of("paged", "paged-copy")) { // Only a group with waiting records uses pages.
            broker.broker().operations().shareGroups().alterSettings(OPERATOR, group, Map.of(QueueOptions.DELAYED_DELIVERY, "true"))
                    .toCompletableFuture().join();
        }
        try (Producer<String, String> producer = new KafkaProducer<>(broker.properties("linger.ms", "60000"), new StringSerializer(),
                new StringSerializer())) {
            ProducerRecord<String, String> delayed = new ProducerRecord<>("paged", "delayed");
            delayed.headers().add("milena.deliver-at", "2200-01-01T00:00:00Z".getBytes(StandardCharsets.UTF_8));
            producer.send(delayed);
            IntStream.range(0, 400).forEach(value -> producer.send(new ProducerRecord<>("paged", String.valueOf(value))));
        }
        receive("paged", "399", IntStream.range(0, 200).mapToObj(half -> String.valueOf(2 * half)).toArray(String[]::new));
        ShareState state = broker.broker().groups().shareGroups().states("paged").join().values().iterator().next();
        assertThat(state.pages().isEmpty()).as("no pages in %s", state).isFalse();
        // A released record may have reached its delivery limit, if the consumer has needed several polls.
        String[] unfinished = IntStream.range(0, 400).filter(value -> !state.isFinished(value + 1)).mapToObj(String::valueOf).toArray(String[]::new);

        scene.restore(scene.point(), "paged", "paged-copy");

        assertThat(receive("paged-copy", "399", unfinished)).containsExactly(unfinished).doesNotContain("2", "398");
    }

    @Test
    void aHalfFilledTopicServesNoClientIsInNoPointAndResumesAfterARestart() throws Exception {
        startAnew(INTERVAL_MS); // No group may write to the pack that is blocked.
        create("halves", 1, Map.of());
        String point;
        Closeable blocked;
        try (Producer<String, String> producer = scene.producer("transactional.id", "halves")) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "halves", "first half");
            scene.point();
            scene.send("halves", "second half");
            producer.commitTransaction();
            broker.awaitMarkers();
            point = scene.point();
            producer.beginTransaction();
            send(producer, "halves", "lost");
            delete("halves");
            blocked = scene.blockPackWith("second half");
            scene.start(point, "halves", "halves");
            Job job = scene.awaitJob("halves", each -> each.restored() == 1 && !each.problem().isEmpty());
            assertThat(job).returns(3L, Job::records).returns(false, Job::failed).returns(point, Job::point);
            producer.abortTransaction();
            broker.awaitMarkers();
        }
        NewRecord record = new NewRecord(0, null, null, new byte[1], List.of());
        assertThatThrownBy(() -> broker.broker().operations().records().send(OPERATOR, "halves", record).toCompletableFuture().join()).cause()
                .hasMessageContaining("is still being restored").matches(refusal -> ((OperationException) refusal).retriable());
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(broker.properties("fetch.max.wait.ms", "1"), new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("halves", 0)));
            consumer.seek(new TopicPartition("halves", 0), 0);
            Wait.until("two fetches", () -> {
                assertThat(consumer.poll(Duration.ofMillis(20))).isEmpty();
                return consumer.metrics().entrySet().stream()
                        .anyMatch(metric -> metric.getKey().name().equals("fetch-total") && (Double) metric.getValue().metricValue() >= 2);
            });
        }
        assertThat(log("halves", 0).logEndOffset()).isEqualTo(1);
        assertThat(snapshot(scene.point()).catalog().topic("halves")).isEmpty();

        stop();
        start(INTERVAL_MS);
        assertThat(scene.job("halves")).isPresent();
        blocked.close();

        scene.awaitEnd("halves");
        assertThat(scene.committed("halves")).containsExactly("first half", "second half");
    }

    @Test
    void aDamagedPackFailsTheRestoreAndDeletingTheTopicEndsIt() throws Exception {
        create("damaged", 1, Map.of());
        scene.send("damaged", "to be damaged");
        String point = scene.point();
        Path pack = scene.objectWith("/pack/", "to be damaged");
        Files.writeString(pack, Files.readString(pack, StandardCharsets.ISO_8859_1).replace("to be damaged", "is damaged!!!"),
                StandardCharsets.ISO_8859_1);

        scene.start(point, "damaged", "damaged-copy");

        assertThat(scene.awaitJob("damaged-copy", Job::failed).problem()).contains(pack.getFileName() + " is damaged");
        assertThatThrownBy(() -> broker.broker().replicas().partition("damaged-copy", 0)).isInstanceOf(NotLeaderOrFollowerException.class);
        delete("damaged-copy");
        Wait.until("the removal of the restore", () -> TopicRestore.topicIds(image()).isEmpty());
    }

    @Test
    void extendsARetentionThatWouldDeleteTheRestoredRecords() throws Exception {
        create("brief", 1, Map.of("retention.ms", "1"));
        String point = scene.point();
        scene.point();

        scene.restore(point, "brief", "brief-copy");

        assertThat(Long.parseLong(image().topic("brief-copy").configs().get("retention.ms"))).isGreaterThan(1);
    }

    @Test
    void refusesBadRequestsAndChangesNothing() throws Exception {
        create("plain", 1, Map.of());
        String point = scene.point();

        assertRefused(point, "plain", "plain", "TOPIC_ALREADY_EXISTS", "Choose another name");
        assertRefused(point, "plain", "a b", "INVALID_TOPIC_EXCEPTION", "'a b'");
        for (String reserved : List.of("__consumer_offsets", "_schemas", "_milena-connect-configs")) {
            assertRefused(point, "plain", reserved, "INVALID_TOPIC_EXCEPTION", "belongs to the broker or a service");
        }
        assertRefused(point, "none", "new", "UNKNOWN_TOPIC_OR_PARTITION", "has no topic none");
        assertRefused("yesterday", "plain", "new", "INVALID_REQUEST", "is not the id of a recovery point");
        assertRefused("0-1-1", "plain", "new", "INVALID_REQUEST", "It may have expired");
        assertThatThrownBy(() -> listed(Instant.EPOCH, "plain")).hasMessageContaining("The oldest is of");
        Caller stranger = new Caller("eve", Caller.Origin.REST, null);
        assertThatThrownBy(() -> scene.restores().topics(stranger, null).toCompletableFuture().join()).hasMessageContaining("There is no user eve");
        assertThatThrownBy(() -> scene.restores().start(stranger, point, "plain", "new").toCompletableFuture().join())
                .hasMessageContaining("There is no user eve");
        broker.bucket().failAll();
        try {
            assertRefused(point, "plain", "new", "KAFKA_STORAGE_ERROR", FaultyBucket.FAILURE);
        } finally {
            broker.bucket().recover();
        }
        assertThat(image().topic("new")).isNull();
        assertThat(TopicRestore.topicIds(image())).isEmpty();
    }

    @Test
    void refusesWhileTheBackupIsOff(@TempDir Path other) {
        try (EmbeddedBroker plain = EmbeddedBroker.start(other)) {
            assertThatThrownBy(() -> new RestoreScene(plain, other).start("0-1-1", "a", "b")).hasMessageContaining("The backup is off");
        }
    }
}
