package org.milena.broker.handler.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.config.QueueOptions.DELAYED_DELIVERY;
import static org.milena.broker.config.QueueOptions.KEY_ORDER;
import static org.milena.broker.handler.share.QueueOperator.ANNA;
import static org.milena.broker.handler.share.QueueOperator.FAR;
import static org.milena.broker.handler.share.QueueOperator.assertFails;
import static org.milena.broker.handler.share.QueueOperator.get;
import static org.milena.broker.handler.share.QueueOperator.record;
import static org.milena.broker.handler.share.ShareWire.ACCEPT;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FenceProducersResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.share.QueueBrowser;
import org.milena.broker.share.SharePartition;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Deleting the records of a share group, and moving them to another queue. */
class QueueMovingTest {

    private static final String JMS_DESTINATION = "milena.jms.destination";

    private static EmbeddedBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1", "group.share.max.record.lock.duration.ms", "600000",
                "group.share.record.lock.duration.ms", "600000"));
        admin = Admin.create(broker.properties());
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static String topic(String name, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs))).all().get();
        Wait.until("the partition is led", () -> broker.broker().replicas().led(name, 0) != null);
        return name;
    }

    /** Also those of aborted transactions. */
    private static List<StoredRecord> recordsOf(String topic) {
        return get(broker.broker().operations().records().read(ANNA, new RecordQuery(topic, 0, 0, 100, false))).records();
    }

    private static List<String> audit(String text) {
        return broker.broker().access().trail().search(ANNA, new Query(text, null, null, Long.MAX_VALUE, 100)).stream()
                .map(entry -> entry.operation() + " " + entry.after() + ": " + entry.result()).toList();
    }

    @Test
    void aDeletedRecordFreesItsKeyAndAHeldOneIsRefused() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true", KEY_ORDER, "true");
        QueueOperator operator = new QueueOperator(broker, queue);
        queue.append(Compression.NONE, record("a", FAR), record("a", null), record("b", null), record("c", null));
        operator.delete(3);
        try (ShareWire member = queue.member()) {
            assertThat(member.take(9)).isEqualTo("2-2x1");
            assertFails(() -> operator.delete(2), "INVALID_RECORD_STATE", "is being processed by member " + member.member);
            assertFails(() -> operator.moveTo("__consumer_offsets", 2), "INVALID_RECORD_STATE", "is being processed by member " + member.member);
            operator.delete(0);
            assertThat(member.take(9)).isEqualTo("1-1x1");
        }
        assertFails(() -> operator.delete(0), "INVALID_RECORD_STATE", "not an unfinished record");
        assertFails(() -> operator.delete(4), "INVALID_RECORD_STATE", "not an unfinished record");
        assertFails(() -> operator.delete(-1), "INVALID_REQUEST", "negative");
        Wait.untilAsserted("the audit log", () -> assertThat(audit(queue.name + "-0"))
                .contains("DeleteShareRecord offset 0: done", "DeleteShareRecord offset 2: INVALID_RECORD_STATE"));
    }

    @Test
    void twoOperatorsMoveARecordOnceAndItsKeyContinues() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true", KEY_ORDER, "true");
        ShareQueue target = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true");
        QueueOperator operator = new QueueOperator(broker, queue);
        queue.append(Compression.NONE, record("a", FAR), record("a", null));

        List<CompletableFuture<Boolean>> moves = Stream.generate(() -> operator.shares()
                .moveRecord(ANNA, queue.name, new PartitionName(queue.name, 0), 0, target.name).handle((done, refusal) -> refusal == null)
                .toCompletableFuture()).limit(2).toList();

        assertThat(moves.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(true, false);
        assertThat(recordsOf(target.name)).hasSize(1);
        QueueOperator atTarget = new QueueOperator(broker, target);
        assertThat(atTarget.states()).containsExactly("0 DELAYED 0");
        try (ShareWire member = queue.member()) {
            assertThat(member.take(9)).isEqualTo("1-1x1");
        }
        broker.awaitMarkers();
        atTarget.delete(0);
        assertThat(target.startOffset()).as("after the transaction's marker").isEqualTo(2);
        Wait.untilAsserted("the audit log", () -> assertThat(audit(queue.name + "-0"))
                .contains("MoveShareRecord offset 0 to " + target.name + ": done"));
        assertThat(audit("(server)")).isEmpty();
    }

    @Test
    void aRefusedMoveLeavesTheRecordWaitingForItsTimeAndItsKey() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true", KEY_ORDER, "true");
        QueueOperator operator = new QueueOperator(broker, queue);
        String small = topic("small", Map.of("max.message.bytes", "10"));
        queue.append(Compression.NONE, record("a", FAR), record("a", null), record("b", null), record("c", null));
        for (int fetched = 2; fetched <= 3; fetched++) { // before and after a fetch has read them
            assertFails(() -> operator.moveTo(small, 0), "MESSAGE_TOO_LARGE", "Cannot produce to small-0");
            assertFails(() -> operator.moveTo(small, 1), "MESSAGE_TOO_LARGE", "Cannot produce to small-0");
            try (ShareWire member = queue.member()) {
                assertThat(member.take(1)).isEqualTo(fetched + "-" + fetched + "x1");
                member.acknowledge(fetched, fetched, ACCEPT);
            }
            assertThat(operator.states()).startsWith("0 DELAYED 0", "1 WAITING_FOR_KEY 0");
        }
        assertThat(recordsOf(small)).isEmpty();
        assertFails(() -> operator.moveTo(queue.name, 0), "INVALID_REQUEST", "already in");
        assertFails(() -> operator.moveTo("missing", 0), "UNKNOWN_TOPIC_OR_PARTITION", "There is no topic missing");
        assertFails(() -> operator.moveTo(small, 9), "INVALID_RECORD_STATE", "Offset 9");
    }

    @Test
    void anAbortedMoveKeepsTheDelayAlsoIfTheStateWasLoadedAgain() throws Exception {
        for (boolean reloads : List.of(false, true)) {
            ShareQueue queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true");
            QueueOperator operator = new QueueOperator(broker, queue);
            queue.append(Compression.NONE, record("a", FAR), record("b", null));
            SharePartition share = broker.broker().sharePartitions().open(queue.name, broker.broker().replicas().led(queue.name, 0));
            QueueBrowser browser = new QueueBrowser(share);
            FenceProducersResult producer = admin.fenceProducers(List.of(queue.name));
            get(browser.lock(List.of(0L)));
            get(browser.accept(List.of(0L), queue.name, producer.producerId(queue.name).get(), producer.epochId(queue.name).get()));
            if (reloads) {
                queue.configure(KEY_ORDER, "true");
                Wait.until("the state is dropped", share::isClosed);
            }
            try (ShareWire member = queue.member()) {
                assertThat(member.take(9)).isEqualTo("1-1x1");
                assertThat(operator.states()).startsWith("0 IN_TRANSACTION 0");
                admin.fenceProducers(List.of(queue.name)).all().get();
                Wait.untilAsserted("the abort", () -> assertThat(operator.states()).startsWith("0 DELAYED 0"));
            }
        }
    }

    @Test
    void aJmsMessageKeepsItsIdTimestampAndKindAndNeedsAJmsQueue() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        get(broker.broker().operations().topics().alterSettings(ANNA, queue.name, Map.of(JMS_DESTINATION, "queue", "milena.jms.body.type", "text")));
        QueueOperator operator = new QueueOperator(broker, queue);
        long sent = System.currentTimeMillis() - 60_000;
        queue.append(Compression.NONE, new SimpleRecord(sent, null, "hello".getBytes(UTF_8)));
        String plain = topic("plain", Map.of());
        String target = topic("jms--u002Fmanual", Map.of(JMS_DESTINATION, "queue"));

        assertFails(() -> operator.moveTo(plain, 0), "INVALID_REQUEST", "plain is not a JMS queue");
        operator.moveTo("jms/manual", 0);

        assertThat(recordsOf(target).get(0).headers()).extracting(header -> header.name() + "=" + new String(header.value(), UTF_8))
                .containsExactly("JMS_MilenaBody=text", "JMSMessageID=ID:" + queue.topicId + "-0-0", "JMSTimestamp=" + sent);
    }

    @Test
    void aMoveNeedsTheRightToWriteToItsTarget() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(1, 1);
        broker.broker().access().users().save(ANNA, new User("kim", Role.OPERATOR, List.of("queue-"), List.of("queue-"), false));
        QueueOperator kim = new QueueOperator(broker, new Caller("kim", Caller.Origin.CONSOLE, null), queue.name);
        String foreign = topic("foreign", Map.of());

        assertFails(() -> kim.moveTo(foreign, 0), "TOPIC_AUTHORIZATION_FAILED", "not foreign");
        kim.moveTo(new ShareQueue(broker, admin).name, 0);
    }
}
