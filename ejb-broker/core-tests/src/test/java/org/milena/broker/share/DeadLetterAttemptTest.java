package org.milena.broker.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.Broker;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.Partition;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.ManualTime;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.testing.Wait;

/** An expired record is copied once, although its leader never learns that the first append has succeeded. */
class DeadLetterAttemptTest {

    private final ManualTime time = new ManualTime();
    private final ManualStateStore store = new ManualStateStore();
    private final AtomicLong nextProducerId = new AtomicLong(1_000_000);
    private final AtomicInteger appends = new AtomicInteger();
    private final List<SharePartitions> leaders = new ArrayList<>();
    private Supplier<CompletableFuture<Long>> producerIds = () -> CompletableFuture.completedFuture(nextProducerId.getAndIncrement());
    private EmbeddedBroker embedded;
    private Partition queue;
    private Partition expired;

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        embedded = EmbeddedBroker.start(dir);
        try (Admin admin = Admin.create(embedded.properties())) {
            admin.createTopics(List.of(new NewTopic("q", 1, (short) 1).configs(Map.of(JmsKeys.EXPIRY_TOPIC, "expired")),
                    new NewTopic("expired", 1, (short) 1))).all().get();
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "q"), List.of(set(JmsKeys.QUEUE_TOPIC_ID, "any"),
                    set(JmsKeys.PERMITTED_EXPIRY_TOPIC, "expired"), set("milena.share.priority.enable", "true")))).all().get();
        }
        queue = Wait.forValue("the queue", () -> embedded.broker().replicas().led("q", 0), led -> led != null);
        expired = Wait.forValue("the expiry topic", () -> embedded.broker().replicas().led("expired", 0), led -> led != null);
        for (String expiration : List.of("1", "0", "1", "1")) {
            Header[] headers = {new RecordHeader(JmsHeaders.EXPIRATION, expiration.getBytes(UTF_8))};
            queue.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, null, new byte[1], headers)).buffer(), AppendOrigin.CLIENT,
                    1, error -> { });
        }
        Wait.until("the records are committed", () -> queue.highWatermark() == 4);
    }

    @AfterEach
    void stop() {
        leaders.forEach(SharePartitions::close);
        embedded.close();
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    /** @param firstAnswer what the leader hears of its first append, which succeeds */
    private SharePartition lead(CompletableFuture<Void> firstAnswer) {
        Broker broker = embedded.broker();
        DeadLetterProducer real = new RoutedDeadLetterProducer(broker.replicas(), null, broker.metrics());
        DeadLetterProducer producer = (topic, source, records) -> real.produce(topic, source, records)
                .thenCompose(done -> appends.getAndIncrement() == 0 ? firstAnswer : CompletableFuture.completedFuture(null));
        leaders.forEach(SharePartitions::close);
        store.writes.clear();
        leaders.add(new SharePartitions(new ShareEnvironment(store, producer, producerIds, broker.config(), broker.metadata()::image,
                () -> CompletableFuture.completedFuture(null), time, time, new TestGate())));
        return leaders.get(leaders.size() - 1).open("q", queue);
    }

    /** The first read only looks for priorities. */
    private static List<Long> acquire(SharePartition share) {
        return Wait.forValue("a record", () -> read(share), offsets -> !offsets.isEmpty());
    }

    private static List<Long> read(SharePartition share) {
        Acquisition acquisition = new Acquisition(new Fetcher("a", null, null), 10, true);
        AcquiredBatches batches = share.read(acquisition, 1 << 20, true);
        if (batches != null) {
            batches.release();
        }
        return acquisition.ranges().stream().flatMap(range -> List.of(range.firstOffset(), range.lastOffset()).stream()).distinct().toList();
    }

    private void runUntil(String what, Supplier<Boolean> condition) {
        Wait.until(what, () -> {
            time.advance(20);
            store.completeWrites();
            return condition.get();
        });
    }

    @Test
    void theNextLeaderRepeatsTheAttempt() {
        assertThat(acquire(lead(new CompletableFuture<>()))).containsExactly(1L);
        runUntil("the first append", () -> appends.get() == 1);

        SharePartition next = lead(null);
        assertThat(acquire(next)).containsExactly(1L);
        runUntil("the archiving", () -> store.stored.finishedBetween(2, 4) == 2);

        assertThat(appends).hasValueGreaterThan(1);
        assertThat(expired.highWatermark()).isEqualTo(3);
    }

    @Test
    void aRecordThatItsMemberReportsIsCopiedOnceAfterATimeout() {
        SharePartition share = lead(CompletableFuture.failedFuture(new TimeoutException("The answer is lost")));
        assertThat(acquire(share)).containsExactly(1L);

        share.acknowledge("a", List.of(new Acknowledgement(1, 1, Acknowledgement.Type.EXPIRE)));
        runUntil("the archiving", () -> store.stored.startOffset() == 4);

        assertThat(expired.highWatermark()).isEqualTo(4);
    }

    @Test
    void withoutAProducerIdTheRecordsAreCopiedAndARepetitionIsLogged() {
        producerIds = () -> CompletableFuture.failedFuture(new IllegalStateException("The database is unavailable"));
        try (Logged logged = new Logged(DeadLetterWriter.class.getName())) {
            acquire(lead(CompletableFuture.failedFuture(new TimeoutException("The answer is lost"))));
            runUntil("the archiving", () -> store.stored.finishedBetween(2, 4) == 2);

            assertThat(expired.highWatermark()).isGreaterThan(3);
            assertThat(logged.messages()).anyMatch(line -> line.contains("twice") && line.contains("metadata database"));
        }
    }
}
