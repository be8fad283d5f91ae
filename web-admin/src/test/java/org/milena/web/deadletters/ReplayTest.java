package org.milena.web.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Partition;
import org.milena.broker.api.operation.TopicOperations.TopicDescription;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.web.page.Await;
import org.milena.web.deadletters.DeadLetterReader.LetterPage;
import org.milena.web.deadletters.Replay.Location;

/**
 * Tests the replay of dead letters against an embedded broker. Like the connector, the tests write each dead letter in its own transaction, so a
 * transaction marker follows it in the log.
 */
class ReplayTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final String DLQ_TOPIC = "orders.DLT";

    @TempDir
    Path directory;
    private EmbeddedBroker broker;
    private Admin admin;
    private KafkaProducer<String, String> connector;

    @BeforeEach
    void start() throws Exception {
        broker = EmbeddedBroker.start(directory);
        admin = Admin.create(broker.properties());
        admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1), new NewTopic(DLQ_TOPIC, 2, (short) 1))).all().get(30, TimeUnit.SECONDS);
        connector = new KafkaProducer<>(broker.properties("transactional.id", "connector"), new StringSerializer(), new StringSerializer());
        connector.initTransactions();
    }

    @AfterEach
    void stop() {
        connector.close();
        admin.close();
        broker.close();
    }

    private Operations operations() {
        return broker.broker().operations();
    }

    /** @param originalTopic the topic that the record came from, or null to omit the origin headers */
    private void sendDeadLetter(int partition, String value, String originalTopic) {
        ProducerRecord<String, String> letter = new ProducerRecord<>(DLQ_TOPIC, partition, value, value);
        if (originalTopic != null) {
            letter.headers().add(DeadLetter.TOPIC, originalTopic.getBytes(StandardCharsets.UTF_8)).add(DeadLetter.PARTITION, new byte[] {'1'});
        }
        connector.beginTransaction();
        connector.send(letter);
        connector.flush();
        connector.commitTransaction();
        broker.awaitMarkers();
    }

    private Replay replay(List<Location> selected) {
        Replay replay = new Replay(operations().topics(), operations().records(), operations().groups(), ANNA, DLQ_TOPIC, selected);
        replay.run();
        return replay;
    }

    private LetterPage read(boolean includeReplayed, String cursor, int pageSize) {
        return new DeadLetterReader(operations().topics(), operations().records(), operations().groups())
                .read(ANNA, DLQ_TOPIC, includeReplayed, cursor, pageSize);
    }

    private static List<String> values(LetterPage letters) {
        return letters.letters().stream().map(letter -> new String(letter.record().value(), StandardCharsets.UTF_8)).toList();
    }

    private List<String> readOrders() {
        return Await.result(operations().records().read(ANNA, new RecordQuery("orders", 1, 0, 100, true))).records().stream()
                .map(record -> new String(record.value(), StandardCharsets.UTF_8)).toList();
    }

    /** Returns the committed offset of the group that tracks which dead letters have been replayed. */
    private long replayedOffset(int partition) throws Exception {
        return admin.listConsumerGroupOffsets(DLQ_TOPIC + ".replayed").partitionsToOffsetAndMetadata().get(30, TimeUnit.SECONDS)
                .get(new TopicPartition(DLQ_TOPIC, partition)).offset();
    }

    @Test
    void replayingASelectionAndThenAllSendsEachOnce() throws Exception {
        for (String value : List.of("a", "b", "c", "d")) {
            sendDeadLetter(0, value, "orders");
        }
        assertThat(values(read(false, "", 10))).containsExactly("a", "b", "c", "d");
        assertThat(replay(List.of(new Location(0, 4), new Location(0, 4), new Location(0, 5), new Location(0, 7))).getSent())
                .as("the others are markers")
                .isOne();
        assertThat(readOrders()).containsExactly("c");
        assertThat(values(read(false, "", 10))).containsExactly("a", "b", "d");
        assertThat(read(true, "", 10).letters()).extracting(DeadLetter::replayed).containsExactly(false, false, true, false);
        assertThat(replayedOffset(0)).as("the first pending dead letter").isZero();
        assertThat(replay(null).getSent()).isEqualTo(3);
        assertThat(readOrders()).containsExactly("c", "a", "b", "d");
        assertThat(read(false, "", 10)).isEqualTo(new LetterPage(List.of(), null, 0));
        assertThat(replayedOffset(0)).as("after the last marker, so the group has no lag").isEqualTo(8);
        assertThat(replay(null).getSent()).isZero();
        sendDeadLetter(0, "e", "orders");
        assertThat(values(read(false, "", 10))).containsExactly("e");
    }

    @Test
    void unsentLettersStayPendingAndAFailureKeepsProgress() {
        sendDeadLetter(0, "whose", null);
        sendDeadLetter(0, "a", "orders");
        Replay completed = replay(null);
        assertThat(completed.getState()).isEqualTo(Replay.State.DONE);
        assertThat(completed.getLeft()).isOne();
        assertThat(values(read(false, "", 10))).containsExactly("whose");
        sendDeadLetter(0, "b", "orders");
        sendDeadLetter(0, "lost", "deleted");
        sendDeadLetter(0, "c", "orders");
        Replay failed = replay(null);
        assertThat(failed.getState()).isEqualTo(Replay.State.FAILED);
        assertThat(failed.getProblem()).isEqualTo("Topic deleted can't be described: There is no topic deleted");
        assertThat(values(read(false, "", 10))).containsExactly("whose", "lost", "c");
    }

    @Test
    void aRecordThatFailsAgainIntoALaterPartitionIsNotReplayedTwice() {
        sendDeadLetter(0, "a", "orders");
        RecordOperations failingConsumer = (RecordOperations) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {RecordOperations.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("send")) {
                        sendDeadLetter(1, "a", "orders");
                    }
                    return method.invoke(operations().records(), arguments);
                });
        new Replay(operations().topics(), failingConsumer, operations().groups(), ANNA, DLQ_TOPIC, null).run();
        assertThat(readOrders()).containsExactly("a");
        assertThat(read(false, "", 10).letters()).extracting(DeadLetter::partition).containsExactly(1);
    }

    @Test
    void aRecordThatFitsOnlyCompressedAndOneOfTheMaximumSizeAreReplayedWhole() {
        byte[] largest = new byte[1_048_588 - 72];
        new Random(1).nextBytes(largest);
        List<byte[]> values = List.of("order ".repeat(400_000).getBytes(StandardCharsets.UTF_8), largest);
        List<Header> headers = List.of(new Header(DeadLetter.TOPIC, "orders".getBytes(StandardCharsets.UTF_8)),
                new Header(DeadLetter.PARTITION, new byte[] {'1'}), new Header(DeadLetter.TIMESTAMP, new byte[] {'7'}));
        values.forEach(value -> Await.result(operations().records().sendCompressed(ANNA, DLQ_TOPIC, new NewRecord(0, null, null, value, headers))));
        assertThat(replay(null).getSent()).isEqualTo(2);
        for (int offset = 0; offset < 2; offset++) {
            assertThat(Await.result(operations().records().readLarge(ANNA, "orders", 1, offset)).records().get(0).value())
                    .isEqualTo(values.get(offset));
        }
    }

    @Test
    void pagesSpanAllPartitions() {
        for (int i = 0; i < 7; i++) {
            sendDeadLetter(i % 2, "v" + i, "orders");
        }
        LetterPage first = read(false, "", 3);
        LetterPage second = read(false, first.next(), 3);
        LetterPage third = read(false, second.next(), 3);
        assertThat(values(first)).containsExactly("v0", "v1", "v2");
        assertThat(values(second)).containsExactly("v3", "v4", "v5");
        assertThat(values(third)).containsExactly("v6");
        assertThat(third.next()).isNull();
    }

    @Test
    void aPartitionWithoutALeaderIsReportedAndKeepsItsPlaceInTheCursor() {
        for (int i = 0; i < 7; i++) {
            sendDeadLetter(i % 2, "v" + i, "orders");
        }
        TopicDescription description = new TopicDescription(DLQ_TOPIC, "id", false,
                List.of(new Partition(0, 1, 0, List.of(1), List.of(1)), new Partition(1, -1, 0, List.of(1), List.of())));
        TopicOperations oneOffline = (TopicOperations) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {TopicOperations.class},
                (proxy, method, arguments) -> CompletableFuture.completedStage(description));
        LetterPage first = read(false, "", 2);
        LetterPage second = new DeadLetterReader(oneOffline, operations().records(), operations().groups())
                .read(ANNA, DLQ_TOPIC, false, first.next(), 2);
        assertThat(values(first)).containsExactly("v0", "v1");
        assertThat(values(second)).containsExactly("v2", "v4");
        assertThat(second.unavailable()).isOne();
        assertThat(values(read(false, second.next(), 10))).containsExactly("v3", "v5", "v6");
    }

    @Test
    void pagesKeepTheOrderOfAPartitionWhoseTimestampsDescend() {
        connector.beginTransaction();
        for (int i = 0; i < 3; i++) {
            connector.send(new ProducerRecord<>(DLQ_TOPIC, 0, System.currentTimeMillis() - i * 60_000, null, "v" + i));
        }
        connector.flush();
        connector.commitTransaction();
        broker.awaitMarkers();
        LetterPage first = read(false, "", 2);
        assertThat(values(first)).containsExactly("v0", "v1");
        assertThat(values(read(false, first.next(), 2))).containsExactly("v2");
    }

    @Test
    void aHeaderCannotDirectAReplayToAnInternalTopic() {
        sendDeadLetter(0, "forged", "__consumer_offsets");
        Replay replay = replay(null);
        assertThat(replay.getState()).isEqualTo(Replay.State.FAILED);
        assertThat(replay.getSent()).isZero();
        assertThat(replay.getProblem()).endsWith("Cannot append to internal topic __consumer_offsets");
    }

    @Test
    void aReplayRequiresTheOperatorRoleAndAccessToTheOriginalTopic() {
        broker.broker().access().users().save(ANNA, new User("only-letters", Role.OPERATOR, List.of(DLQ_TOPIC), List.of(DLQ_TOPIC), false));
        broker.broker().access().users().save(ANNA, new User("reader", Role.READER, List.of(), List.of(), false));
        sendDeadLetter(0, "a", "orders");
        Map<String, String> reasons = Map.of("only-letters", "may only use topics that begin with orders.DLT, not orders",
                "reader", "requires the role operator, but reader has the role reader");
        reasons.forEach((user, reason) -> {
            Replay replay = new Replay(operations().topics(), operations().records(), operations().groups(),
                    new Caller(user, Caller.Origin.CONSOLE, null), DLQ_TOPIC, null);
            replay.run();
            assertThat(replay.getState()).as(user).isEqualTo(Replay.State.FAILED);
            assertThat(replay.getProblem()).as(user).endsWith(reason);
        });
        assertThat(readOrders()).isEmpty();
        assertThat(values(read(false, "", 2))).containsExactly("a");
    }

    @Test
    void theReplayedOffsetSkipsDeletedLetters() throws Exception {
        sendDeadLetter(0, "old", "orders");
        sendDeadLetter(0, "a", "orders");
        Await.result(operations().records().deleteBefore(ANNA, DLQ_TOPIC, 0, 2));
        assertThat(replay(List.of(new Location(0, 2))).getSent()).isOne();
        assertThat(replayedOffset(0)).isEqualTo(4);
    }
}
