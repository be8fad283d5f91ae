package org.milena.broker.handler.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.config.QueueOptions.PASS_OPEN_TRANSACTIONS;
import static org.milena.broker.handler.share.ShareWire.REJECT;
import static org.milena.broker.handler.share.ShareWire.acquired;
import static org.milena.broker.handler.share.ShareWire.partition;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.network.WireClient;
import org.milena.broker.remote.RemoteCounters;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.FaultyBucket;
import org.milena.broker.testing.TieredFixture;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.testing.Wait;

/** Share groups whose records are in remote storage, also with a slow or failing bucket. */
class TieredQueueTest {

    private static TieredFixture tiered;
    private static EmbeddedBroker broker;

    @BeforeAll
    static void start(@TempDir Path dir) {
        tiered = new TieredFixture(dir, "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1",
                "group.share.min.heartbeat.interval.ms", "50", "group.share.heartbeat.interval.ms", "50");
        broker = tiered.broker();
        broker.delayMarkers(0);
    }

    @AfterEach
    void recover() {
        tiered.recover();
    }

    @AfterAll
    static void stop() {
        tiered.close();
    }

    /** A queue with two remote segments of ten records, and one local record. */
    private static ShareQueue queue(String... configs) throws Exception {
        ShareQueue queue = new ShareQueue(broker, tiered.admin(), configs);
        tiered.tier(queue.name);
        tiered.offload(queue.partition, 21);
        return queue;
    }

    private static void send(ShareWire member, ShareFetchRequestData request) throws IOException {
        member.wire.send(WireClient.frame(ApiKeys.SHARE_FETCH, 2, 1, request));
    }

    private static PartitionData receive(ShareWire member) throws IOException {
        return partition((ShareFetchResponseData) member.wire.receive(ApiKeys.SHARE_FETCH, 2, 1));
    }

