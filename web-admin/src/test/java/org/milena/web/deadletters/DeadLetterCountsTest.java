package org.milena.web.deadletters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.web.deadletters.LetterFilter.NONE;
import static org.milena.web.deadletters.LetterJob.Action.DISCARD;
import static org.milena.web.deadletters.LetterTopic.ANNA;
import static org.milena.web.deadletters.LetterTopic.CONTENT;
import static org.milena.web.deadletters.LetterTopic.values;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;
import org.milena.web.deadletters.DeadLetterReader.LetterPage;
import org.milena.web.deadletters.LetterSummary.Share;
import org.milena.web.page.Await;

/** Counting and listing dead letters, against an embedded broker. {@link LetterTopic#open} compares each list with its count. */
class DeadLetterCountsTest {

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

    /** Returns the sources with a function applied to the results of one method of RecordOperations. */
    private LetterSources intercepted(String name, UnaryOperator<Object> result) {
        LetterSources real = topic.sources;
        RecordOperations records = (RecordOperations) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RecordOperations.class},
                (proxy, method, arguments) -> method.getName().equals(name) ? result.apply(method.invoke(real.records(), arguments))
                        : method.invoke(real.records(), arguments));
        return new LetterSources(real.topics(), records, real.groups(), real.shares(), real.jms());
    }

    private LetterSources withSecondPartitionOffline() {
        return intercepted("ranges", ranges -> Map.of(0, ((Map<?, ?>) ranges).get(0), 1,
                CompletableFuture.failedFuture(new OperationException(5, "LEADER_NOT_AVAILABLE", true, "No leader"))));
    }

    @Test
    void onlyCommittedLettersThatAreNeitherClosedNorDeletedCount() {
        topic.write(List.of(topic.letter(0, "deleted"), topic.letter(0, "discarded"), topic.letter(0, "open")));
        producer.beginTransaction();
        producer.send(topic.letter(0, "aborted"));
        producer.flush();
        assertThat(topic.count(NONE)).as("behind an open transaction").isEqualTo(new LetterCount(3, false));
        producer.abortTransaction();
        broker.awaitMarkers();

        Await.result(topic.sources.records().deleteBefore(ANNA, topic.name, 0, 1));
        topic.run(DISCARD, new LetterFilter("", "", "discarded"));
        assertThat(topic.open()).containsExactly("open");

        Await.result(topic.sources.groups().delete(ANNA, topic.name + ".replayed"));
        assertThat(topic.open()).as("without the marks").containsExactly("discarded", "open");
    }

    @Test
    void lettersAreCountedByGroupAndCause() {
        topic.write(List.of(topic.letter(0, "a", "group", "shop", "cause", "Timeout"), topic.letter(1, "b", "group", "shop", "cause", "Timeout"),
                topic.letter(1, "c", "group", "shop"), topic.letter(0, "d", "group", "bills", "cause", "Timeout", "cause.message", "no stock")));
        Await.result(topic.sources.shares().alterSettings(ANNA, "idle", Map.of(ShareGroupOperations.DEAD_LETTER_TOPIC, topic.name)));

        assertThat(topic.reader().summary().causes(NONE))
                .containsExactly(new Share("Timeout", new LetterCount(3, true)), new Share(DeadLetter.UNKNOWN_CAUSE, new LetterCount(1, true)));
        assertThat(topic.open(new LetterFilter("shop", "Timeout", ""))).containsExactlyInAnyOrder("a", "b");
        assertThat(topic.open(new LetterFilter("", "", "STOCK"))).containsExactly("d");
        assertThat(topic.open(new LetterFilter("", "", "dead-letter"))).isEmpty();
        DeadLetterTotals totals = Wait.forValue("the cached overview of the topics", () -> topic.counts.totals(ANNA, NameLimits.NONE),
                each -> each.ofGroup("shop").open() > 0);
        assertThat(Stream.of("shop", "bills", "idle").map(group -> totals.ofGroup(group).text())).containsExactly("3", "1", "0");
        DeadLetterTotals limited = topic.counts.totals(ANNA, new NameLimits(name -> !name.equals(topic.name), group -> !group.equals("bills")));
        assertThat(Stream.of("bills", "idle").map(limited::ofGroup)).containsOnly(LetterCount.UNKNOWN);
    }

    @Test
    void aTopicWithAnotherNameIsFoundByItsHeaders() {
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        for (String[] each : new String[][] {{"failed", "__connect.errors.topic"}, {"retry-0", "kafka_original-topic"}, {"audit", "topic"}}) {
            Await.result(topic.sources.topics().create(ANNA, new NewTopic(each[0], 2, 1, Map.of())));
            records.add(new ProducerRecord<>(each[0], 1, "k", "v", List.of(new RecordHeader(each[1], topic.original.getBytes(UTF_8)))));
        }
        topic.write(records);
        NameLimits own = new NameLimits(List.of("failed", "retry-0", "audit")::contains, group -> true);

        DeadLetterTotals totals = Wait.forValue("the search", () -> topic.counts.totals(ANNA, own), each -> each.all().open() > 0);

        assertThat(totals.topics()).map(DeadLetterTotals.Topic::name).containsExactly("failed");
        assertThat(totals.all()).isEqualTo(new LetterCount(1, true));
    }

    @Test
    void aViewerGetsCountsButNoCauses() {
        broker.broker().access().users().save(ANNA, new User("viewer", Role.VIEWER, List.of(), List.of(), false));
        Caller viewer = new Caller("viewer", Caller.Origin.CONSOLE, null);
        topic.write(0, "a", "group", "viewed");

        Wait.until("the count", () -> topic.counts.totals(viewer, NameLimits.NONE).ofGroup("viewed").open() == 1);
        assertThatThrownBy(() -> new LetterLog(topic.sources, viewer, topic.name).requireReadable()).hasMessageContaining("role reader");
    }

    @Test
    void anIndexReadsEachLetterOnceAndSaysAtLeastWhenItIsFull() {
        topic.write(IntStream.range(0, 2_500).mapToObj(i -> topic.letter(0, "v" + i, "cause", i == 2_400 ? "Rare" : "Usual")).toList());
        AtomicInteger reads = new AtomicInteger();
        LetterSources counted = intercepted("read", page -> {
            reads.incrementAndGet();
            return page;
        });
        LetterIndex index = new LetterIndex();

        LetterCount cut = index.refresh(new LetterLog(counted, ANNA, topic.name), 1_000).count(NONE);
        assertThat(cut.text()).isEqualTo("at least 1,000");
        LetterLog log = new LetterLog(counted, ANNA, topic.name);
        index.refresh(log, 10_000);
        reads.set(0);
        LetterSummary summary = index.refresh(log, 10_000);

        assertThat(summary.count(NONE)).isEqualTo(new LetterCount(2_500, true));
        assertThat(reads).hasValue(0);
        assertThat(values(new DeadLetterReader(log, summary, CONTENT).read(new LetterFilter("", "Rare", ""), false, LetterCursor.START, 50)))
                .containsExactly("v2400");
        assertThat(reads).hasValue(1);
    }

    @Test
    void pagesSpanAllPartitionsAndAnUnavailableOneKeepsItsPlace() {
        long now = System.currentTimeMillis();
        topic.write(IntStream.range(0, 7).mapToObj(i -> new ProducerRecord<String, String>(topic.name, i % 2, now + i, null, "v" + i)).toList());
        LetterLog oneOffline = new LetterLog(withSecondPartitionOffline(), ANNA, topic.name);
        LetterSummary partial = new LetterIndex().refresh(oneOffline, 100);

        LetterPage first = topic.reader().read(NONE, false, LetterCursor.START, 2);
        LetterPage second = new DeadLetterReader(oneOffline, partial, CONTENT).read(NONE, false, first.next(), 2);
        LetterPage third = topic.reader().read(NONE, false, second.next(), 10);

        assertThat(values(first)).containsExactly("v0", "v1");
        assertThat(values(second)).containsExactly("v2", "v4");
        assertThat(values(third)).containsExactly("v3", "v5", "v6");
        assertThat(third.next()).isNull();
        assertThat(partial.count(NONE)).isEqualTo(new LetterCount(4, false));
    }

    @Test
    void aJobThatIsContinuedIncludesThePartitionThatWasUnavailable() {
        topic.write(List.of(topic.letter(0, "a"), topic.letter(1, "b")));
        LetterJob first = new LetterJob(withSecondPartitionOffline(), ANNA, topic.name, DISCARD, LetterSelection.matching(NONE, null), CONTENT);
        first.run();
        assertThat(first.report().state()).isEqualTo(LetterJob.State.FAILED);
        topic.write(0, "later");

        topic.run(DISCARD, LetterSelection.matching(NONE, LetterCursor.parse(first.next().until().text()).orElseThrow()));

        assertThat(topic.open()).containsExactly("later");
    }

    @Test
    void pagesKeepTheOrderOfAPartitionWhoseTimestampsDescend() {
        long now = System.currentTimeMillis();
        topic.write(IntStream.range(0, 3).mapToObj(i -> new ProducerRecord<String, String>(topic.name, 0, now - i * 60_000, null, "v" + i)).toList());

        LetterPage first = topic.reader().read(NONE, false, LetterCursor.START, 2);

        assertThat(values(first)).containsExactly("v0", "v1");
        assertThat(values(topic.reader().read(NONE, false, first.next(), 2))).containsExactly("v2");
    }
}
