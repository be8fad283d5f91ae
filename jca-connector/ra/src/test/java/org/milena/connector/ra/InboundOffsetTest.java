package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.BatchListener;
import org.milena.connector.DeadLetter;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** Where the group is in a partition, when the log is not simply one record after the other. */
@Timeout(120)
class InboundOffsetTest {

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final RecordListener<String, String> bean = record -> seen.add(record.value() + "#" + record.deliveryCount());

    @BeforeAll
    static void start() {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), InboundFixture.BROKER);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static InboundFixture fixture(String topic, String... values) throws Exception {
        InboundFixture.topic(broker, topic, 1);
        InboundFixture.send(broker, topic, 0, values);
        return new InboundFixture(broker, new RecordActivationSpec(), topic);
    }

    private static void awaitOffset(String topic, long offset) {
        Wait.until("committed offset " + offset + " of " + topic, () -> {
            OffsetAndMetadata committed = InboundFixture.committed(broker, topic, 0);
            return committed != null && committed.offset() == offset;
        });
    }

    /** Each in a transaction of its own. */
    private static void sendInTransactions(String topic, boolean commit, String... values) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("transactional.id", topic), new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            for (String value : values) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(topic, 0, "k", value)).get();
                if (commit) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
        broker.awaitMarkers();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTopicThatIsDeletedAndCreatedAgainIsReadFromItsBeginning(boolean transacted) throws Exception {
        String topic = "created-again-" + transacted;
        try (InboundFixture server = fixture(topic, "a", "b", "c"); Admin admin = Admin.create(broker.properties())) {
            server.deploy(bean, transacted);
            awaitOffset(topic, 3);
            admin.deleteTopics(List.of(topic)).all().get();
            InboundFixture.topic(broker, topic, 1);
            InboundFixture.send(broker, topic, 0, "d", "e", "f");
            Wait.until("delivery f#1", () -> seen.contains("f#1"));
            assertThat(seen).containsExactly("a#1", "b#1", "c#1", "d#1", "e#1", "f#1");
        }
    }

    /** What is being delivered then is still this member's. */
    @Test
    void aMemberKeepsItsPlaceWhenATopicOfManyPartitionsIsDeleted() throws Exception {
        int partitions = 6;
        InboundFixture.topic(broker, "deleted", partitions);
        ObjectName name = new ObjectName("org.milena.connector:type=Activation,group=\"g-stays\",name=\"bean\"");
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch go = new CountDownLatch(1);
        try (InboundFixture server = fixture("stays"); Admin admin = Admin.create(broker.properties())) {
            server.spec.setTopics("deleted,stays");
            server.deploy((RecordListener<String, String>) record -> {
                bean.onRecord(record);
                if (record.topic().equals("stays")) {
                    entered.countDown();
                    go.await();
                }
            }, false);
            for (int p = 0; p < partitions; p++) {
                InboundFixture.send(broker, "deleted", p, "v" + p);
            }
            Wait.until("a delivery from each partition", () -> seen.size() == partitions);
            InboundFixture.send(broker, "stays", 0, "one", "two");
            entered.await();
            admin.deleteTopics(List.of("deleted")).all().get();
            var management = ManagementFactory.getPlatformMBeanServer();
            Wait.until("one partition is left", () -> management.getAttribute(name, "Partitions").equals(1));
            go.countDown();
            Wait.until("delivery two#1", () -> seen.contains("two#1"));
            assertThat(seen.subList(partitions, seen.size())).containsExactly("one#1", "two#1");
        }
    }

    /** Else what comes while it is away would be skipped, by the same policy. */
    @Test
    void whereItGoesOnAfterAnOffsetThatIsGoneTheGroupKnowsAtOnce() throws Exception {
        try (InboundFixture server = fixture("gone", InboundFixture.values(0, 10)); Admin admin = Admin.create(broker.properties())) {
            TopicPartition partition = new TopicPartition("gone", 0);
            admin.alterConsumerGroupOffsets("g-gone", Map.of(partition, new OffsetAndMetadata(2, "milena attempts=3"))).all().get();
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(6))).all().get();
            server.spec.setAutoOffsetReset("latest");
            server.deploy(bean, false);
            awaitOffset("gone", 10);
            server.undeploy();
            InboundFixture.send(broker, "gone", 0, "while it is away");
            server.deploy(bean, false);
            Wait.until("the first delivery", () -> !seen.isEmpty());
            assertThat(seen).as("nothing is known of this one").containsExactly("while it is away#1");
        }
    }

    /** So that there is no lag where there is nothing to read, and no offset that is too old some day. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGroupGoesPastMarkersAndWhatWasRolledBack(boolean transacted) throws Exception {
        String topic = "markers-" + transacted;
        try (InboundFixture server = fixture(topic)) {
            sendInTransactions(topic, true, "a");
            server.deploy(bean, transacted);
            awaitOffset(topic, 2);
            sendInTransactions(topic, false, "rolled back");
            awaitOffset(topic, 4);
            InboundFixture.send(broker, topic, 0, "b");
            awaitOffset(topic, 5);
            assertThat(seen).containsExactly("a#1", "b#1");
        }
    }

    /** Every second offset is a marker's. */
    @Test
    void afterACrashAsManyRecordsAsABatchHasAreDeliveredOneByOne() throws Exception {
        InboundFixture.topic(broker, "sparse", 1);
        sendInTransactions("sparse", true, InboundFixture.values(0, 12));
        CountDownLatch never = new CountDownLatch(1);
        List<List<String>> batches = new CopyOnWriteArrayList<>();
        BatchListener<String, String> batchBean = records -> {
            batches.add(records.stream().map(InboundRecord::value).toList());
            if (batches.size() == 1) {
                never.await();
            }
        };
        InboundFixture dead = batchFixture("sparse", 8);
        dead.deploy(batchBean, false);
        Wait.until("the first batch", () -> !batches.isEmpty());
        dead.crash();
        try (InboundFixture server = batchFixture("sparse", 8)) {
            server.deploy(batchBean, false);
            Wait.until("all records are delivered", () -> batches.stream().mapToInt(List::size).sum() == 20);
            assertThat(batches).extracting(List::size).containsExactly(8, 1, 1, 1, 1, 1, 1, 1, 1, 4);
        }
        never.countDown();
        dead.close();
    }

    private static InboundFixture batchFixture(String topic, int most) {
        BatchActivationSpec spec = new BatchActivationSpec();
        spec.setMaxPollRecords(Integer.toString(most));
        return new InboundFixture(broker, spec, topic);
    }

    @Test
    void whatCannotBeReadForWantOfMemoryIsFetchedAgain() throws Exception {
        try (TamperedFetch network = TamperedFetch.oversizedRecord("greedy")) {
            Map<String, String> settings = new HashMap<>(InboundFixture.BROKER);
            settings.put("advertised.listeners", "PLAINTEXT://" + network.address());
            try (EmbeddedBroker distant = EmbeddedBroker.start(dir.resolve("greedy"), new InMemoryMetadataStore(), settings)) {
                network.forwardTo(distant.port());
                InboundFixture.topic(distant, "t", 1);
                InboundFixture.send(distant, "t", 0, "greedy");
                InboundFixture.send(distant, "t", 0, "next");
                try (InboundFixture server = new InboundFixture(distant, new RecordActivationSpec(), "t")) {
                    server.deploy(bean, false);
                    Wait.until("delivery next#1", () -> seen.contains("next#1"));
                    assertThat(seen).containsExactly("greedy#1", "next#1");
                }
            }
        }
    }

    /** Here an unknown compression. What was before and behind it is delivered. */
    @Test
    void aBatchThatCanNotBeReadGoesToTheDeadLetterTopicAsItIs() throws Exception {
        try (TamperedFetch network =
                new TamperedFetch("strange", Integer.MAX_VALUE, batch -> batch.put(TamperedFetch.COMPRESSION_OFFSET, (byte) 7))) {
            Map<String, String> settings = new HashMap<>(InboundFixture.BROKER);
            settings.put("advertised.listeners", "PLAINTEXT://" + network.address());
            try (EmbeddedBroker distant = EmbeddedBroker.start(dir.resolve("strange"), new InMemoryMetadataStore(), settings)) {
                network.forwardTo(distant.port());
                InboundFixture.topic(distant, "s", 1);
                InboundFixture.send(distant, "s", 0, "before", "strange", "behind");
                try (InboundFixture server = new InboundFixture(distant, new RecordActivationSpec(), "s")) {
                    server.deploy(bean, false);
                    Wait.until("delivery behind#1", () -> seen.contains("behind#1"));
                    assertThat(seen).containsExactly("before#1", "behind#1");
                }
                network.setRemaining(0);
                ConsumerRecord<String, String> letter = InboundFixture.read(distant, "s.DLT", 1).get(0);
                assertThat(letter.key()).isNull();
                assertThat(letter.value()).contains("strange").hasSizeGreaterThan(TamperedFetch.RECORDS_OFFSET);
                assertThat(InboundFixture.header(letter, DeadLetter.OFFSET)).isEqualTo("1");
                assertThat(InboundFixture.header(letter, DeadLetter.LAST_OFFSET)).isEqualTo("1");
                assertThat(InboundFixture.header(letter, DeadLetter.CAUSE_MESSAGE))
                        .isEqualTo("The batch of s-0 at offset 1 can't be read: Unknown compression type id: 7");
            }
        }
    }

    @Test
    void aDeadLetterIsWrittenOnceAlsoWhenNobodyHasHeardOfItsCommitBeforeTheEnd() throws Exception {
        try (LostEndTxn network = new LostEndTxn()) {
            Map<String, String> settings = new HashMap<>(InboundFixture.BROKER);
            settings.put("advertised.listeners", "PLAINTEXT://" + network.address());
            try (EmbeddedBroker distant = EmbeddedBroker.start(dir.resolve("distant"), new InMemoryMetadataStore(), settings)) {
                network.forwardTo(distant.port());
                InboundFixture.topic(distant, "unheard", 1);
                InboundFixture.topic(distant, "unheard.DLT", 1);
                InboundFixture.send(distant, "unheard", 0, "bad", "good");
                try (InboundFixture server = new InboundFixture(distant, new RecordActivationSpec(), "unheard")) {
                    server.spec.setDeliveryCountLimit("1");
                    server.spec.setDeliveryTimeoutMs("2000");
                    server.spec.setRetryBackoffMs("1000000"); // so the bean goes before the group is asked
                    RecordListener<String, String> refusing = record -> {
                        bean.onRecord(record);
                        if (record.value().equals("bad")) {
                            throw new IllegalStateException("no");
                        }
                    };
                    server.deploy(refusing, false);
                    network.happened.await();
                    server.undeploy();
                    network.mended = true;
                    server.deploy(refusing, false);
                    Wait.until("delivery good#1", () -> seen.contains("good#1"));
                    assertThat(seen).containsExactly("bad#1", "good#1");
                    assertThat(InboundFixture.read(distant, "unheard.DLT", 1).get(0).value()).isEqualTo("bad");
                }
            }
        }
    }
}