    private static ShareFetchRequestData probe(ShareFetchRequestData request) {
        request.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.PROBE_TAG, new byte[0]));
        return request;
    }

    @Test
    void aDownloadWakesTheFetchAndIsNeitherAnErrorNorADeliveryNorAnEmptyQueue() throws Exception {
        ShareQueue queue = queue();
        tiered.holdDownloads();
        try (ShareWire member = queue.member()) {
            Wait.until("a download begins", () -> {
                assertThat(acquired(partition(member.fetch(1, request -> request.setMaxWaitMs(5))))).isEmpty();
                return broker.bucket().held() > 0;
            });
            assertThat(acquired(partition(member.fetch(1, request -> request.setMaxWaitMs(5))))).isEmpty();
            assertThat(acquired(partition(member.fetch(1, request -> probe(request).setMaxWaitMs(5))))).isEqualTo("KAFKA_STORAGE_ERROR");

            send(member, probe(member.fetchRequest(1)).setMaxWaitMs(Integer.MAX_VALUE));
            tiered.recover();
            assertThat(acquired(receive(member))).isEqualTo("0-0x1");
            assertThat(member.take(3)).isEqualTo("1-3x1");
        }
    }

    @Test
    void aFailureIsRetriableAndKafkasConsumerGetsEveryRecordOnceAfterIt() throws Exception {
        ShareQueue queue = queue();
        tiered.failDownloads();
        List<String> received = new ArrayList<>();
        try (ShareWire member = queue.member(); var consumer = new KafkaShareConsumer<>(broker.properties("group.id", queue.name),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(queue.name));
            assertThat(consumer.poll(Duration.ZERO)).isEmpty();
            PartitionData failed = member.fetch(1);
            assertThat(acquired(failed)).isEqualTo("KAFKA_STORAGE_ERROR");
            assertThat(failed.errorMessage()).contains(FaultyBucket.FAILURE);
            assertThat(consumer.poll(Duration.ofMillis(20))).isEmpty();

            tiered.recover();
            Wait.until("all records", () -> {
                consumer.poll(Duration.ofMillis(50))
                        .forEach(record -> received.add(TieredFixture.id(record.value()) + "x" + record.deliveryCount().orElseThrow()));
                return received.size() >= 21;
            });
        }
        assertThat(received).isEqualTo(IntStream.range(0, 21).mapToObj(id -> id + "x1").toList());
    }

    @Test
    void aFetchCopiesLittleMoreThanItDelivers() throws Exception {
        ShareQueue queue = queue();
        try (ShareWire member = queue.member()) {
            for (int i = 0; i < 10; i++) {
                assertThat(member.take(1)).isEqualTo(i + "-" + i + "x1");
            }
        }
        long copiedBytes = broker.broker().remoteLogs().topicCounters().get(queue.name).get(RemoteCounters.Event.FETCH_BYTES);
        assertThat(copiedBytes / TieredFixture.VALUE_BYTES).isEqualTo(10);
    }

    @Test
    void aRecordThatHasLeftTheDiskSinceItsDeliveryBecomesADeadLetter() throws Exception {
        tiered.admin().createTopics(List.of(new NewTopic("dead", 1, (short) 1))).all().get();
        ShareQueue queue = new ShareQueue(broker, tiered.admin(), ShareKeys.DEAD_LETTER_TOPIC, "dead", ShareKeys.RECORD_LOCK_DURATION_MS, "60000");
        tiered.tier(queue.name);
        tiered.send(queue.partition, null, "poison");
        try (ShareWire member = queue.member()) {
            assertThat(member.take(1)).isEqualTo("0-0x1");
            tiered.offload(queue.partition, 11);
            tiered.holdDownloads();
            member.acknowledge(0, 0, REJECT);
            broker.bucket().awaitHeld();
            tiered.failDownloads();
            assertThat(queue.startOffset()).isZero();
            tiered.recover();
        }
        assertThat(ShareQueue.read(broker, "dead", 1).get(0).value()).isEqualTo("poison");
    }

    @Test
    void aGroupThatStartsByDurationFindsItsOffsetInRemoteStorage() throws Exception {
        TopicPartition partition = tiered.create("by-duration");
        for (int i = 0; i < 4; i++) {
            tiered.send(partition, System.currentTimeMillis() - Duration.ofDays(2).toMillis(), "old");
        }
        tiered.offload(partition, 11);
        tiered.configure(new ConfigResource(ConfigResource.Type.GROUP, "recent"), Map.of(ShareKeys.AUTO_OFFSET_RESET, "by_duration:P1D"));
        try (var consumer = new KafkaShareConsumer<>(broker.properties("group.id", "recent"), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(partition.topic()));
            assertThat(Wait.forValue("records", () -> consumer.poll(Duration.ofMillis(50)), records -> !records.isEmpty()).iterator().next().offset())
                    .isEqualTo(4);
        }
    }

    @Test
    void theOutcomesOfPassedTransactionsAreReadFromRemoteIndexes() throws Exception {
        ShareQueue queue = new ShareQueue(broker, tiered.admin(), ShareKeys.ISOLATION_LEVEL, "read_committed", PASS_OPEN_TRANSACTIONS, "true");
        tiered.tier(queue.name);
        try (ShareWire member = queue.member(); var aborting = sender("aborting", queue); var committing = sender("committing", queue)) {
            tiered.send(queue.partition, null, "plain");
            assertThat(member.take(1)).isEqualTo("2-2x1");
            member.acknowledge(2, 2, ShareWire.ACCEPT);
            aborting.abortTransaction();
            committing.commitTransaction();
            broker.awaitMarkers();
            tiered.offload(queue.partition, 11);
            tiered.failDownloads();
            assertThat(member.take(1)).isEqualTo("KAFKA_STORAGE_ERROR");

            tiered.recover();
            assertThat(member.take(1)).isEqualTo("1-1x1");
            assertThat(member.take(1)).isEqualTo("5-5x1");
        }
    }

    /** Returns a producer whose open transaction has one record in the queue. */
    private static KafkaProducer<String, String> sender(String id, ShareQueue queue) throws Exception {
        var sender = new KafkaProducer<>(broker.properties("transactional.id", id, "transaction.timeout.ms", "900000"), new StringSerializer(),
                new StringSerializer());
        sender.initTransactions();
        sender.beginTransaction();
        sender.send(new ProducerRecord<>(queue.name, id)).get();
        return sender;
    }

    @Test
    void theBrowserListsEveryRecordOrFailsWithTheCause() throws Exception {
        ShareQueue queue = queue();
        QueueOperator operator = new QueueOperator(broker, queue);
        tiered.failDownloads();
        Wait.untilAsserted("the failure", () -> QueueOperator.assertFails(() -> operator.list(0, 100), "KAFKA_STORAGE_ERROR", FaultyBucket.FAILURE));

        tiered.recover();
        List<Long> listed = new ArrayList<>();
        long[] next = {0};
        Wait.until("the last page", () -> {
            try {
                var page = operator.list(next[0], 100);
                page.records().forEach(record -> listed.add(record.offset()));
                next[0] = page.nextOffset();
            } catch (OperationException slowMachine) {
                assertThat(slowMachine.retriable()).isTrue();
            }
            return next[0] < 0;
        });
        assertThat(listed).isEqualTo(LongStream.range(0, 21).boxed().toList());
    }
}
