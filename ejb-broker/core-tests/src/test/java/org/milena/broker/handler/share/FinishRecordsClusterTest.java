package org.milena.broker.handler.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.milena.broker.handler.share.QueueOperator.ANNA;
import static org.milena.broker.handler.share.QueueOperator.get;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.DeadLetterBatch;
import org.milena.broker.api.operation.DeadLetterBatch.Letter;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.cluster.Feature;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.testing.Wait;

/** Operators at two brokers replay the same dead letters, while the leader of those stops. */
class FinishRecordsClusterTest {

    private static final int LETTERS = 6;
    private static final List<String> SOURCES = List.of("plain.DLT", "queue.DLT");

    private static EmbeddedBroker start(Path dir, InMemoryMetadataStore store, int id) {
        EmbeddedBroker broker = EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(), Map.of("node.id", String.valueOf(id),
                "milena.segment.cache.bytes", "0", "offsets.topic.num.partitions", "1", "offsets.topic.replication.factor", "3",
                "transaction.state.log.num.partitions", "1", "transaction.state.log.replication.factor", "3"));
        broker.delayMarkers(0);
        return broker;
    }

    private static NewRecord copy(String value) {
        return new NewRecord(0, null, null, value.getBytes(UTF_8), List.of());
    }

    /** Repeats each request until it has succeeded and the dead letter is closed. */
    private static void replayAll(EmbeddedBroker at, String source, CountDownLatch halfway) {
        for (long offset = 0; offset < LETTERS; offset++) {
            DeadLetterBatch batch = new DeadLetterBatch(source, 0, List.of(new Letter(offset, offset, offset + 1, copy(source + offset))), "orders");
            Wait.untilAsserted("the dead letter is closed", () -> assertThatCode(() ->
                    assertThat(get(at.broker().operations().records().closeDeadLetters(ANNA, batch)).inUse()).isZero()).doesNotThrowAnyException());
            if (offset == LETTERS / 2) {
                halfway.countDown();
            }
        }
    }

    @Test
    void eachDeadLetterIsReplayedOnce(@TempDir Path dir) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        ExecutorService operators = Executors.newCachedThreadPool();
        try (EmbeddedBroker first = start(dir, store, 1); EmbeddedBroker second = start(dir, store, 2);
             Admin admin = Admin.create(first.properties())) {
            List<Future<?>> replays = new ArrayList<>();
            try (EmbeddedBroker leader = start(dir, store, 3)) {
                prepare(store, admin, List.of(first, second, leader));
                CountDownLatch halfway = new CountDownLatch(1);
                for (EmbeddedBroker at : List.of(first, second)) {
                    SOURCES.forEach(source -> replays.add(operators.submit(() -> replayAll(at, source, halfway))));
                }
                assertThat(halfway.await(Wait.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
            }
            for (Future<?> replay : replays) {
                replay.get();
            }
            List<String> expected = SOURCES.stream().flatMap(source -> IntStream.range(0, LETTERS).mapToObj(offset -> source + offset)).toList();
            assertThat(TopicContents.committed(first, "orders").exactly(expected.size())).extracting(ConsumerRecord::value)
                    .containsExactlyInAnyOrderElementsOf(expected);
            assertThat(new QueueOperator(first, ANNA, "queue.DLT").states()).isEmpty();
        } finally {
            operators.shutdownNow();
        }
    }

    private static void prepare(InMemoryMetadataStore store, Admin admin, List<EmbeddedBroker> brokers) throws Exception {
        Wait.until("all brokers", () -> brokers.stream().allMatch(each -> each.broker().metadata().image().brokers().size() == 3));
        store.raiseLevel(Feature.FINISH_RECORDS.level(), Set.of()); // the brokers would take 30 s
        Wait.until("the feature level", () -> brokers.stream().allMatch(each -> each.broker().topics().features().isFinal(Feature.FINISH_RECORDS)));
        Map<Integer, List<Integer>> ledByThird = Map.of(0, List.of(3, 1, 2));
        admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(2, 1))), new NewTopic("plain.DLT", ledByThird),
                new NewTopic("queue.DLT", ledByThird).configs(Map.of("milena.jms.destination", "queue")))).all().get();
        try (Producer<String, String> producer = new KafkaProducer<>(brokers.get(0).properties(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < LETTERS; i++) {
                SOURCES.forEach(source -> producer.send(new ProducerRecord<>(source, "failed")));
            }
        }
    }
}
