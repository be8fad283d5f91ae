package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metrics.GroupSource.GroupSnapshot;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Wait;

/** Tests the group metrics of a scrape, using a consumer group that has committed offsets and no members. */
class GroupSummariesTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long LONG_TIMEOUT_MS = 60_000;

    @TempDir
    Path dir;

    private final AtomicLong nanos = new AtomicLong();
    private volatile CountDownLatch coordinatorGate = new CountDownLatch(0);
    private volatile boolean coordinatorHangs;
    private LeaderOffsets leaders = LeaderOffsets.STANDALONE;
    private EmbeddedBroker embedded;
    private Admin admin;
    private KafkaProducer<String, String> producer;

    @BeforeEach
    void start() throws Exception {
        embedded = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("group.coordinator.threads", "1"), Thread::new, new BrokerClock() {
            @Override
            public long millis() {
                return System.currentTimeMillis();
            }

            @Override
            public long nanoTime() {
                if (Thread.currentThread().getName().startsWith("milena-coordinator") && coordinatorGate.getCount() > 0) {
                    coordinatorHangs = true;
                    awaitUninterruptibly(coordinatorGate);
                }
                return System.nanoTime();
            }
        });
        admin = Admin.create(embedded.properties());
        producer = new KafkaProducer<>(embedded.properties(), new StringSerializer(), new StringSerializer());
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    }

    @AfterEach
    void stop() {
        coordinatorGate.countDown();
        producer.close();
        admin.close();
        embedded.close();
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void produce(int records) {
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>("orders", 0, null, "v"));
        }
        producer.flush();
    }

    private void commit(long offset) throws Exception {
        admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(offset, Optional.empty(), ""))).all().get();
    }

    private GroupSummaries summaries(long timeoutMs) {
        return new GroupSummaries(embedded.broker().groups(), embedded.broker().replicas(), leaders, new BrokerClock() {
            @Override
            public long millis() {
                return 0;
            }

            @Override
            public long nanoTime() {
                return nanos.get();
            }
        }, timeoutMs);
    }

    private static GroupSnapshot billing(long committed, long lag) {
        return new GroupSnapshot("billing", "Empty", 0, Map.of(ORDERS, committed), Map.of(ORDERS, lag), false, Map.of(), Map.of());
    }

    @Test
    void lagDoesNotDependOnTheScrapeInterval() throws Exception {
        GroupSummaries summaries = summaries(LONG_TIMEOUT_MS);
        produce(10);
        commit(10);
        assertThat(summaries.groups()).as("the first scrape").containsExactly(billing(10, 0));
        produce(1000);
        commit(1007);
        assertThat(summaries.groups()).as("much later").containsExactly(billing(1007, 3));
    }

    @Test
    void deletedRecordsDoNotCountAsLag() throws Exception {
        GroupSummaries summaries = summaries(LONG_TIMEOUT_MS);
        produce(100);
        commit(10);
        admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(95))).all().get();
        assertThat(summaries.groups()).containsExactly(billing(10, 5));
        admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(100))).all().get();
        assertThat(summaries.groups()).containsExactly(billing(10, 0));
    }

    @Test
    void aLeaderThatFailsOrHangsDoesNotHideTheLagOfOtherPartitions() throws Exception {
        leaders = partitions -> List.of(new CompletableFuture<>(), CompletableFuture.failedFuture(DisconnectException.INSTANCE));
        produce(10);
        commit(4);
        await(summaries(50), billing(4, 6));
    }

    /** If every scrape waited for the coordinator, a thousand scrapes would take more than a minute. */
    @Test
    @Timeout(120)
    void aCoordinatorThatHangsIsWaitedForOnce() throws Exception {
        GroupSummaries summaries = summaries(100);
        produce(10);
        commit(4);
        await(summaries, billing(4, 6));
        coordinatorGate = new CountDownLatch(1);
        Wait.until("the coordinator hangs", () -> {
            summaries.groups();
            return coordinatorHangs;
        });
        produce(10);
        for (int i = 0; i < 1000; i++) {
            assertThat(summaries.groups()).as("offset and lag are from the same, last response").containsExactly(billing(4, 6));
        }
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(61));
        assertThat(summaries.groups()).as("the last response has expired").isEmpty();
        coordinatorGate.countDown();
        await(summaries, billing(4, 16));
    }

    private static void await(GroupSummaries summaries, GroupSnapshot expected) {
        Wait.forValue("the summary " + expected, summaries::groups, List.of(expected)::equals);
    }
}
