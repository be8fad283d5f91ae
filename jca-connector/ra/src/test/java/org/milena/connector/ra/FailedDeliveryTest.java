package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.DeadLetter;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** Beans of both group types whose database is unavailable, and dead letters of old and large records. Each bean allows a single delivery. */
@Timeout(180)
class FailedDeliveryTest {

    private static final AtomicInteger TOPICS = new AtomicInteger();
    private static EmbeddedBroker broker;

    private final String topic = "failed-" + TOPICS.incrementAndGet();
    /** Each successful call as value#count. */
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean available;
    private final RecordListener<String, String> bean = record -> {
        if (!available || record.value().equals("breaks")) {
            failures.incrementAndGet();
            throw new IllegalStateException(new SQLException("Connection lost", "08006"));
        }
        seen.add(record.value() + "#" + record.deliveryCount());
    };

    @BeforeAll
    static void start(@TempDir Path dir) {
        Map<String, String> config = QueueFixture.brokerConfig();
        config.put("log.retention.ms", "-1");
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), config);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private InboundFixture server(EmbeddedBroker at, String groupType, String... values) throws Exception {
        InboundFixture server = QueueFixture.queue(at, new RecordActivationSpec(), topic, values);
        server.spec.setGroupType(groupType);
        server.spec.setDeliveryCountLimit("1");
        server.spec.setRedeliveryBackoffMaxMs("20");
        return server;
    }

    private void awaitFailures(int more) {
        int total = failures.get() + more;
        Wait.until(total + " failures", () -> failures.get() >= total);
    }

    private void assertFirstDeliveriesAfterTheOutage() {
        available = true;
        Wait.untilAsserted("the deliveries", () -> assertThat(seen).containsExactlyInAnyOrder("a#1", "b#1", "c#1"));
    }

    @ParameterizedTest
    @CsvSource({"consumer,true", "consumer,false", "share,true", "share,false"})
    void anOutageDoesNotCountEvenAcrossARedeployment(String groupType, boolean transacted) throws Exception {
        try (InboundFixture server = server(broker, groupType, "a", "b", "c")) {
            server.deploy(bean, transacted);
            awaitFailures(8);
            server.undeploy();
            server.deploy(bean, transacted);
            awaitFailures(4);
            assertFirstDeliveriesAfterTheOutage();
        }
    }

    @Test
    void aPausedQueueLeavesItsRecordsToOtherMembers() throws Exception {
        try (InboundFixture paused = server(broker, "share", "a", "b", "c");
             InboundFixture other = QueueFixture.member(broker, new RecordActivationSpec(), topic, "other")) {
            paused.deploy(bean, true);
            awaitFailures(4);
            other.deploy((RecordListener<String, String>) record -> seen.add(record.value() + "#" + record.deliveryCount()), true);
            Wait.untilAsserted("the deliveries", () -> assertThat(seen).containsExactlyInAnyOrder("a#1", "b#1", "c#1"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "share"})
    void aDatabaseThatFailsAfterTheBrokerHasPreparedDoesNotCount(String groupType) throws Exception {
        available = true;
        try (InboundFixture server = server(broker, groupType, "a")) {
            FakeEndpoints endpoints = new FakeEndpoints(bean, true);
            endpoints.otherVote = () -> seen.size() <= 3 ? new XAException(XAException.XAER_RMFAIL) : null;
            server.deploy(endpoints);
            Wait.until("the commit", () -> endpoints.ends.contains("committed"));
        }
        assertThat(seen).containsExactly("a#1", "a#1", "a#1", "a#1");
    }

    @Test
    void aRecordThatBreaksItsConnectionDoesNotStopTheQueue() throws Exception {
        try (InboundFixture server = server(broker, "share", "breaks", "a", "b", "c")) {
            server.spec.setMaxConcurrency("2");
            server.deploy(bean, false);
            awaitFailures(3);
            assertFirstDeliveriesAfterTheOutage();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "share"})
    void aRecordThatKeepsLosingItsConnectionEndsInADeadLetter(String groupType) throws Exception {
        try (InboundFixture server = server(broker, groupType, "a")) {
            server.spec.setResourceOutageTimeoutMs("50");
            InboundFixture.topic(broker, topic + ".DLT", 1);
            server.deploy(bean, true);
            assertThat(InboundFixture.header(InboundFixture.read(broker, topic + ".DLT", 1).get(0), DeadLetter.CAUSE_MESSAGE))
                    .contains("Connection lost");
        }
        assertThat(failures).hasValueGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "share"})
    void aFullDiskOutlastsTheTimeout(String groupType) throws Exception {
        try (InboundFixture server = server(broker, groupType, "a", "b", "c")) {
            server.spec.setResourceOutageTimeoutMs("1");
            server.deploy((RecordListener<String, String>) record -> {
                if (!available) {
                    failures.incrementAndGet();
                    throw new IllegalStateException(new SQLException("No space left on device", "53100"));
                }
                seen.add(record.value() + "#" + record.deliveryCount());
            }, true);
            awaitFailures(6);
            assertFirstDeliveriesAfterTheOutage();
        }
    }

    @Test
    void aQueueKeepsItsLocksIfTheBrokerHasNoUncountedRelease(@TempDir Path dir) throws Exception {
        try (EarlierRelease older = new EarlierRelease(); EmbeddedBroker own = older.startBroker(dir);
             InboundFixture server = server(own, "share", "a", "b", "c")) {
            server.spec.setBootstrapServers(older.address());
            server.deploy(bean, true);
            awaitFailures(8);
            assertFirstDeliveriesAfterTheOutage();
            assertThat(older.downgrades).hasPositiveValue();
        }
    }

    @ParameterizedTest
    @CsvSource({"consumer,true", "share,true", "share,false"})
    void anOldRecordThatFitsOnlyCompressedGetsACurrentDeadLetter(String groupType, boolean transacted) throws Exception {
        String large = "x".repeat(1_280_000);
        long before = System.currentTimeMillis();
        try (InboundFixture server = server(broker, groupType); KafkaProducer<String, String> producer = new KafkaProducer<>(
                broker.properties("compression.type", "gzip", "max.request.size", "2000000"), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, 0, 1_000L, "key", large)).get();
            InboundFixture.topic(broker, topic + ".DLT", 1);
            server.deploy((RecordListener<String, String>) record -> {
                throw new IllegalStateException("Invalid: " + record.value().substring(0, 5_000));
            }, transacted);
            var letter = InboundFixture.read(broker, topic + ".DLT", 1).get(0);
            assertThat(letter.value().equals(large)).as("the value is complete").isTrue();
            assertThat(letter.timestamp()).isGreaterThanOrEqualTo(before);
            assertThat(InboundFixture.header(letter, DeadLetter.TIMESTAMP)).isEqualTo("1000");
            assertThat(InboundFixture.header(letter, DeadLetter.CAUSE_MESSAGE)).startsWith("Invalid: x").hasSizeLessThan(2_100);
        }
    }
}
