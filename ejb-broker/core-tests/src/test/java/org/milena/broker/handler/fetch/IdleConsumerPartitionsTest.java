package org.milena.broker.handler.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.replication.Partition;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Wait;

/** A consumer's fetch skips the idle partitions of a large session, and misses none of their changes. */
class IdleConsumerPartitionsTest {

    private static final String TOPIC = "orders";
    private static final int PARTITIONS = FetchSession.LARGE;
    private static final int VERSION = 12;
    /** Longer than the test waits for a response. */
    private static final int FOREVER_MS = 600_000;

    private EmbeddedBroker broker;
    private Admin admin;
    private KafkaProducer<String, String> producer;
    private WireClient client;
    private int sessionId;
    private int epoch;
    private long nanos;

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("milena.log.dir.min.free", "0"));
        admin = Admin.create(broker.properties());
        admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1))).all().get();
        producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer());
        client = new WireClient(broker.port()).patience(120_000);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        producer.close();
        admin.close();
        broker.close();
    }

    @Test
    void onlyPartitionsThatChangeAreLookedAt() throws Exception {
        FetchSession session = quietSession(PARTITIONS);
        assertThat(active(session)).containsExactly(PARTITIONS - 1);
        produce(7);
        assertThat(active(session)).containsExactly(PARTITIONS - 1, 7);
        nanos += TimeUnit.MILLISECONDS.toNanos(IdlePartitions.RECHECK_MS);
        assertThat(active(session)).hasSize(PARTITIONS);
    }

    @Test
    void aSmallSessionHasNoIdlePartitions() {
        assertThat(active(quietSession(PARTITIONS - 1))).hasSize(PARTITIONS - 1);
    }

    @Test
    void aRecordThatArrivesWhileAPartitionBecomesIdleIsNotMissed() throws Exception {
        produce(7); // the session's last result for it is older
        assertThat(active(quietSession(PARTITIONS))).contains(7);
    }

    @Test
    void aWaitingFetchGetsTheRecordsOfAnIdlePartition() throws Exception {
        beginToWait(1);
        produce(7);
        assertThat(answer()).extracting(PartitionData::partitionIndex, PartitionData::highWatermark, each -> each.records().sizeInBytes() > 0)
                .containsExactly(tuple(7, 1L, true));
    }

    @Test
    void aFetchWaitsForItsMinimumAcrossIdlePartitions() throws Exception {
        beginToWait(2_500);
        for (int index : List.of(3, 5, 9)) {
            produce(index);
        }
        assertThat(answer()).extracting(PartitionData::partitionIndex).containsExactlyInAnyOrder(3, 5, 9);
    }

    @Test
    void theDeletionOfATopicIsReportedForAllItsPartitions() throws Exception {
        beginToWait(1);
        admin.deleteTopics(List.of(TOPIC)).all().get();
        assertThat(answer()).isNotEmpty();
        Wait.until("every partition has an error", () -> {
            send(incremental());
            return answer().stream().filter(each -> each.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()).count() == PARTITIONS;
        });
    }

    private Partition partition(int index) {
        return broker.broker().replicas().partition(TOPIC, index);
    }

    private void produce(int index) throws Exception {
        producer.send(new ProducerRecord<>(TOPIC, index, null, "x".repeat(1_000))).get();
    }

    private static FetchRequestData full(int partitions) {
        List<FetchRequestData.FetchPartition> all = IntStream.range(0, partitions)
                .mapToObj(index -> new FetchRequestData.FetchPartition().setPartition(index).setPartitionMaxBytes(1 << 20)).toList();
        return new FetchRequestData().setMaxBytes(1 << 20).setTopics(List.of(new FetchRequestData.FetchTopic().setTopic(TOPIC).setPartitions(all)));
    }

    /** A session whose client has been told three times that all partitions are empty. */
    private FetchSession quietSession(int partitions) {
        BrokerClock clock = new BrokerClock() {
            @Override
            public long millis() {
                return 0;
            }

            @Override
            public long nanoTime() {
                return nanos;
            }
        };
        FetchSession session = new FetchSession(1, new FetchSession.Owner(KafkaPrincipal.ANONYMOUS, -1), false,
                FetchSession.partitionsOf(full(partitions)), clock);
        PartitionResult empty = new PartitionResult(Errors.NONE, null, 0, 0, 0, null, null);
        for (int response = 0; response < 3; response++) {
            for (FetchPartition wanted : session.update(new FetchRequestData())) {
                session.remember(wanted, empty, false);
                session.maybeIdle(wanted, partition(wanted.key().index()), null, empty);
            }
        }
        return session;
    }

    private static List<Integer> active(FetchSession session) {
        return session.update(new FetchRequestData()).stream().map(wanted -> wanted.key().index()).toList();
    }

    private void beginToWait(int minBytes) throws IOException {
        sessionId = ((FetchResponseData) client.call(ApiKeys.FETCH, VERSION, full(PARTITIONS).setSessionEpoch(0))).sessionId();
        for (int quiet = 0; quiet < 3; quiet++) {
            send(incremental());
            assertThat(answer()).isEmpty();
        }
        send(incremental().setMinBytes(minBytes).setMaxWaitMs(FOREVER_MS));
    }

    private FetchRequestData incremental() {
        return new FetchRequestData().setMaxBytes(1 << 20).setSessionId(sessionId).setSessionEpoch(++epoch);
    }

    private void send(FetchRequestData request) throws IOException {
        client.send(WireClient.frame(ApiKeys.FETCH, VERSION, epoch, request));
    }

    private List<PartitionData> answer() throws IOException {
        FetchResponseData response = (FetchResponseData) client.receive(ApiKeys.FETCH, VERSION, epoch);
        assertThat(response.errorCode()).isZero();
        return response.responses().stream().flatMap(topic -> topic.partitions().stream()).toList();
    }
}
