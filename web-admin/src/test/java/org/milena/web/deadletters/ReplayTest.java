package org.milena.web.deadletters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.web.deadletters.LetterFilter.NONE;
import static org.milena.web.deadletters.LetterJob.Action.DISCARD;
import static org.milena.web.deadletters.LetterJob.Action.REPLAY;
import static org.milena.web.deadletters.LetterTopic.ANNA;
import static org.milena.web.deadletters.LetterTopic.CONTENT;
import static org.milena.web.deadletters.LetterTopic.values;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.common.DeadLetterHeaders;
import org.milena.testing.Wait;
import org.milena.web.deadletters.LetterJob.Report;
import org.milena.web.deadletters.LetterJob.State;
import org.milena.web.deadletters.LetterSelection.Place;
import org.milena.web.page.Await;

/** Replaying and discarding dead letters, against an embedded broker. */
class ReplayTest {

    private static EmbeddedBroker broker;
    private static Producer<String, String> producer;

    private final LetterTopic topic = new LetterTopic(broker, producer, Map.of());

    @BeforeAll
    static void start(@TempDir Path directory) {
        broker = LetterTopic.startBroker(directory);
        producer = LetterTopic.startProducer(broker);
    }

    @AfterAll
    static void stop() {
        producer.close();
        broker.close();
    }

    private static LetterFilter cause(String cause) {
        return new LetterFilter("", cause, "");
    }

    private static LetterSelection at(long... offsets) {
        return LetterSelection.of(LongStream.of(offsets).mapToObj(offset -> new Place(0, offset)).toList());
    }

