package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.connector.ra.QueueFixture.awaitStartOffset;

import jakarta.resource.spi.InvalidPropertyException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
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
import org.milena.broker.operation.DeadLetterCheck;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.client.Cluster;
import org.milena.client.ConsumerConfig;
import org.milena.client.OffsetReset;
import org.milena.client.ServerProcess;
import org.milena.client.ShareConsumer;
import org.milena.client.ShareGroupConfigs;
import org.milena.client.ShareOptions;
import org.milena.connector.BatchListener;
import org.milena.connector.DeadLetter;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordDeserializer;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** Beans in queue mode, with and without transactions. */
@Timeout(180)
class QueueTest {

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;
    private static Admin admin;

    /** Each delivery as value#count. */
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final RecordListener<String, String> bean = this::receive;

    @BeforeAll
    static void start() {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), QueueFixture.brokerConfig());
        admin = Admin.create(broker.properties());
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static InboundFixture queue(String topic, String... values) throws Exception {
        return QueueFixture.queue(broker, new RecordActivationSpec(), topic, values);
    }

    private void receive(InboundRecord<String, String> record) {
        seen.add(record.value() + "#" + record.deliveryCount());
        if (record.value().equals("bad")) {
            throw new IllegalStateException("bad record");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void maxConcurrencyWorkersShareOnePartition(boolean transacted) throws Exception {
        String topic = "workers-" + transacted;
        CountDownLatch together = new CountDownLatch(6);
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        FakeEndpoints endpoints;
        try (InboundFixture server = queue(topic, InboundFixture.values(0, 60))) {
            server.spec.setMaxConcurrency("6");
            endpoints = server.deploy((RecordListener<String, String>) record -> {
                most.accumulateAndGet(running.incrementAndGet(), Math::max);
                together.countDown();
                together.await();
                seen.add(record.value());
                running.decrementAndGet();
            }, transacted);
            awaitStartOffset(admin, topic, 60);
        }
        assertThat(seen).containsExactlyInAnyOrder(InboundFixture.values(0, 60));
        assertThat(most).hasValue(6);
        assertThat(endpoints.open).hasValue(0);
        assertThat(admin.describeShareGroups(List.of("g-" + topic)).all().get().get("g-" + topic).members()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 3", "false, 3", "true, 1", "false, 9"})
    void aRecordThatKeepsFailingIsDeadLetteredWithItsCause(boolean transacted, int limit) throws Exception {
        String topic = "poison-" + transacted + limit;
        try (InboundFixture server = queue(topic, "a", "bad", "b")) {
            server.spec.setDeliveryCountLimit(String.valueOf(limit));
            server.spec.setRedeliveryBackoffMs("0");
            server.deploy(bean, transacted);
            awaitStartOffset(admin, topic, 3);
        }
        assertThat(seen).hasSize(limit + 2).doesNotHaveDuplicates().contains("a#1", "b#1", "bad#1", "bad#" + limit);
        ConsumerRecord<String, String> letter = InboundFixture.read(broker, topic + ".DLT", 1).get(0);
        assertThat(letter.value()).isEqualTo("bad");
        assertThat(InboundFixture.header(letter, DeadLetter.OFFSET)).isEqualTo("1");
        assertThat(InboundFixture.header(letter, DeadLetter.ATTEMPTS)).isEqualTo(String.valueOf(limit));
        assertThat(InboundFixture.header(letter, DeadLetter.CAUSE_MESSAGE)).isEqualTo("bad record");
    }

    @ParameterizedTest
    @ValueSource(strings = {"without-transaction", "before-prepare", "after-prepare"})
    void aRecordInItsBackoffHoldsNoLockAndOutlivesARedeployment(String failure) throws Exception {
        String topic = "backoff-" + failure;
        FakeEndpoints endpoints = new FakeEndpoints(bean, !failure.equals("without-transaction"));
        String failing = failure.equals("after-prepare") ? "vetoed" : "bad";
        endpoints.betweenPhases = () -> FakeEndpoints.ROLLBACK_ONLY.set(seen.get(seen.size() - 1).startsWith("vetoed"));
        long earliestDueMs = System.currentTimeMillis() + 3_600_000;
        try (InboundFixture server = queue(topic, failing, "a")) {
            server.spec.setMaxConcurrency("1");
            server.spec.setRedeliveryBackoffMs("3600000");
            server.spec.setRedeliveryBackoffMaxMs("3600000");
            server.deploy(endpoints);
            Wait.until("the backoff", () -> QueueFixture.statistics(broker, topic).anyMatch(each -> each.accepted() == 1 && each.acquired() == 0
                    && each.waiting().forTime() == 1 && each.waiting().nextDueMs() >= earliestDueMs));
            server.undeploy();
            InboundFixture.send(broker, topic, 0, "b");
            server.deploy(endpoints);
            Wait.until("the next record", () -> seen.contains("b#1"));
            QueueFixture.deliverNow(broker, topic, 0);
            Wait.until("the redelivery", () -> seen.size() == 4);
        }
        assertThat(seen).containsExactly(failing + "#1", "a#1", "b#1", failing + "#2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedBatchIsRedeliveredOneByOne(boolean transacted) throws Exception {
        String topic = "batch-" + transacted;
        List<List<String>> batches = new CopyOnWriteArrayList<>();
        try (InboundFixture server = QueueFixture.queue(broker, new BatchActivationSpec(), topic, "a", "bad", "b", "c", "d")) {
            ((BatchActivationSpec) server.spec).setMaxPollRecords("3");
            server.spec.setDeliveryCountLimit("2");
            server.deploy((BatchListener<String, String>) records -> {
                batches.add(records.stream().map(InboundRecord::value).toList());
                records.forEach(this::receive);
            }, transacted);
            awaitStartOffset(admin, topic, 5);
        }
        assertThat(batches).containsExactlyInAnyOrder(List.of("a", "bad", "b"), List.of("c", "d"), List.of("a"), List.of("bad"), List.of("b"));
        assertThat(InboundFixture.read(broker, topic + ".DLT", 1).get(0).value()).isEqualTo("bad");
    }

    /** Refuses the value "garbled". */
    public static final class Picky implements RecordDeserializer<String> {

        @Override
        public String deserialize(String topic, byte[] data) {
            String text = new String(data, StandardCharsets.UTF_8);
            if (text.equals("garbled")) {
                throw new IllegalArgumentException("cannot be read");
            }
            return text;
        }
    }

    @Test
    void aRecordThatCannotBeDeserializedIsDeadLetteredAtOnce() throws Exception {
        try (InboundFixture server = queue("garbled", "garbled", "a")) {
            server.spec.setValueDeserializer(Picky.class.getName());
            server.deploy(bean, true);
            awaitStartOffset(admin, "garbled", 2);
        }
        assertThat(seen).containsExactly("a#1");
        assertThat(InboundFixture.header(InboundFixture.read(broker, "garbled.DLT", 1).get(0), DeadLetter.ATTEMPTS)).isEqualTo("0");
    }

    @Test
    void abortedRecordsAndMarkersAreSkipped() throws Exception {
        try (InboundFixture server = queue("committed");
             KafkaProducer<String, String> producer = new KafkaProducer<>(
                     broker.properties("transactional.id", "committed", "compression.type", "lz4"), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (String value : List.of("a", "aborted", "b")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("committed", value)).get();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
            server.deploy(bean, true);
            awaitStartOffset(admin, "committed", 6);
        }
        assertThat(seen).containsExactlyInAnyOrder("a#1", "b#1");
    }

    @Test
    void thePropertiesBecomeConfigsOfTheGroup() throws Exception {
        try (InboundFixture server = queue("latest", "old")) {
            server.spec.setAutoOffsetReset("latest");
            server.spec.setDeadLetterTopic("failed-work");
            server.deploy(bean, false);
            awaitStartOffset(admin, "latest", 1);
            InboundFixture.send(broker, "latest", 0, "new");
            awaitStartOffset(admin, "latest", 2);
        }
        assertThat(seen).containsExactly("new#1");
        Config config = admin.describeConfigs(List.of(QueueFixture.group("latest"))).all().get().get(QueueFixture.group("latest"));
        Map.of("share.isolation.level", "read_committed", "share.delivery.count.limit", "10", "errors.deadletterqueue.topic.name", "failed-work")
                .forEach((key, value) -> assertThat(config.get(key).value()).as(key).isEqualTo(value));
    }

    @Test
    void aTopicMayBeCreatedLaterAndCreatedAgain() throws Exception {
        try (InboundFixture server = QueueFixture.member(broker, new RecordActivationSpec(), "again", "again")) {
            server.deploy(bean, true);
            InboundFixture.topic(broker, "again", 1);
            InboundFixture.send(broker, "again", 0, "a", "b");
            awaitStartOffset(admin, "again", 2);
            admin.deleteTopics(List.of("again")).all().get();
            InboundFixture.topic(broker, "again", 1);
            InboundFixture.send(broker, "again", 0, "c");
            awaitStartOffset(admin, "again", 1);
        }
        assertThat(seen).containsExactlyInAnyOrder("a#1", "b#1", "c#1");
    }

    @Test
    void theMemberOfACrashedRunIsRemovedAndItsRecordsAreRedelivered() throws Exception {
        try (InboundFixture server = queue("crashed", "a")) {
            try (Clients.Lease client = server.adapter.clients().acquire(server.spec.config().client()); Cluster fetching = client.openCluster()) {
                ConsumerConfig former = new ConsumerConfig("g-crashed", new ServerProcess("server-of-crashed", "former"), null, null,
                        List.of("crashed"), null, OffsetReset.parse("earliest"), 300_000, 1, 50, 1024, 1024);
                ShareConsumer consumer = new ShareConsumer(client.cluster(), fetching, former,
                        new ShareGroupConfigs(client.cluster(), former, 6, "crashed.DLT", ShareOptions.NONE));
                Wait.until("the acquisition", () -> !consumer.poll(1, 100).isEmpty());
            }
            server.deploy(bean, true);
            awaitStartOffset(admin, "crashed", 1);
            assertThat(admin.describeShareGroups(List.of("g-crashed")).all().get().get("g-crashed").members()).hasSize(1);
        }
        assertThat(seen).containsExactly("a#2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecordWaitsWhileItsDeadLetterIsRefused(boolean transacted) throws Exception {
        String topic = "waiting-" + transacted;
        ConfigResource target = new ConfigResource(ConfigResource.Type.TOPIC, topic + ".DLT");
        admin.createTopics(List.of(new NewTopic(target.name(), 1, (short) 1).configs(Map.of("max.message.bytes", "100")))).all().get();
        try (InboundFixture server = queue(topic, "bad"); Logged log = new Logged(QueueDelivery.class.getName())) {
            server.spec.setDeliveryCountLimit("1");
            server.spec.setMaxConcurrency("1");
            server.deploy(bean, transacted);
            Wait.until("the warning", () -> log.messages().stream().anyMatch(each -> each.startsWith("Writing the dead letter to " + topic)));
            Wait.until("the broker's metric", () -> broker.broker().sharePartitions().statistics().stream()
                    .anyMatch(each -> each.groupId().equals("g-" + topic) && each.awaitingDeadLetter() == 1));
            assertThat(DeadLetterCheck.of(broker.broker().sharePartitions().statistics()).data()).containsKey("warning");
            InboundFixture.send(broker, topic, 0, "a");
            Wait.until("the next record", () -> seen.contains("a#1"));
            admin.incrementalAlterConfigs(Map.of(target,
                    List.of(new AlterConfigOp(new ConfigEntry("max.message.bytes", null), AlterConfigOp.OpType.DELETE)))).all().get();
            awaitStartOffset(admin, topic, 2);
        }
        assertThat(seen).containsExactly("bad#1", "a#1");
        assertThat(InboundFixture.header(InboundFixture.read(broker, target.name(), 1).get(0), DeadLetter.CAUSE_MESSAGE)).isEqualTo("bad record");
    }

    /** As docs/develop/queues.md describes it. */
    @Test
    void aQueueTakesOverTheOffsetsOfAConsumerGroup() throws Exception {
        try (InboundFixture server = queue("takeover", "done", "a")) {
            admin.alterConsumerGroupOffsets("former", Map.of(new TopicPartition("takeover", 0), new OffsetAndMetadata(1))).all().get();
            Map<TopicPartition, Long> offsets = new HashMap<>();
            admin.listConsumerGroupOffsets("former").partitionsToOffsetAndMetadata().get()
                    .forEach((partition, committed) -> offsets.put(partition, committed.offset()));
            admin.alterShareGroupOffsets("g-takeover", offsets).all().get();
            server.deploy(bean, true);
            awaitStartOffset(admin, "takeover", 2);
        }
        assertThat(seen).containsExactly("a#1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"GroupType | queue | groupType must be consumer or share",
        "GroupInstanceId | one | groupInstanceId cannot be used", "GroupRemoteAssignor | range | groupRemoteAssignor cannot be used",
        "AutoOffsetReset | none | autoOffsetReset=none cannot be used", "DeliveryCountLimit | 0 | deliveryCountLimit=0 cannot be used",
        "Topics | refused,refused.DLT | deadLetterTopic refused.DLT cannot be used",
        "DeliveryCountLimit | 10 | deliveryCountLimit needs share.delivery.count.limit=11"})
    void aPropertyThatCannotBeHonouredFailsTheDeployment(String property, String value, String message) throws Exception {
        try (InboundFixture server = QueueFixture.member(broker, new RecordActivationSpec(), "refused", "refused")) {
            RecordActivationSpec.class.getMethod("set" + property, String.class).invoke(server.spec, value);
            assertThatThrownBy(() -> server.deploy(bean, false)).isInstanceOf(InvalidPropertyException.class).hasMessageStartingWith(message);
        }
    }

    /** Without renewal no delivery could ever commit. On an overloaded machine the first ones may lose their lock all the same. */
    @Test
    void aDeliveryMayOutlastTheLockDuration() throws Exception {
        QueueFixture.configure(admin, "long", "share.record.lock.duration.ms", "1000");
        try (InboundFixture server = queue("long", "a")) {
            server.spec.setDeliveryCountLimit("9");
            FakeEndpoints endpoints = server.deploy((RecordListener<String, String>) record -> {
                long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1_500);
                Wait.until("the end of the work", () -> System.nanoTime() - end > 0);
            }, true);
            Wait.until("a commit", () -> endpoints.ends.contains("committed"));
        }
    }

    /** The short deliveries make the bean prefetch. */
    @Test
    void aPrefetchedRecordGoesToAnotherMemberIfAllWorkersHang() throws Exception {
        CountDownLatch finish = new CountDownLatch(1);
        try (InboundFixture server = queue("hanging", InboundFixture.values(0, 20));
             InboundFixture other = QueueFixture.member(broker, new RecordActivationSpec(), "hanging", "other")) {
            server.spec.setMaxConcurrency("1");
            server.spec.setMaxPollIntervalMs("1000");
            server.deploy((RecordListener<String, String>) record -> {
                seen.add(record.value());
                if (record.value().equals("hangs")) {
                    finish.await();
                }
            }, false);
            awaitStartOffset(admin, "hanging", 20);
            InboundFixture.send(broker, "hanging", 0, "hangs", "prefetched");
            Wait.until("the hanging delivery", () -> seen.contains("hangs"));
            try {
                other.deploy(bean, false);
                awaitStartOffset(admin, "hanging", 22);
            } finally {
                finish.countDown();
            }
        }
        assertThat(seen).anyMatch(each -> each.startsWith("prefetched#"));
    }

    @Test
    void aPausedBeanLeavesTheRecordsToOtherMembers() throws Exception {
        ObjectName name = new ObjectName("org.milena.connector:type=Activation,group=\"g-idle\",name=\"bean\"");
        List<String> others = new CopyOnWriteArrayList<>();
        try (InboundFixture server = queue("idle", "a")) {
            server.deploy(bean, false);
            awaitStartOffset(admin, "idle", 1);
            ManagementFactory.getPlatformMBeanServer().invoke(name, "pause", null, null);
            try (InboundFixture other = QueueFixture.member(broker, new RecordActivationSpec(), "idle", "other")) {
                other.deploy((RecordListener<String, String>) record -> others.add(record.value()), false);
                InboundFixture.send(broker, "idle", 0, "b");
                awaitStartOffset(admin, "idle", 2);
            }
            assertThat(ManagementFactory.getPlatformMBeanServer().getAttribute(name, "Member")).isEqualTo(true);
            ManagementFactory.getPlatformMBeanServer().invoke(name, "resume", null, null);
            InboundFixture.send(broker, "idle", 0, "c");
            awaitStartOffset(admin, "idle", 3);
        }
        assertThat(seen).containsExactly("a#1", "c#1");
        assertThat(others).containsExactly("b");
    }
}
