package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.Client;
import org.milena.broker.api.Monitoring.Disk;
import org.milena.broker.api.Monitoring.Machine;
import org.milena.broker.api.Monitoring.RequestTimes;
import org.milena.broker.api.Monitoring.Totals;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.resource.JavaProcess;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Wait;

/** Tests the monitoring data that a running broker provides to the console. */
class BrokerMonitoringTest {

    @TempDir
    Path dir;
    private final AtomicLong clockOffsetNanos = new AtomicLong();
    private EmbeddedBroker broker;
    private Admin admin;

    @BeforeEach
    void start() throws Exception {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of(), Thread::new, new BrokerClock() {
            @Override
            public long millis() {
                return System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(clockOffsetNanos.get());
            }

            @Override
            public long nanoTime() {
                return System.nanoTime() + clockOffsetNanos.get();
            }
        });
        admin = Admin.create(broker.properties("client.id", "looks"));
        admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1))).all().get(30, TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
    }

    private Monitoring monitoring() {
        return broker.broker().monitoring();
    }

    private void produce(int records) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>("orders", "record " + i));
            }
        }
    }

    @Test
    void totalsRequestsAndTrafficAreReported() throws Exception {
        produce(100);
        Totals totals = monitoring().totals();
        assertThat(List.of(totals.topics(), totals.partitions(), totals.offlinePartitions(), totals.singleCopyTopics(), totals.brokers()))
                .containsExactly(1, 3, 0, 1, 1);
        assertThat(totals.disks()).singleElement().satisfies(disk -> {
            assertThat(disk.bytes()).isPositive().isEqualTo(totals.bytes());
            assertThat(disk.partitions()).isEqualTo(3);
            assertThat(disk.problem()).isNull();
        });
        assertThat(monitoring().requests()).extracting(RequestTimes::request).contains("Produce", "CreateTopics");
        clockOffsetNanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
        Wait.until("a sample with the records", () ->
                monitoring().traffic().samples().stream().anyMatch(sample -> sample.records() > 0 && sample.bytesIn() > 0));
    }

    @Test
    void aDiskWithTooLittleSpaceIsFull() throws Exception {
        assertThat(monitoring().totals().disks()).extracting(Disk::full).containsExactly(false);
        try (EmbeddedBroker other = EmbeddedBroker.start(dir.resolve("other"), new InMemoryMetadataStore(),
                Map.of("milena.log.dir.min.free", "1000000000000000"))) {
            Wait.until("the disk is reported as full", () -> other.broker().monitoring().totals().disks().get(0).full());
        }
    }

    @Test
    void aClientIsIdentifiedByItsLibrary() {
        assertThat(monitoring().clients().clients()).singleElement().satisfies(client -> {
            assertThat(client.name()).isEqualTo("apache-kafka-java");
            assertThat(client.old()).isFalse();
            assertThat(client.sources()).allSatisfy(source -> assertThat(source.clientId()).isEqualTo("looks"));
        });
        assertThat(monitoring().clients().clients()).extracting(Client::connections).containsExactly(monitoring().clients().connections());
    }

    @Test
    void onlyVisibleChangesAreReported() throws Exception {
        admin.close();
        Wait.until("the client is gone", () -> broker.broker().server().connectionCount() == 0);
        long before = monitoring().changes();
        monitoring().totals();
        assertThat(monitoring().changes()).as("nothing happened").isEqualTo(before);

        admin = Admin.create(broker.properties());
        admin.describeCluster().nodes().get(30, TimeUnit.SECONDS);
        long connected = monitoring().changes();
        assertThat(connected).as("a client connected").isNotEqualTo(before);
        admin.createTopics(List.of(new NewTopic("more", 1, (short) 1))).all().get(30, TimeUnit.SECONDS);
        long created = monitoring().changes();
        assertThat(created).as("a topic was created").isNotEqualTo(connected);
        admin.alterConsumerGroupOffsets("group", Map.of(new TopicPartition("more", 0), new OffsetAndMetadata(0))).all().get(30, TimeUnit.SECONDS);
        assertThat(monitoring().changes()).as("a group committed offsets").isNotEqualTo(created);
    }

    @Test
    void theMachineIsDescribed() {
        Machine machine = monitoring().machine();
        assertThat(machine.startedAt()).isBeforeOrEqualTo(java.time.Instant.now());
        assertThat(machine.heapBytes()).isPositive();
        assertThat(machine.directBytes()).isPositive();
        assertThat(machine.threads()).isPositive();
        assertThat(machine.java()).contains(System.getProperty("java.version"));
        assertThat(JavaProcess.cpuNanos()).isPositive();
    }
}
