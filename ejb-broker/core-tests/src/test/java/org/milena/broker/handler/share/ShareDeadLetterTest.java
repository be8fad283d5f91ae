package org.milena.broker.handler.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.handler.share.ShareWire.REJECT;
import static org.milena.broker.handler.share.ShareWire.RELEASE;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Rejected records and those past the delivery limit reach the group's dead-letter topic before they are archived. */
class ShareDeadLetterTest {

    private static final String TOPIC_KEY = "errors.deadletterqueue.topic.name";
    private static final String KAFKA_HEADERS_KEY = "errors.deadletterqueue.group.enable";
    private static final String COPY_KEY = "errors.deadletterqueue.copy.record.enable";
    private static final String AUTO_CREATE_KEY = "errors.deadletterqueue.auto.create.topics.enable";
    private static final String PREFIX_KEY = "errors.deadletterqueue.topic.name.prefix";

    @TempDir
    Path dir;

    private static List<String> headers(ConsumerRecord<?, ?> record) {
        return Stream.of(record.headers().toArray())
                .map(header -> header.key().replace("milena.dead-letter.", "") + "=" + new String(header.value(), UTF_8)).toList();
    }

    @Test
    @Proves(TOPIC_KEY)
    void aDeadLetterKeepsTheRecordAndNamesItsOriginAndCause() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir); Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic("dead", 1, (short) 1))).all().get();
            ShareQueue queue = new ShareQueue(broker, admin, "share.delivery.count.limit", "2");
            long began = System.currentTimeMillis();
            long time = began - 3_600_000;
            queue.append(Compression.gzip().build(), new SimpleRecord("discarded".getBytes(UTF_8)),
                    new SimpleRecord(time, "k".getBytes(UTF_8), "주문".getBytes(UTF_8), new Header[] {new RecordHeader("own", "h".getBytes(UTF_8))}),
                    new SimpleRecord(time, null, (byte[]) null));
            try (ShareWire a = queue.member()) {
                a.take(3);
                a.acknowledge(0, 0, REJECT);
                queue.configure(TOPIC_KEY, "dead");
                a.acknowledge(1, 2, REJECT, RELEASE);
                assertThat(a.take(3)).isEqualTo("2-2x2");
                a.acknowledge(2, 2, RELEASE);
            }
            List<ConsumerRecord<String, String>> letters = ShareQueue.read(broker, "dead", 2);
            assertThat(letters.get(0)).extracting(ConsumerRecord::key, ConsumerRecord::value).containsExactly("k", "주문");
            assertThat(letters.get(0).timestamp()).as("retention starts anew").isGreaterThanOrEqualTo(began);
            assertThat(headers(letters.get(0))).containsExactly("own=h", "topic=" + queue.name, "partition=0", "offset=1", "timestamp=" + time,
                    "group=" + queue.name, "attempts=1", "cause=Rejected", "cause.message=A consumer rejected the record.");
            assertThat(letters.get(1).value()).isNull();
            assertThat(headers(letters.get(1))).contains("offset=2", "attempts=2", "cause=DeliveryLimitReached");
            Wait.until("all are archived", () -> queue.startOffset() == 3);
            assertThat(queue.statistics().deadLetters()).isEqualTo(2);
        }
    }

    @Test
    @Proves({KAFKA_HEADERS_KEY, COPY_KEY})
    void kafkasConfigsAddItsHeadersAndOmitTheRecord() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir); Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic("dead", 1, (short) 1).configs(Map.of(KAFKA_HEADERS_KEY, "true")))).all().get();
            ShareQueue queue = new ShareQueue(broker, admin, TOPIC_KEY, "dead", "share.delivery.count.limit", "2");
            int largest = 1_048_588 - 72;
            queue.append(1, largest);
            queue.append(Compression.NONE, new SimpleRecord(1, new byte[1], new byte[1], new Header[] {new RecordHeader("own", new byte[1])}));
            try (ShareWire a = queue.member()) {
                a.take(1);
                a.acknowledge(0, 0, REJECT);
                Wait.until("the first is archived", () -> queue.startOffset() == 1);
                queue.configure(COPY_KEY, "false");
                for (int delivery = 0; delivery < 2; delivery++) {
                    a.take(1);
                    a.acknowledge(1, 1, RELEASE);
                }
            }

            List<ConsumerRecord<String, String>> letters = ShareQueue.read(broker, "dead", 2);
            assertThat(letters.get(0).value()).hasSize(largest);
            assertThat(headers(letters.get(0))).contains("__dlq.errors.offset=0", "__dlq.errors.message=Offset rejected by client.", "offset=0");
            assertThat(letters.get(1)).extracting(ConsumerRecord::key, ConsumerRecord::value).containsOnlyNulls();
            assertThat(headers(letters.get(1))).containsExactly("__dlq.errors.topic=" + queue.name, "__dlq.errors.partition=0",
                    "__dlq.errors.offset=1", "__dlq.errors.group=" + queue.name, "__dlq.errors.delivery.count=2",
                    "__dlq.errors.message=Offset delivery count exceeded the threshold.");
        }
    }

    @Test
    @Proves({AUTO_CREATE_KEY, PREFIX_KEY})
    void aMissingTopicWithTheRequiredPrefixIsCreatedByAnyBroker() throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        try (EmbeddedBroker controller = member(store, 2); EmbeddedBroker one = member(store, 1); Admin admin = Admin.create(one.properties())) {
            Wait.until("both brokers are active",
                    () -> Stream.of(controller, one).allMatch(each -> each.broker().metadata().image().brokers().size() == 2));
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""),
                    List.of(set(AUTO_CREATE_KEY, "true"), set(PREFIX_KEY, "dlq.")))).all().get();
            ShareQueue queue = new ShareQueue(one, admin, TOPIC_KEY, "dlq.jobs");
            assertThatThrownBy(() -> queue.configure(TOPIC_KEY, "dead")).hasMessageContaining("must start with \"dlq.\"");
            queue.append(1, 1);
            try (ShareWire a = queue.member()) {
                a.take(1);
                a.acknowledge(0, 0, REJECT);
            }

            Wait.until("the record is archived", () -> queue.startOffset() == 1);
            assertThat(headers(ShareQueue.read(one, "dlq.jobs", 1).get(0))).contains("__dlq.errors.offset=0", "offset=0");
        }
    }

    @Test
    void aRejectedRecordWaitsForItsTopicAcrossARestartAndIsNotDeliveredAgain() throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        ShareQueue queue;
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, store, Map.of()); Admin admin = Admin.create(broker.properties())) {
            queue = new ShareQueue(broker, admin, TOPIC_KEY, "dead");
            queue.append(2, 1);
            try (ShareWire a = queue.member()) {
                a.take(1);
                assertThat(a.acknowledge(0, 0, REJECT)).isEqualTo(Errors.NONE);
            }
            assertThat(queue.statistics().awaitingDeadLetter()).isEqualTo(1);
        }
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, store, Map.of()); Admin admin = Admin.create(broker.properties());
             ShareWire b = new ShareWire(broker.port(), queue.name, queue.topicId)) {
            assertThat(b.take(10)).isEqualTo("1-1x1");
            admin.createTopics(List.of(new NewTopic("dead", 1, (short) 1))).all().get();
            assertThat(headers(ShareQueue.read(broker, "dead", 1).get(0))).contains("offset=0", "attempts=1", "cause=Rejected");
        }
    }

    @Test
    void aRecordOfTheMaximumSizeAndACompressedLargerOneFitIntoATopicWithTheSameLimit() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir); Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic("dead", 1, (short) 1))).all().get();
            ShareQueue queue = new ShareQueue(broker, admin, TOPIC_KEY, "dead");
            int largest = 1_048_588 - 72;
            queue.append(Compression.gzip().build(), new SimpleRecord(new byte[2_000_000]));
            queue.append(1, largest);
            try (ShareWire a = queue.member()) {
                for (int offset = 0; offset < 2; offset++) {
                    a.take(1);
                    a.acknowledge(offset, offset, REJECT);
                }
            }
            assertThat(ShareQueue.read(broker, "dead", 2)).map(letter -> letter.value().length()).containsExactly(2_000_000, largest);
        }
    }

    @Test
    void aRecordThatTheTopicRefusesHoldsBackNoOthers() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir); Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic("dead", 1, (short) 1).configs(Map.of("max.message.bytes", "2000")))).all().get();
            ShareQueue queue = new ShareQueue(broker, admin, TOPIC_KEY, "dead");
            queue.append(Compression.NONE, new SimpleRecord(new byte[5_000]), new SimpleRecord(new byte[1]));
            try (ShareWire a = queue.member()) {
                a.take(2);
                a.acknowledge(0, 1, REJECT);
            }
            assertThat(headers(ShareQueue.read(broker, "dead", 1).get(0))).contains("offset=1");
            assertThat(queue.startOffset()).isZero();

            queue.configure(TOPIC_KEY, queue.name);
            Wait.until("a record is not copied into its own topic", () -> queue.startOffset() == 2);
            assertThat(broker.broker().replicas().led(queue.name, 0).highWatermark()).isEqualTo(2);
        }
    }

    @Test
    void aDeadLetterIsSentToTheBrokerThatLeadsItsTopic() throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        try (EmbeddedBroker one = member(store, 1); EmbeddedBroker two = member(store, 2); Admin admin = Admin.create(one.properties())) {
            Wait.until("both brokers are active", () -> Stream.of(one, two).allMatch(each -> each.broker().metadata().image().brokers().size() == 2));
            admin.createTopics(List.of(new NewTopic("dead", Map.of(0, List.of(2))))).all().get();
            ShareQueue queue = new ShareQueue(one, admin, TOPIC_KEY, "dead");
            queue.append(100, 2_000);
            try (ShareWire a = queue.member(); ShareWire misdirected = new ShareWire(two.port(), queue.name, queue.topicId)) {
                Wait.until("the other broker knows the topic", () -> two.broker().metadata().image().topic(queue.name) != null);
                var refused = misdirected.fetch(1);
                assertThat(refused.errorCode()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
                assertThat(refused.currentLeader().leaderId()).isEqualTo(1);
                assertThat(a.take(100)).isEqualTo("0-99x1");
                a.acknowledge(0, 99, REJECT);
            }
            Wait.until("all are archived", () -> queue.startOffset() == 100);
            assertThat(ShareQueue.read(two, "dead", 100).stream().map(letter -> headers(letter).get(2)).distinct()).hasSize(100);
        }
    }

    private EmbeddedBroker member(InMemoryMetadataStore store, int id) {
        return EmbeddedBroker.startMember(dir.resolve("broker-" + id), store.forAnother(),
                Map.of("node.id", Integer.toString(id), "offsets.topic.replication.factor", "1"));
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }
}
