package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.connector.ra.QueueFixture.awaitStartOffset;

import jakarta.resource.spi.InvalidPropertyException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.client.ClientException;
import org.milena.client.Producer;
import org.milena.connector.BatchListener;
import org.milena.connector.InboundRecord;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordListener;
import org.milena.protocol.DeliveryTime;
import org.milena.testing.Wait;

/** Beans in queue mode with delayed delivery, order per key and selectors. */
@Timeout(180)
class QueueOptionsTest {

    private static final Instant FAR = Instant.parse("2400-01-01T00:00:00Z");
    private static final AtomicInteger TOPICS = new AtomicInteger();

    private static EmbeddedBroker broker;
    private static Admin admin;

    private final String topic = "options-" + TOPICS.incrementAndGet();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final RecordListener<String, String> bean = record -> seen.add(record.value());

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), QueueFixture.brokerConfig());
        admin = Admin.create(broker.properties());
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private InboundFixture queue() throws Exception {
        return QueueFixture.queue(broker, new RecordActivationSpec(), topic);
    }

    private OutboundRecord record(String value) {
        return OutboundRecord.to(topic).value(value);
    }

    private static void send(InboundFixture server, List<OutboundRecord> records) throws ClientException {
        try (Clients.Lease client = server.adapter.clients().acquire(server.spec.config().client())) {
            new Producer(client.cluster()).send(records);
        }
    }

    private String groupConfig(String key) throws Exception {
        return admin.describeConfigs(List.of(QueueFixture.group(topic))).all().get().get(QueueFixture.group(topic)).get(key).value();
    }

    @Test
    void aRecordWaitsForItsTimeUnlessAnOperatorReleasesIt() throws Exception {
        Map<String, Instant> due = new ConcurrentHashMap<>();
        Map<String, Instant> received = new ConcurrentHashMap<>();
        Instant beforeSend = Instant.ofEpochMilli(System.currentTimeMillis());
        try (InboundFixture server = queue(); Logged log = new Logged(EarlyRecords.class.getName())) {
            server.spec.setDelayedDelivery("true");
            server.deploy((RecordListener<String, String>) record -> {
                assertThat(record.headers()).hasSize(1);
                due.put(record.value(), record.deliveryTime());
                received.put(record.value(), Instant.now());
            }, true);
            send(server, List.of(record("far").header(DeliveryTime.HEADER, "0").deliveryTime(FAR), record("soon").delay(Duration.ofMillis(200)),
                    record("past").delay(Duration.ofDays(-1))));
            Wait.until("the records that are due", () -> received.keySet().containsAll(Set.of("soon", "past")));
            assertThat(due.get("soon")).isBetween(beforeSend.plusMillis(200), received.get("soon"));
            assertThat(received).doesNotContainKey("far");

            QueueFixture.deliverNow(broker, topic, 0);
            awaitStartOffset(admin, topic, 3);
            assertThat(due).containsEntry("far", FAR);
            assertThat(log.messages()).isEmpty();
        }
    }

    @Test
    void aTimeThatCannotBeWrittenFailsTheWholeSend() throws Exception {
        try (InboundFixture server = queue()) {
            for (OutboundRecord invalid : List.of(record("late").deliveryTime(Instant.MAX), record("long").delay(Duration.ofDays(1L << 46)))) {
                assertThatThrownBy(() -> send(server, List.of(record("valid"), invalid))).isInstanceOf(ClientException.class)
                        .hasMessageContaining("invalid delay or delivery time");
            }
            assertThat(broker.broker().replicas().partition(topic, 0).highWatermark()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"share", "consumer"})
    void aGroupWithoutDelayedDeliveryWarnsOnceOfAnEarlyRecord(String groupType) throws Exception {
        try (InboundFixture server = queue(); Logged log = new Logged(EarlyRecords.class.getName())) {
            server.spec.setGroupType(groupType);
            send(server, List.of(record("past").deliveryTime(Instant.EPOCH), record("a").deliveryTime(FAR), record("b").deliveryTime(FAR)));
            server.deploy(bean, false);
            Wait.until("all records", () -> seen.size() == 3);
            assertThat(log.messages()).singleElement().asString().contains("g-" + topic, FAR.toString(), "delayedDelivery=true");
        }
    }

    @Test
    void aBeanWithoutOptionsLeavesThoseOfItsGroupAlone() throws Exception {
        List<String> keys = List.of(QueueOptions.DELAYED_DELIVERY, QueueOptions.KEY_ORDER, QueueOptions.ALL_PARTITIONS);
        for (String key : keys) {
            QueueFixture.configure(admin, topic, key, "true");
        }
        try (InboundFixture server = queue(); Logged log = new Logged(EarlyRecords.class.getName())) {
            server.spec.setDelayedDelivery("false");
            server.spec.setOrderByKey("false");
            send(server, List.of(record("far").deliveryTime(FAR), record("now")));
            server.deploy(bean, false);
            Wait.until("the record that is due", () -> seen.contains("now"));
            QueueFixture.deliverNow(broker, topic, 0);
            awaitStartOffset(admin, topic, 2);
            assertThat(seen).containsExactly("now", "far");
            assertThat(log.messages()).isEmpty();
        }
        for (String key : keys) {
            assertThat(groupConfig(key)).as(key).isEqualTo("true");
        }
    }

    /** The bean sees each key's records 0 to 4. The first delivery of 1 fails, 2 meets an outage, and 3 of one key ends as a dead letter. */
    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    void theRecordsOfAKeyKeepTheirOrderThroughFailuresAndARedeployment(boolean transacted, boolean batches) throws Exception {
        Map<String, List<Integer>> calls = new ConcurrentHashMap<>();
        Set<String> running = ConcurrentHashMap.newKeySet();
        Set<String> overlaps = ConcurrentHashMap.newKeySet();
        Set<String> outages = ConcurrentHashMap.newKeySet();
        RecordListener<String, String> single = record -> {
            int number = Integer.parseInt(record.value());
            if (!running.add(record.key())) {
                overlaps.add(record.key());
            }
            calls.computeIfAbsent(record.key(), key -> new CopyOnWriteArrayList<>()).add(number);
            Thread.yield();
            running.remove(record.key());
            if (number == 1 && record.deliveryCount() == 1 || number == 3 && record.key().equals("k0")) {
                throw new IllegalStateException("bad record");
            } else if (number == 2 && outages.add(record.key())) {
                throw new IllegalStateException(new SQLException("Connection lost", "08006"));
            }
        };
        BatchListener<String, String> batch = records -> {
            for (InboundRecord<String, String> record : records) {
                single.onRecord(record);
            }
        };
        try (InboundFixture server = QueueFixture.queue(broker, batches ? new BatchActivationSpec() : new RecordActivationSpec(), topic)) {
            server.spec.setOrderByKey("true");
            server.spec.setDeliveryCountLimit("4");
            server.spec.setRedeliveryBackoffMaxMs("20");
            send(server, IntStream.range(0, 20).mapToObj(i -> record(String.valueOf(i / 4)).key("k" + i % 4)).toList());
            server.deploy(batches ? batch : single, transacted);
            Wait.until("a failure", () -> calls.values().stream().anyMatch(numbers -> numbers.contains(1)));
            server.undeploy();
            server.deploy(batches ? batch : single, transacted);
            awaitStartOffset(admin, topic, 20);
        }
        assertThat(overlaps).isEmpty();
        assertThat(calls).hasSize(4).allSatisfy((key, numbers) -> assertThat(numbers).isSorted().contains(0, 1, 2, 3, 4));
        assertThat(InboundFixture.read(broker, topic + ".DLT", 1).get(0).key()).isEqualTo("k0");
    }

    @Test
    void allWorkersRunWhileAKeyWaitsForItsTransaction() throws Exception {
        CountDownLatch together = new CountDownLatch(7);
        CountDownLatch commit = new CountDownLatch(1);
        ThreadLocal<String> current = new ThreadLocal<>();
        try (InboundFixture server = queue()) {
            server.spec.setOrderByKey("true");
            List<OutboundRecord> records = new ArrayList<>(List.of(record("first").key("slow"), record("second").key("slow")));
            IntStream.range(0, 7).forEach(i -> records.add(record("other").key("k" + i)));
            send(server, records);
            FakeEndpoints endpoints = new FakeEndpoints((RecordListener<String, String>) record -> {
                current.set(record.value());
                if (record.value().equals("other")) {
                    together.countDown();
                    together.await();
                } else {
                    seen.add(record.value() + "#" + record.deliveryCount());
                }
            }, true);
            endpoints.betweenPhases = () -> {
                if (current.get().equals("first") && commit.getCount() > 0) {
                    Wait.until("the decision", () -> commit.getCount() == 0);
                    FakeEndpoints.ROLLBACK_ONLY.set(true);
                }
            };
            server.deploy(endpoints);
            Wait.until("the other keys", () -> endpoints.ends.size() == 7
                    && QueueFixture.statistics(broker, topic).anyMatch(each -> each.accepted() == 7 && each.pending() == 1));
            assertThat(seen).containsExactly("first#1");
            commit.countDown();
            awaitStartOffset(admin, topic, 9);
        }
        assertThat(seen).containsExactly("first#1", "first#2", "second#1");
    }

    /** The broker takes the lock from the first delivery. When the other key is done, the bean has acquired the first record again. */
    @Test
    void aDeliveryThatHasLostItsLockIsNotOvertaken() throws Exception {
        CountDownLatch finish = new CountDownLatch(1);
        try (InboundFixture server = queue()) {
            server.spec.setOrderByKey("true");
            send(server, List.of(record("first").key("k"), record("second").key("k")));
            server.deploy((RecordListener<String, String>) record -> {
                if (record.value().equals("first") && record.deliveryCount() == 1) {
                    seen.add("begun");
                    finish.await();
                }
                seen.add(record.value());
            }, false);
            try {
                Wait.until("the first delivery", () -> seen.contains("begun"));
                String member = admin.describeShareGroups(List.of("g-" + topic)).all().get().get("g-" + topic).members().iterator().next()
                        .consumerId();
                QueueFixture.sharePartition(broker, topic).releaseAll(member).get();
                send(server, List.of(record("other").key("another")));
                Wait.until("the other key", () -> QueueFixture.statistics(broker, topic).anyMatch(each -> each.accepted() > 0));
                assertThat(seen).containsExactly("begun", "other");
            } finally {
                finish.countDown();
            }
            awaitStartOffset(admin, topic, 3);
        }
        assertThat(seen).containsExactly("begun", "other", "first", "first", "second");
    }

    @Test
    void membersWithDifferentSelectorsGetTheirRecordsFromAllPartitions() throws Exception {
        InboundFixture.topic(broker, topic, 2);
        List<String> europe = new CopyOnWriteArrayList<>();
        try (InboundFixture one = QueueFixture.member(broker, new RecordActivationSpec(), topic, "one");
             InboundFixture two = QueueFixture.member(broker, new RecordActivationSpec(), topic, "two")) {
            one.spec.setSelector("region IN ('eu', 'Zürich')");
            two.spec.setSelector("region = 'us'");
            one.deploy((RecordListener<String, String>) record -> europe.add(record.value()), true);
            two.deploy(bean, false);
            Wait.until("the group", () -> admin.listGroups().all().get().stream().anyMatch(group -> group.groupId().equals("g-" + topic)));
            Wait.until("both members", () -> admin.describeShareGroups(List.of("g-" + topic)).all().get().get("g-" + topic).members().size() == 2);
            List<OutboundRecord> records = new ArrayList<>();
            for (int partition = 0; partition < 2; partition++) {
                for (String region : List.of("asia", "us", "Zürich")) {
                    records.add(record(region + partition).partition(partition).header("region", region));
                }
            }
            send(one, records);
            Wait.until("the matching records", () -> QueueFixture.statistics(broker, topic).mapToLong(each -> each.accepted()).sum() == 4);
            assertThat(europe).containsExactlyInAnyOrder("Zürich0", "Zürich1");
            assertThat(seen).containsExactlyInAnyOrder("us0", "us1");

            two.undeploy();
            two.spec.setSelector("");
            two.deploy((RecordListener<String, String>) record -> seen.add(record.value() + "#" + record.deliveryCount()), false);
            awaitStartOffset(admin, topic, 0, 3);
            awaitStartOffset(admin, topic, 1, 3);
        }
        assertThat(seen).containsExactlyInAnyOrder("us0", "us1", "asia0#1", "asia1#1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"share | selector | region = | Invalid selector at position",
        "share | orderByKey | yes | orderByKey must be true or false", "consumer | orderByKey | true | orderByKey cannot be used with a consumer",
        "consumer | delayedDelivery | true | delayedDelivery cannot be used with a consumer",
        "consumer | selector | a = 1 | selector cannot be used"})
    void anOptionThatCannotBeHonouredFailsTheDeployment(String groupType, String property, String value, String message) {
        try (InboundFixture server = QueueFixture.member(broker, new RecordActivationSpec(), topic, "refused")) {
            server.spec.setGroupType(groupType);
            new BeanProperties(server.spec).set(property, value);
            assertThatThrownBy(() -> server.deploy(bean, false)).isInstanceOf(InvalidPropertyException.class).hasMessageStartingWith(message);
        }
    }
}
