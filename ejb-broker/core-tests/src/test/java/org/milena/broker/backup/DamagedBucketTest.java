package org.milena.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Run;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.Findings;
import org.milena.broker.backup.restore.PointCheck;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.backup.restore.Verification;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.Proves;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.metadata.BackupStatus;
import org.milena.testing.Wait;

/** What one damaged or missing object costs, with Kafka's clients and real files. {@code RestoreAftermathSimulation} tries every kind of object. */
class DamagedBucketTest {

    private static final Selection ACCEPTING = new Selection(null, Long.MAX_VALUE, true);

    @TempDir
    private Path directory;
    private Path bucket;
    private BackupSite original;
    private BackupSite second;

    @BeforeEach
    void prepare() throws IOException {
        bucket = directory.resolve("bucket");
        original = new BackupSite(directory.resolve("original"), bucket);
        original.configs.put(BackupKeys.VERIFY_RATE, "0");
        second = new BackupSite(directory.resolve("second"), bucket);
    }

    @AfterEach
    void stop() {
        original.close();
        second.close();
    }

    private PointId backUp(String... values) throws Exception {
        original.send("orders", values);
        return original.awaitPoint();
    }

    private List<Path> objects(String pattern) throws IOException {
        return BackupSite.files(bucket).keySet().stream().filter(file -> file.toString().matches(pattern)).toList();
    }

    private Path objectOf(PointId point) throws IOException {
        return objects(".*/" + point.chain() + "/point/" + point.number()).get(0);
    }

    private static void flip(Path file, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        Files.write(file, bytes);
    }

    /** Damages only the run that has this offset of the first partition. */
    private void damageRun(PointId last, long offset) throws IOException {
        PointFinder finder = second.finder();
        Snapshot point = finder.find(Selection.of(last));
        for (long number = 1; number <= last.number(); number++) {
            for (Run run : finder.bucket().point(last.chain().point(number)).join().runs()) {
                boolean isOfOrders = run.partition().topicId().equals(point.catalog().topic("orders").orElseThrow().id());
                if (isOfOrders && run.from() <= offset && offset < run.end()) {
                    flip(objects(".*/pack/" + HexFormat.of().toHexDigits(run.extent().pack())).get(0), run.extent().position());
                }
            }
        }
    }

    private Findings check(PointCheck.Tiered tiered) {
        PointFinder finder = second.finder();
        return Verification.check(finder.bucket(), finder.find(Selection.NEWEST), tiered, second);
    }

    @Test
    void aLostRunIsNamedWithTheNewestWholePointAndAcceptedOnlyOnRequest() throws Exception {
        original.start().createTopic("orders", 1, Map.of());
        PointId whole = backUp("a");
        backUp("lost");
        PointId last = backUp("c");
        original.stop();
        damageRun(last, 1);

        assertThatThrownBy(() -> second.restore(Selection.NEWEST, false)).isInstanceOf(BackupException.Damaged.class)
                .hasMessageContainingAll("/pack/", "orders-0: offsets 1 to 1", "The newest whole point is " + whole.chain(), "--partial");
        assertThat(BackupSite.files(second.logDir())).isEmpty();

        second.restore(ACCEPTING, false);
        assertThatThrownBy(() -> second.restore(Selection.of(whole), false)).hasMessageContaining("has left gaps");
        second.restore(ACCEPTING, false);
        second.start().send("orders", "d");
        assertThat(second.committed("orders")).containsExactly("a", "c", "d");
        assertThat(second.awaitPoint().chain().generation()).isEqualTo(1);
    }

