package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.milena.broker.testing.TieredFixture.value;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.config.Proves;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RetentionHold;
import org.milena.broker.log.RetentionHold.Held;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TieredFixture;
import org.milena.broker.testing.Tiering;
import org.milena.testing.Wait;

/** Consumers, lookups by time, the console's operations, lag and waiting retention over remote records, also with a slow or failing bucket. */
class TieredReadersTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final long TIME = 1_700_000_000_000L;

    private static TieredFixture tiered;
    private static EmbeddedBroker broker;

    @BeforeAll
    static void start(@TempDir Path dir) {
        tiered = new TieredFixture(dir, "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1",
                "log.retention.check.interval.ms", "50", RemoteStorageKeys.FETCH_MAX_WAIT_MS, "10");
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

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static ListOffsetsResultInfo lookUp(TopicPartition partition, OffsetSpec spec) throws Exception {
        return tiered.admin().listOffsets(Map.of(partition, spec)).partitionResult(partition).get();
    }

    private static List<Long> tieredOffsets(TopicPartition partition) throws Exception {
        return List.of(lookUp(partition, OffsetSpec.earliestLocal()).offset(), lookUp(partition, OffsetSpec.latestTiered()).offset(),
                lookUp(partition, OffsetSpec.earliestPendingUpload()).offset());
    }

    private static ListOffsetsPartitionResponse firstByTime(TopicPartition partition, int timeoutMs) {
        try (WireClient wire = new WireClient(broker.port()).patience((int) Wait.TIMEOUT.toMillis())) {
            return ((ListOffsetsResponseData) wire.call(ApiKeys.LIST_OFFSETS, 10, new ListOffsetsRequestData().setReplicaId(-1)
                    .setTimeoutMs(timeoutMs).setTopics(List.of(new ListOffsetsTopic().setName(partition.topic())
                            .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(0))))))).topics().get(0).partitions().get(0);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void commit(String group, TopicPartition partition, long offset) throws Exception {
        tiered.admin().alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset))).all().get();
    }

    @Test
    void readCommittedSkipsAbortedTransactionsThatSpanSegmentsAndTheLocalStart() throws Exception {
        TopicPartition partition = tiered.create("transactions");
        List<Long> committed = new ArrayList<>();
        try (var sender = new KafkaProducer<>(broker.properties("transactional.id", "sender", "linger.ms", "0"), new StringSerializer(),
                new StringSerializer())) {
            sender.initTransactions();
            for (boolean commits : List.of(false, true, false)) {
                sender.beginTransaction();
                for (int i = 0; i < 9; i++) {
                    long offset = sender.send(new ProducerRecord<>(partition.topic(), value(i))).get().offset();
                    committed.addAll(commits ? List.of(offset) : List.of());
                    committed.add(tiered.send(partition, null, value(i)));
                }
                if (commits) {
                    sender.commitTransaction();
                } else {
                    sender.abortTransaction();
                }
            }
        }
        broker.awaitMarkers();
        long localStart = Tiering.awaitOffloaded(broker, partition);
        long end = lookUp(partition, OffsetSpec.latest()).offset();
        assertThat(localStart).as("inside the last aborted transaction").isBetween(end - 17, end - 3);

        try (var consumer = new KafkaConsumer<>(broker.properties("isolation.level", "read_committed", "auto.offset.reset", "none",
                "max.partition.fetch.bytes", "250000", "fetch.max.wait.ms", "5"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            for (long from : List.of(0L, 12L, localStart - 1, localStart)) {
                List<Long> read = new ArrayList<>();
                consumer.seek(partition, from);
                Wait.until("the end", () -> {
                    consumer.poll(Duration.ofMillis(20)).forEach(record -> read.add(record.offset()));
                    return consumer.position(partition) == end;
                });
                assertThat(read).isEqualTo(committed.stream().filter(offset -> offset >= from).toList());
            }
        }
    }

    @Test
    void lookupsByTimeMatchAScanOfAllTimestamps() throws Exception {
        TopicPartition partition = tiered.create("times");
        long[] times = LongStream.range(0, 35).map(i -> TIME + (i == 17 || i == 24 ? 500 : i * 10 + i * 37 % 11 * 9)).toArray();
        for (long time : times) {
            tiered.send(partition, time, value(0));
        }
        Tiering.awaitOffloaded(broker, partition);
        for (int start : List.of(0, 18)) {
            tiered.admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(start))).all().get();
            assertThat(lookUp(partition, OffsetSpec.maxTimestamp()).offset()).isEqualTo(start == 0 ? 17 : 24);
            for (long time : LongStream.of(times).flatMap(each -> LongStream.of(each, each + 1)).toArray()) {
                int first = IntStream.range(start, times.length).filter(i -> times[i] >= time).findFirst().orElse(-1);
                ListOffsetsResultInfo found = lookUp(partition, OffsetSpec.forTimestamp(time));
                assertThat(List.of(found.offset(), found.timestamp())).containsExactly((long) first, first < 0 ? -1 : times[first]);
            }
        }
    }

    @Test
    void theTieredOffsetsFollowUploadsAndDeletions() throws Exception {
        TopicPartition partition = tiered.create("offsets");
        assertThat(tieredOffsets(partition)).containsExactly(0L, -1L, -1L);
        tiered.send(partition, null, value(0));
        assertThat(tieredOffsets(partition)).containsExactly(0L, -1L, 0L);
        tiered.offload(partition, 24);
        assertThat(tieredOffsets(partition)).containsExactly(20L, 19L, 20L);
        assertThat(lookUp(partition, OffsetSpec.latestTiered()).leaderEpoch()).isEqualTo(lookUp(partition, OffsetSpec.latest()).leaderEpoch());

        tiered.admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(20))).all().get();
        Wait.until("the remote segments are deleted", () -> broker.broker().remoteLogs().status(partition).orElseThrow().remoteSegments() == 0);
        assertThat(tieredOffsets(partition)).containsExactly(20L, 19L, 20L);
        tiered.admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(22))).all().get();
        assertThat(lookUp(partition, OffsetSpec.earliestLocal()).offset()).isEqualTo(22);
        assertThat(lookUp(partition, OffsetSpec.earliestPendingUpload()).offset()).isEqualTo(22);
    }

    @Test
    @Proves(RemoteStorageKeys.LIST_OFFSETS_TIMEOUT_MS)
    void aLookupWaitsForItsOwnTimeoutOrElseTheBrokersAndDoesNotDelayAppends() throws Exception {
        TopicPartition partition = tiered.create("timeouts");
        tiered.offload(partition, 11);
        tiered.holdDownloads();
        assertThat(Errors.forCode(firstByTime(partition, 1).errorCode())).isEqualTo(Errors.REQUEST_TIMED_OUT);

        tiered.configure(new ConfigResource(ConfigResource.Type.BROKER, ""), Map.of(RemoteStorageKeys.LIST_OFFSETS_TIMEOUT_MS, "1"));
        Wait.until("the config", () -> broker.broker().config().get().longValue(RemoteStorageKeys.LIST_OFFSETS_TIMEOUT_MS) == 1);
        var patient = CompletableFuture.supplyAsync(() -> firstByTime(partition, Integer.MAX_VALUE), task -> new Thread(task).start());
        assertThat(Errors.forCode(firstByTime(partition, 0).errorCode())).isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(tiered.send(partition, null, "new")).isEqualTo(11);
        assertThat(patient).isNotDone();

        tiered.recover();
        assertThat(patient.get()).extracting(ListOffsetsPartitionResponse::errorCode, ListOffsetsPartitionResponse::offset)
                .containsExactly((short) 0, 0L);
    }

    @Test
    void kafkasClientsRepeatALookupThatTheBucketHasFailed() throws Exception {
        TopicPartition partition = tiered.create("retries");
        tiered.offload(partition, 11);
        tiered.failDownloads();
        var byAdmin = tiered.admin().listOffsets(Map.of(partition, OffsetSpec.forTimestamp(0))).partitionResult(partition);
        try (var consumer = new KafkaConsumer<>(broker.properties(), new StringDeserializer(), new StringDeserializer())) {
            var byConsumer = CompletableFuture.supplyAsync(() -> consumer.offsetsForTimes(Map.of(partition, 0L)), task -> new Thread(task).start());
            assertThat(Errors.forCode(firstByTime(partition, Integer.MAX_VALUE).errorCode())).isEqualTo(Errors.KAFKA_STORAGE_ERROR);

            tiered.recover();
            assertThat(byAdmin.get().offset()).isZero();
            assertThat(byConsumer.get().get(partition).offset()).isZero();
        }
    }

    @Test
    void aPageWaitsForASlowDownloadAndNamesRemoteStorageWhenItFails() throws Exception {
        TopicPartition partition = tiered.create("pages");
        tiered.offload(partition, 21);
        RecordOperations records = broker.broker().operations().records();
        tiered.holdDownloads();
        long fetches = broker.broker().replicas().led("pages", 0).counters().sums().fetchRequests();
        CompletionStage<RecordPage> page = records.read(ANNA, new RecordQuery("pages", 0, 2, 3, true));
        Wait.until("a fetch has ended", () -> broker.broker().replicas().led("pages", 0).counters().sums().fetchRequests() > fetches);
        tiered.recover();
        assertThat(get(page).records()).extracting(StoredRecord::offset).containsExactly(2L, 3L, 4L);

        TopicPartition cold = tiered.create("cold-pages");
        tiered.offload(cold, 11);
        tiered.failDownloads();
        assertThatThrownBy(() -> get(records.read(ANNA, new RecordQuery(cold.topic(), 0, 0, 3, true)))).hasMessageContaining("remote storage");
        assertThatThrownBy(() -> get(records.offsetAt(ANNA, cold.topic(), 0, Instant.EPOCH))).hasMessageContaining("remote storage");
        assertThat(get(records.ranges(ANNA, cold.topic(), List.of(0)).get(0)).offsets().end()).isEqualTo(11);
        assertThat(get(records.read(ANNA, new RecordQuery(cold.topic(), 0, 10, 3, true))).records()).hasSize(1);
    }

    @Test
    void theLagInRecordsDoesNotDependOnTheBucket() throws Exception {
        TopicPartition partition = tiered.create("lag");
        tiered.offload(partition, 11);
        tiered.holdDownloads();
        commit("behind", partition, 3);
        for (int i = 0; i < 2; i++) {
            assertThat(get(broker.broker().operations().groups().progress(ANNA, "behind")))
                    .extracting(Progress::offset, Progress::start, Progress::end, Progress::age).containsExactly(tuple(3L, 0L, 11L, null));
            tiered.failDownloads();
        }
        tiered.recover();
        Wait.until("the age is known", () -> get(broker.broker().operations().groups().progress(ANNA, "behind")).get(0).age() != null);
    }

    private static Held awaitHeld(TopicPartition partition, String group, long records) {
        RetentionHold hold = RetentionHold.of(Tiering.log(broker, partition)).orElseThrow();
        int epoch = broker.broker().replicas().led(partition.topic(), 0).leaderEpoch();
        return Wait.forValue("what " + group + " holds",
                () -> hold.held(epoch).stream().filter(held -> held.group().equals(group)).findAny().orElseThrow(),
                held -> held.state() == RetentionHold.OffsetState.COMMITTED && held.records() == records);
    }

    @Test
    void groupsHoldRemoteSegmentsWhichCountTowardsTheLimit() throws Exception {
        TopicPartition partition = tiered.create("held");
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "held");
        PartitionLog log = Tiering.log(broker, partition);
        tiered.offload(partition, 35);
        commit("slow", partition, 13);
        commit("fast", partition, 35);
        tiered.failDownloads();
        tiered.configure(topic, Map.of(RetentionKeys.GROUPS, "slow,fast", "retention.bytes", "1", RetentionKeys.MAX_HELD_BYTES, "2000000"));
        assertThat(awaitHeld(partition, "fast", 0).bytes()).as("measured although the other group cannot be").isZero();

        tiered.recover();
        assertThat(awaitHeld(partition, "slow", 22).bytes() / TieredFixture.VALUE_BYTES).isEqualTo(22);
        assertThat(Wait.forValue("retention", log::logStartOffset, start -> start > 0)).isEqualTo(10);
        assertThatThrownBy(() -> tiered.send(partition, null, "refused")).hasCauseInstanceOf(PolicyViolationException.class);

        commit("slow", partition, 24);
        assertThat(awaitHeld(partition, "slow", 11).bytes() / TieredFixture.VALUE_BYTES).isEqualTo(11);
        assertThat(tiered.send(partition, null, "accepted")).isEqualTo(35);
        assertThat(Wait.forValue("retention", log::logStartOffset, start -> start > 10)).isEqualTo(20);
    }
}
