package org.milena.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.AccessStore.Binding;
import org.milena.broker.access.AccessStore.StoredToken;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.access.OidcIdentity;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.Token;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.Promotion;
import org.milena.broker.backup.restore.RestoredNode;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.backup.restore.Standby;
import org.milena.broker.backup.restore.Verification;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.config.Proves;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.Restore;
import org.milena.broker.testing.TopicContents;
import org.milena.testing.Wait;

/** Recovery points of a standalone broker with Kafka's clients and real files, and what an operator can get wrong. */
class RecoveryPointsTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path directory;
    private Path bucket;
    private BackupSite original;
    private BackupSite second;

    @BeforeEach
    void prepare() throws IOException {
        bucket = directory.resolve("bucket");
        original = new BackupSite(directory.resolve("original"), bucket);
        original.users = FaultyAccessStore.withAdministrator("anna");
        second = new BackupSite(directory.resolve("second"), bucket);
    }

    @AfterEach
    void stop() {
        original.close();
        second.close();
    }

    private PointId backUpOrders() throws Exception {
        original.start().createTopic("orders", 2, Map.of("retention.ms", "123456789"));
        original.send("orders", "a", "b");
        return original.awaitPoint();
    }

    private Path firstObject(String kind) throws IOException {
        return BackupSite.files(bucket).keySet().stream().filter(file -> file.getParent().endsWith(kind)).findFirst().orElseThrow();
    }

    @Test
    @Proves(BackupKeys.INTERVAL_MS)
    void restoresRecordsGroupsConfigsAndUsersAndAbortsAnOpenTransaction() throws Exception {
        Instant time = Instant.ofEpochSecond(1_798_761_600, 123_000);
        original.users.save(new StoredUser(new User("léa", Role.READER, List.of("o*"), List.of(), true), null, time, 7, false, null,
                new Binding(new OidcIdentity("https://issuer.example", "subject"), Role.READER)));
        original.users.addToken(new StoredToken("léa", "hash", new Token("ci", time, null, null)));
        backUpOrders();
        try (Admin admin = original.admin(); KafkaProducer<String, String> producer = original.producer("transactional.id", "shop")) {
            admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(1))).all().get();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", 0, "key", "open")).get();
            original.awaitPoint();
            original.stop();
            producer.close(Duration.ZERO); // An ordinary close would wait to abort.
        }

        second.restore(Selection.NEWEST, false);
        second.start().send("orders", "c");

        Wait.untilAsserted("the abort", () -> assertThat(second.committed("orders")).containsExactly("a", "b", "c"));
        try (Admin admin = second.admin()) {
            assertThat(admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get().get(ORDERS).offset()).isEqualTo(1);
        }
        assertThat(second.broker.broker().metadata().image().topic("orders").configs()).containsEntry("retention.ms", "123456789");
        assertThat(second.users.users()).containsExactlyInAnyOrderElementsOf(original.users.users());
        assertThat(second.users.tokens()).isEqualTo(original.users.tokens());
        assertThat(second.users.secrets("")).isEqualTo(original.users.secrets(""));
        assertThat(second.awaitPoint().chain().generation()).isEqualTo(1);
    }

    @Test
    void aCommitBeyondThePointByAConsumerThatHasSurvivedSkipsNoRecord() throws Exception {
        PointId point = backUpOrders();
        original.send("orders", "lost 1", "lost 2");
        ConsumerRecord<String, String> last = TopicContents.committed(original.broker, "orders").records().get(3);
        original.stop();
        second.restore(Selection.of(point), false);
        second.start().send("orders", "c", "d", "e");

        List<String> received = new ArrayList<>();
        Properties configs = second.broker.properties("group.id", "billing", "enable.auto.commit", "false");
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), "")));
        }
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            Wait.until("the last record", () -> {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> received.add(record.value()));
                return received.contains("e");
            });
        }
        assertThat(received).containsExactly("c", "d", "e");
    }

    @Test
    void aRehearsalOfAnEarlierTimeHasADeletedTieredTopicAndLeavesTheBucketAsItIs() throws Exception {
        Map<String, String> tiering = Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "true", RemoteStorageKeys.TASK_INTERVAL_MS, "20",
                RemoteStorageKeys.DELETE_DELAY_MS, "0");
        original.configs.putAll(tiering);
        original.start().createTopic("orders", 1, Map.of("remote.storage.enable", "true", "segment.bytes", "1048576", "local.retention.bytes", "1"));
        String[] values = IntStream.range(0, 4).mapToObj(i -> String.valueOf(i).repeat(600_000)).toArray(String[]::new);
        original.send("orders", values);
        Wait.until("local deletion", () -> original.broker.broker().logs().log(ORDERS).orElseThrow().localStartOffset() >= 3);
        original.awaitPoint();
        long beforeMs = original.status().newest().timeMs();
        original.awaitPoint();
        original.send("orders", values);
        Wait.until("later uploads", () -> original.broker.broker().logs().log(ORDERS).orElseThrow().localStartOffset() >= 7);
        try (Admin admin = original.admin()) {
            admin.deleteTopics(List.of("orders")).all().get();
        }
        Wait.until("the topic's marker", () -> Files.exists(bucket.resolve(original.broker.broker().metadata().image().clusterId() + "/0/deleted")));
        original.awaitPoint();
        original.stop();
        Map<Path, String> objects = BackupSite.files(bucket);

        assertThatThrownBy(() -> second.restore(Selection.at(beforeMs), true)).hasMessageContaining(RemoteStorageKeys.SYSTEM_ENABLE);
        second.configs.putAll(tiering);
        assertThat(second.restore(Selection.at(beforeMs), true).header().timeMs()).isEqualTo(beforeMs);
        second.start().send("orders", "rehearsed");

        assertThat(second.committed("orders")).hasSize(5).startsWith(values).endsWith("rehearsed");
        Wait.until("the look at the bucket's owner", () -> BucketOwner.of(second.broker.broker().metadata().image()).isForeign());
        assertThat(second.broker.broker().remoteLogs().problem()).as("advice to claim the bucket").isEmpty();
        assertThat(BackupSite.files(bucket)).isEqualTo(objects);
        assertThatThrownBy(() -> second.finder().find(Selection.at(1))).hasMessageContaining("The oldest is of");
    }

    @Test
    void aRestoredClusterWithATieredTopicWritesPointsBeforeItHasConfirmedThatItOwnsTheBucket() throws Exception {
        original.configs.putAll(Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "true", RemoteStorageKeys.TASK_INTERVAL_MS, "20"));
        original.start().createTopic("orders", 1, Map.of("remote.storage.enable", "true", "segment.bytes", "1048576", "local.retention.bytes", "1"));
        original.send("orders", "a".repeat(600_000), "b".repeat(600_000));
        Wait.until("local deletion", () -> original.broker.broker().logs().log(ORDERS).orElseThrow().localStartOffset() >= 1);
        original.awaitPoint();
        original.stop();

        second.configs.putAll(Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "true", RemoteStorageKeys.TASK_INTERVAL_MS, "3600000"));
        second.restore(Selection.NEWEST, false);
        second.start().send("orders", "c");
        PointId point = second.awaitPoint();
        second.stop();

        try (BackupSite third = new BackupSite(directory.resolve("third"), bucket)) {
            third.configs.put(RemoteStorageKeys.SYSTEM_ENABLE, "true");
            third.restore(Selection.of(point), true);
            assertThat(third.start().committed("orders")).map(value -> value.charAt(0)).containsExactly('a', 'b', 'c');
        }
    }

    @Test
    void aRestoreThatWouldFenceARunningClusterIsRefused() throws Exception {
        backUpOrders();
        second.onSleep = original::awaitPoint;
        assertThatThrownBy(() -> second.restore(Selection.NEWEST, false)).hasMessageContaining("still runs").hasMessageContaining("--rehearsal");
        assertThat(BackupSite.files(second.logDir())).isEmpty();

        original.stop();
        second.onSleep = () -> { };
        second.restore(Selection.NEWEST, false);
        original.start().awaitPoint();
        assertThatThrownBy(second::start).hasMessageContaining("a cluster with its id has run");
        original.send("orders", "c");
    }

    @Test
    void aWrongBucketAUsedDirectoryOrAUsedDatabaseChangesNothing() throws Exception {
        backUpOrders();
        original.stop();
        Map<Path, String> before = BackupSite.files(directory);

        assertThatThrownBy(() -> original.restore(Selection.NEWEST, false)).hasMessageContaining(original.logDir() + " is not empty");
        second.configs.put(ObjectStoreKeys.URL, "file:" + Files.createDirectory(directory.resolve("other")));
        assertThatThrownBy(() -> second.restore(Selection.NEWEST, false)).hasMessageContaining("The bucket has no recovery points");
        second.configs.putAll(Map.of(ObjectStoreKeys.URL, "file:" + bucket, "node.id", "9"));
        assertThatThrownBy(() -> second.restore(Selection.NEWEST, false)).hasMessageContaining("--nodes");
        assertThat(BackupSite.files(directory)).isEqualTo(before);

        second.configs.remove("node.id");
        second.restore(Selection.NEWEST, false);
        Map<Path, String> objects = BackupSite.files(bucket);
        second.store = original.store;
        assertThatThrownBy(second::start).hasMessageContaining("the metadata database is not empty");
        assertThat(BackupSite.files(bucket)).isEqualTo(objects);
        second.store = new InMemoryMetadataStore();
        assertThat(second.start().committed("orders")).containsExactly("a", "b");
    }

    @Test
    void afterDamageANewBaseLetsAStandbyGoOn() throws Exception {
        backUpOrders();
        PointFinder finder = second.finder();
        try (RestoredNode node = new RestoredNode(second.context(), null)) {
            new Standby(node).poll(finder);
        }
        original.send("orders", "c");
        PointId damaged = original.awaitPoint();
        for (Path pack : BackupSite.files(firstObject("pack").getParent()).keySet()) {
            Files.delete(pack);
        }

        assertThat(Verification.requestNewBase(finder.bucket(), damaged.chain())).isTrue();
        Wait.until("a new chain", () -> !original.awaitPoint().chain().equals(damaged.chain()));
        original.stop();
        second.restore(Selection.NEWEST, false);
        assertThat(second.start().committed("orders")).containsExactly("a", "b", "c");
    }

    @Test
    void anInterruptedRestoreKeepsTheServerFromStartingAndResumes() throws Exception {
        backUpOrders();
        original.stop();
        second.onProgress = () -> {
            throw new IllegalStateException("killed");
        };
        assertThatThrownBy(() -> second.restore(Selection.NEWEST, false)).hasMessage("killed");
        assertThatThrownBy(second::start).hasMessageContaining("unfinished restore");

        second.onProgress = () -> { };
        second.restore(Selection.NEWEST, false);
        assertThat(second.start().committed("orders")).containsExactly("a", "b");
    }

    @Test
    void refusesAnotherPointThanThePromotedOneBeforeItRestoresAnything() throws Exception {
        Selection earlier = Selection.of(backUpOrders());
        original.send("orders", "c");
        second.onSleep = () -> LockSupport.parkNanos(1_000_000);
        Promotion promotion = new Promotion(second.context(), second.finder());
        promotion.promote(Selection.NEWEST, true);

        assertThatThrownBy(() -> second.restore(earlier, false)).hasMessageContaining("promote --cancel");
        assertThat(second.logDir().resolve("orders-0")).doesNotExist();
        promotion.cancel();
        promotion.promote(earlier, false);
        second.restore(earlier, false);

        assertThat(second.start().committed("orders")).containsExactly("a", "b");
    }

    @Test
    void aPlannedSwitchFencesTheOldClusterAndLosesNothingUnderLoad() throws Exception {
        backUpOrders();
        second.onSleep = () -> LockSupport.parkNanos(1_000_000);
        AtomicInteger acknowledged = new AtomicInteger();
        PointFinder finder = second.finder();
        Promotion promotion = new Promotion(second.context(), finder);
        try (RestoredNode node = new RestoredNode(second.context(), null);
             KafkaProducer<String, String> producer = original.producer("linger.ms", "0", "retries", "0", "enable.idempotence", "false")) {
            Standby standby = new Standby(node);
            Wait.until("the standby's report", () -> standby.poll(finder).isEmpty() && !original.status().kept().standbys().isEmpty());
            assertThat(promotion.promote(Selection.NEWEST, true).isFinal()).isTrue();
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "refused")).get()).hasMessageContaining("has been promoted");
            assertThat(standby.poll(finder)).isPresent();
            promotion.cancel();
            Wait.until("the end of the fence", () -> !original.broker.broker().replicas().hold().isFenced());

            Thread load = new Thread(() -> {
                while (isAcknowledged(producer)) {
                    acknowledged.incrementAndGet();
                }
            });
            load.start();
            Wait.until("some load", () -> standby.poll(finder).isEmpty() && acknowledged.get() > 100);
            assertThat(promotion.promote(Selection.NEWEST, true).point().kind()).isEqualTo(PointHeader.Kind.FINAL);
            load.join();
            Wait.forValue("the standby's end", () -> standby.poll(finder), Optional::isPresent);
        }

        List<String> promoted = second.start().committed("orders");
        assertThat(promoted).hasSizeGreaterThanOrEqualTo(2 + acknowledged.get());
        // The fence may have overtaken the last append, which is then refused and need not be in the final point.
        assertThat(original.committed("orders")).hasSizeLessThanOrEqualTo(3 + acknowledged.get()).startsWith(promoted.toArray(String[]::new));
        assertThatThrownBy(promotion::cancel).hasMessageContaining("has started");
    }

    private static boolean isAcknowledged(KafkaProducer<String, String> producer) {
        try {
            return producer.send(new ProducerRecord<>("orders", 0, "key", "load")).get().hasOffset();
        } catch (Exception refused) {
            return false;
        }
    }

    @Test
    void aStandbyStartsWithoutItsBucketAndBacksUpToANewOne() throws Exception {
        backUpOrders();
        PointFinder finder = second.finder();
        try (RestoredNode node = new RestoredNode(second.context(), null)) {
            Standby standby = new Standby(node);
            standby.poll(finder);
            original.send("orders", "c");
            long pointMs = finder.find(Selection.of(original.awaitPoint())).header().timeMs();
            original.stop();
            Wait.until("the last point", () -> standby.poll(finder).isEmpty()
                    && standby.available().stream().anyMatch(header -> header.timeMs() >= pointMs));
        }
        second.configs.put(ObjectStoreKeys.URL, "file:" + Files.createDirectory(directory.resolve("new")));
        try (RestoredNode node = new RestoredNode(second.context(), null)) {
            Standby standby = new Standby(node);
            List<PointHeader> available = standby.available();
            assertThatThrownBy(() -> standby.stopWithoutBucket(PointId.parse("0-1-1"))).hasMessageContaining(available.get(0).id().toString());
            standby.stopWithoutBucket(available.get(available.size() - 1).id());
        }

        assertThat(second.start().committed("orders")).containsExactly("a", "b", "c");
        assertThat(second.awaitPoint().chain().generation()).isEqualTo(1);
        assertThat(Restore.of(second.broker.broker().metadata().image()).orElseThrow().mode()).isEqualTo(Restore.Mode.TAKEN_OVER);
    }

    @Test
    @Proves(BackupKeys.RETENTION_MS)
    void oldChainsExpireAndTheNewestPointStaysRestorable() throws Exception {
        original.configs.put(BackupKeys.RETENTION_MS, "300");
        PointId first = backUpOrders();
        PointFinder finder = second.finder();
        Wait.until("the expiry of the first chain", () -> finder.bucket().chains().get().stream().noneMatch(each -> each.id().equals(first.chain())));
        original.stop();

        assertThat(BackupSite.files(bucket).keySet()).noneMatch(file -> file.toString().contains("/" + first.chain() + "/"));
        assertThatThrownBy(() -> finder.find(Selection.of(first))).hasMessageContaining("may have expired");
        Snapshot newest = second.restore(Selection.NEWEST, false);
        assertThat(newest.id().chain()).isGreaterThan(first.chain());
        assertThat(second.start().committed("orders")).containsExactly("a", "b");
    }

    @Test
    void producersGoOnWhileTheBucketHangsAndTheBackupCatchesUp() throws Exception {
        backUpOrders();
        original.broker.bucket().holdAll();
        original.broker.bucket().awaitHeld();
        original.send("orders", "c");
        original.broker.bucket().recover();

        Snapshot point = second.finder().find(Selection.of(original.awaitPoint()));
        assertThat(point.copies().values()).anyMatch(copy -> copy.endOffset() == 3);
    }
}