    /** Returns a job whose calls of closeDeadLetters go through a function. */
    private LetterJob intercepted(UnaryOperator<CompletionStage<?>> outcome) {
        LetterSources real = topic.sources;
        RecordOperations records = (RecordOperations) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RecordOperations.class},
                (proxy, method, arguments) -> method.getName().equals("closeDeadLetters")
                        ? outcome.apply((CompletionStage<?>) method.invoke(real.records(), arguments)) : method.invoke(real.records(), arguments));
        return new LetterJob(new LetterSources(real.topics(), records, real.groups(), real.shares(), real.jms()), ANNA, topic.name, REPLAY,
                LetterSelection.matching(NONE, null), CONTENT);
    }

    @Test
    void replayingASelectionAndThenAllSendsEachOnce() {
        Stream.of("a", "b", "c", "d").forEach(value -> topic.write(0, value));

        assertThat(topic.run(REPLAY, at(4, 4, 5, 7))).as("the others are markers").returns(1L, Report::closed).returns(2L, Report::notOpen);
        assertThat(topic.open()).containsExactly("a", "b", "d");
        assertThat(topic.reader().read(NONE, true, LetterCursor.START, 10).letters()).extracting(DeadLetter::closed)
                .containsExactly(false, false, true, false);
        assertThat(List.of(topic.watermark(0), topic.watermark(1))).containsOnly(0L);

        assertThat(topic.run(REPLAY, NONE).closed()).isEqualTo(3);
        assertThat(topic.replayed()).containsExactly("c", "a", "b", "d");
        assertThat(topic.watermark(0)).as("after the last marker, so the group has no lag").isEqualTo(8);
        assertThat(topic.run(REPLAY, NONE).closed()).isZero();
        topic.write(0, "e");
        assertThat(topic.open()).containsExactly("e");
        Wait.untilAsserted("the audit log", () -> assertThat(broker.broker().access().trail()
                .search(ANNA, new Query(topic.name + "-0", null, null, Long.MAX_VALUE, 10))).extracting(each -> each.operation() + " " + each.after())
                .contains("ReplayDeadLetters 3 records at offsets 0, 2, 6 to " + topic.original));
    }

    @Test
    void aFilterClosesOnlyWhatMatchedWhenTheUserLooked() {
        topic.write(List.of(topic.letter(0, "Köln", "cause", "A"), topic.letter(1, "Bonn", "cause", "A"), topic.letter(0, "köln", "cause", "B")));
        LetterCursor seen = topic.reader().log().ends();
        topic.write(0, "Köln later", "cause", "A");

        assertThat(topic.run(DISCARD, LetterSelection.matching(new LetterFilter("", "A", "KÖLN"), seen)).closed()).isOne();

        assertThat(topic.open()).containsExactlyInAnyOrder("Bonn", "köln", "Köln later");
        assertThat(topic.replayed()).isEmpty();
    }

    @Test
    void twoOperatorsReplayEachLetterOnceAndCountWhatTheyDid() {
        List<String> values = IntStream.range(0, 1_200).mapToObj(String::valueOf).toList();
        topic.write(values.stream().map(value -> topic.letter(0, value)).toList());

        CompletableFuture<Report> other = CompletableFuture.supplyAsync(() -> topic.run(REPLAY, NONE), task -> new Thread(task).start());
        List<Report> reports = List.of(topic.run(REPLAY, NONE), other.join());

        assertThat(reports).extracting(Report::state).containsOnly(State.DONE);
        assertThat(reports.stream().mapToLong(Report::closed).sum()).isEqualTo(values.size());
        assertThat(topic.replayed()).isEqualTo(values);
    }

    @Test
    void aLostResponseIsReportedAsUndecidedAndRepeatingSendsNothingTwice() {
        topic.write(List.of(topic.letter(0, "a"), topic.letter(0, "b")));
        LetterJob job = intercepted(outcome -> outcome.thenRun(() -> {
            throw new OperationException(7, "REQUEST_TIMED_OUT", true, "The request timed out");
        }));

        job.run();

        assertThat(job.report()).returns(State.FAILED, Report::state).returns(0L, Report::closed).returns(2L, Report::undecided);
        assertThat(topic.run(REPLAY, NONE).closed()).isZero();
        assertThat(topic.replayed()).containsExactly("a", "b");
    }

    @Test
    void aJobWhoseTimeIsUpIsContinuedByTheNext() {
        topic.write(List.of(topic.letter(0, "a"), topic.letter(0, "whose", "topic", ""), topic.letter(1, "b")));
        LetterJob first = topic.job(ANNA, REPLAY, LetterSelection.matching(NONE, null));

        first.runUntil(() -> true);
        topic.write(1, "later");

        assertThat(first.report()).returns(State.STOPPED, Report::state).returns(1L, Report::closed).returns(1L, Report::unreplayable);
        assertThat(topic.run(REPLAY, first.next())).returns(State.DONE, Report::state).returns(0L, Report::unreplayable);
        assertThat(topic.replayed()).containsExactly("a", "b");
    }

    @Test
    void unsentLettersStayOpenAndAFailureKeepsProgress() {
        topic.write(0, "whose", "topic", "");
        topic.write(0, "a");
        assertThat(topic.run(REPLAY, NONE)).returns(State.DONE, Report::state).returns(1L, Report::unreplayable);

        topic.write(List.of(topic.letter(0, "b"), topic.letter(0, "lost", "topic", "deleted"), topic.letter(1, "c")));
        Report failed = topic.run(REPLAY, NONE);

        assertThat(failed).returns(State.FAILED, Report::state).returns(1L, Report::closed);
        assertThat(failed.problem()).endsWith("There is no topic deleted (at offset 5 of partition 0)");
        assertThat(topic.open()).containsExactlyInAnyOrder("whose", "lost", "c");
        assertThat(topic.run(DISCARD, NONE).closed()).isEqualTo(3);
    }

    @Test
    void aRefusedRecordStopsTheReplayAndLeavesNoAbortedCopies() {
        Await.result(topic.sources.topics().alterSettings(ANNA, topic.original, Map.of("max.message.bytes", "500")));
        String large = new Random(1).ints(1_000, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining());
        topic.write(Stream.of("a", "b", large, "c").map(value -> topic.letter(0, value)).toList());

        Report report = topic.run(REPLAY, NONE);

        assertThat(report).returns(State.FAILED, Report::state).returns(2L, Report::closed).returns(0L, Report::undecided);
        assertThat(report.problem()).endsWith("(at offset 2 of partition 0)");
        assertThat(topic.replayed()).containsExactly("a", "b");
    }

    @Test
    void aRecordThatFailsAgainIntoALaterPartitionIsNotReplayedTwice() {
        topic.write(0, "a");

        intercepted(outcome -> {
            topic.write(1, "a");
            return outcome;
        }).run();

        assertThat(topic.replayed()).containsExactly("a");
        assertThat(topic.open()).containsExactly("a");
    }

    @Test
    void aRecordThatFitsOnlyCompressedAndOneOfTheMaximumSizeAreReplayedWhole() {
        byte[] largest = new byte[1_048_588 - 72];
        new Random(1).nextBytes(largest);
        List<byte[]> values = List.of("order ".repeat(400_000).getBytes(UTF_8), largest);
        List<Header> headers = List.of(new Header(DeadLetterHeaders.TOPIC, topic.original.getBytes(UTF_8)),
                new Header(DeadLetterHeaders.PARTITION, new byte[] {'1'}), new Header(DeadLetterHeaders.TIMESTAMP, new byte[] {'7'}));
        RecordOperations records = topic.sources.records();
        values.forEach(value -> Await.result(records.sendCompressed(ANNA, topic.name, new NewRecord(0, null, null, value, headers))));

        assertThat(topic.run(REPLAY, NONE).closed()).isEqualTo(2);
        broker.awaitMarkers();
        for (int i = 0; i < 2; i++) {
            assertThat(Await.result(records.readLarge(ANNA, topic.original, 1, 2 * i)).records().get(0).value()).isEqualTo(values.get(i));
        }
    }

    @Test
    void thousandsOfInterleavedLettersAreClosedByCauseUntilTheMarksAreFull() {
        Random random = new Random(1);
        topic.write(IntStream.range(0, 20_000).mapToObj(i -> topic.letter(0, "v", "cause", random.nextBoolean() ? "A" : "B")).toList());
        long before = topic.count(cause("A")).open();

        Report report = topic.run(DISCARD, cause("A"));

        assertThat(report.state()).isEqualTo(State.SCATTERED);
        assertThat(report.closed()).isGreaterThan(5_000).isEqualTo(before - topic.count(cause("A")).open());
        assertThat(topic.run(DISCARD, NONE)).returns(State.DONE, Report::state).returns(20_000 - report.closed(), Report::closed);
    }

    @Test
    void aSubscriptionsDeadLetterIsReplayedForItAloneAndStaysIfItHasEnded() {
        topic.write(List.of(topic.letter(0, "a", "group", "audit:jms-durable"), topic.letter(0, "b", "group", "gone:jms-durable")));
        try (Admin admin = Admin.create(broker.properties())) {
            Wait.until("a replay before the broker removes the configs, which have no group", () -> {
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "audit:jms-durable"),
                        List.of(new AlterConfigOp(new ConfigEntry("milena.jms.topic", topic.original), AlterConfigOp.OpType.SET)))).all().get();
                return topic.run(REPLAY, NONE).closed() == 1;
            });
        }

        assertThat(topic.run(REPLAY, NONE).problem()).contains("no longer exists");
        assertThat(topic.open()).containsExactly("b");
        assertThat(Await.result(topic.sources.records().read(ANNA, new RecordQuery(topic.original, 1, 0, 10, false))).records().get(0).headers())
                .extracting(header -> header.name() + "=" + new String(header.value(), UTF_8))
                .containsExactly("JMS_MilenaOnlyGroup=audit:jms-durable");
    }

    @Test
    void aHeaderCannotDirectAReplayToAnInternalTopic() {
        topic.write(0, "forged", "topic", "__consumer_offsets");

        Report report = topic.run(REPLAY, NONE);

        assertThat(report).returns(State.FAILED, Report::state).returns(0L, Report::closed);
        assertThat(report.problem()).contains("Cannot append to internal topic __consumer_offsets");
        assertThat(topic.open()).containsExactly("forged");
    }

    @Test
    void aReplayRequiresTheOperatorRoleAndAccessToTheOriginalTopic() {
        broker.broker().access().users().save(ANNA, new User("only-letters", Role.OPERATOR, List.of(topic.name), List.of(topic.name), false));
        broker.broker().access().users().save(ANNA, new User("reader", Role.READER, List.of(), List.of(), false));
        topic.write(0, "a");
        Map<String, String> reasons = Map.of("only-letters", "may only use topics that begin with " + topic.name + ", not " + topic.original,
                "reader", "requires the role operator, but reader has the role reader");

        reasons.forEach((user, reason) -> {
            LetterJob job = topic.job(new Caller(user, Caller.Origin.CONSOLE, null), REPLAY, LetterSelection.matching(NONE, null));
            job.run();
            assertThat(job.report().state()).as(user).isEqualTo(State.FAILED);
            assertThat(job.report().problem()).as(user).contains(reason);
        });
        LetterJob withoutMatch = topic.job(new Caller("reader", Caller.Origin.CONSOLE, null), DISCARD, at(9));
        withoutMatch.run();

        assertThat(withoutMatch.report().problem()).contains(reasons.get("reader"));
        assertThat(topic.replayed()).isEmpty();
        assertThat(topic.open()).containsExactly("a");
    }

    @Test
    void theWatermarkSkipsDeletedLetters() {
        topic.write(0, "old");
        topic.write(0, "a");
        Await.result(topic.sources.records().deleteBefore(ANNA, topic.name, 0, 2));

        assertThat(topic.run(REPLAY, at(0, 2)).closed()).isOne();
        assertThat(topic.watermark(0)).isEqualTo(4);
    }

    @Test
    void aJmsDeadLetterLeavesItsQueueAndAHeldOneIsRefused() {
        LetterTopic queue = new LetterTopic(broker, producer, Map.of("milena.jms.destination", "queue"));
        queue.write(Stream.of("held", "consumed", "replayed", "discarded", "left").map(value -> queue.letter(0, value)).toList());

        assertThat(queue.run(REPLAY, at(2)).closed()).as("although the queue has no group yet").isOne();
        assertThat(queue.run(DISCARD, at(3)).closed()).isOne();
        assertThat(queue.open()).containsExactly("held", "consumed", "left");
        try (KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(broker.properties("group.id", queue.name,
                "share.acknowledgement.mode", "explicit"), new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of(queue.name));
            List<ConsumerRecord<String, String>> received = Wait.forValue("the dead letters", () -> member.poll(Duration.ofMillis(100))
                    .records(new TopicPartition(queue.name, 0)), records -> !records.isEmpty());
            assertThat(received).extracting(ConsumerRecord::value).containsExactly("held", "consumed", "left");
            member.acknowledge(received.get(1), AcknowledgeType.ACCEPT);
            member.acknowledge(received.get(2), AcknowledgeType.RELEASE);
            member.commitSync();
            assertThat(queue.open()).containsExactly("held", "left");

            Report report = queue.run(REPLAY, at(0, 1));

            assertThat(report).returns(0L, Report::closed).returns(1L, Report::inUse).returns(1L, Report::notOpen);
            assertThat(report.problem()).startsWith("The record at offset 0 is being processed by member");
        }
        assertThat(queue.replayed()).containsExactly("replayed");
    }
}