    /** The gap has one offset. With two open transactions, it has to grow. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostAbortMarkerExposesNoRecord(boolean hasSecondTransaction) throws Exception {
        original.start().createTopic("orders", 1, Map.of());
        try (KafkaProducer<String, String> first = original.producer("transactional.id", "first");
             KafkaProducer<String, String> other = original.producer("transactional.id", "other")) {
            List<KafkaProducer<String, String>> producers = hasSecondTransaction ? List.of(other, first) : List.of(first);
            for (KafkaProducer<String, String> producer : producers) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "aborted")).get();
            }
            original.awaitPoint();
            first.abortTransaction();
            Wait.until("the marker", () -> endOffset() > producers.size());
            original.awaitPoint();
            original.send("orders", "plain");
            first.beginTransaction();
            first.send(new ProducerRecord<>("orders", "committed")).get();
            first.commitTransaction();
            Wait.until("the marker", () -> endOffset() == producers.size() + 4);
            PointId last = original.awaitPoint();
            damageRun(last, producers.size());
        }
        original.stop();

        second.restore(ACCEPTING, false);

        assertThat(second.start().committed("orders")).isEqualTo(hasSecondTransaction ? List.of("committed") : List.of("plain", "committed"));
        assertThat(second.messages).anyMatch(message -> message.startsWith("orders-0: the transaction from offset 0 on is aborted"));
        assertThat(second.messages.stream().anyMatch(message -> message.contains("offsets 3 to 3 are lost too"))).isEqualTo(hasSecondTransaction);
    }

    private long endOffset() {
        return original.broker.broker().logs().log(new TopicPartition("orders", 0)).orElseThrow().logEndOffset();
    }

    @Test
    void oneLostPointCostsNothingAndTheLastCostsOnlyItsOwnRecords() throws Exception {
        original.start().createTopic("orders", 1, Map.of());
        PointId first = backUp("a").chain().point(1);
        backUp("b");
        original.stop();
        Files.delete(objectOf(first));

        Findings findings = check(PointCheck.Tiered.EXISTENCE);
        assertThat(findings.damage()).singleElement().asString().endsWith("/point/1");
        assertThat(findings.losses()).isEmpty();
        assertThat(findings.needsNewBase()).isTrue();

        PointId last = second.finder().find(Selection.NEWEST).id();
        flip(objectOf(last), 20);
        assertThat(second.finder().list()).singleElement().matches(PointFinder.Range::isDamaged);
        assertThatThrownBy(() -> second.restore(Selection.NEWEST, false))
                .hasMessageContainingAll("/point/" + last.number() + " is damaged", "The newest whole point is " + last.chain());
        assertThat(second.restore(ACCEPTING, false).id().number()).isEqualTo(last.number() - 1);
        assertThat(second.start().committed("orders")).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence", "start"})
    void aLostMarkOfAGenerationNeitherHidesItsPointsNorLiftsTheFence(String mark) throws Exception {
        original.start().createTopic("orders", 1, Map.of());
        backUp("a");
        original.stop();
        second.restore(Selection.NEWEST, false);
        second.start().send("orders", "b");
        second.awaitPoint();
        second.stop();
        Files.delete(objects(".*/generation/1/" + mark).get(0));

        original.start();
        Wait.until("the fence", () -> original.status().isFenced());
        original.stop();
        try (BackupSite third = new BackupSite(directory.resolve("third"), bucket)) {
            third.restore(Selection.NEWEST, false);
            assertThat(third.start().committed("orders")).containsExactly("a", "b");
            assertThat(third.awaitPoint().chain().generation()).isEqualTo(2);
        }
    }

    @Test
    void aDamagedTieredObjectIsFoundOnRequest() throws Exception {
        original.configs.putAll(Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "true", RemoteStorageKeys.TASK_INTERVAL_MS, "20"));
        original.start().createTopic("orders", 1, Map.of("remote.storage.enable", "true", "segment.bytes", "1048576", "local.retention.bytes", "1"));
        original.send("orders", "a".repeat(600_000), "b".repeat(600_000));
        Wait.until("local deletion", () -> original.broker.broker().logs().log(new TopicPartition("orders", 0)).orElseThrow().localStartOffset() > 0);
        original.awaitPoint();
        original.stop();
        Path segment = objects(".*/0-\\d+-\\p{XDigit}{16}").get(0);
        flip(segment, 1_000);

        assertThat(check(PointCheck.Tiered.EXISTENCE).damage()).isEmpty();
        Findings findings = check(PointCheck.Tiered.CONTENT);
        assertThat(findings.damage()).singleElement().asString().contains(segment.getFileName().toString());
        assertThat(findings.needsNewBase()).isFalse();
    }

    @Test
    @Proves(BackupKeys.VERIFY_RATE)
    void theClusterFindsDamageByItselfAndProvesTheNewBase() throws Exception {
        original.start().createTopic("orders", 1, Map.of());
        PointId damaged = backUp("a");
        assertThat(original.broker.broker().monitoring().backup().verification()).isNull();
        original.stop();
        damageRun(damaged, 0);

        original.configs.remove(BackupKeys.VERIFY_RATE);
        original.start();
        BackupStatus.Verified verified = Wait.forValue("the proof", () -> original.status().verified(), found -> found.pointMs() > 0);

        assertThat(PointId.parse(verified.checked()).chain()).isGreaterThan(damaged.chain());
        assertThat(verified.damage()).isEmpty();
        assertThat(original.broker.broker().monitoring().backup().verification().point().toEpochMilli()).isEqualTo(verified.pointMs());
        original.stop();
        second.restore(Selection.NEWEST, false);
        assertThat(second.start().committed("orders")).containsExactly("a");
    }
}
