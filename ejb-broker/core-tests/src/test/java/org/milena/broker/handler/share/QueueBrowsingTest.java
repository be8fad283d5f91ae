package org.milena.broker.handler.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.tuple;
import static org.milena.broker.api.operation.ShareGroupOperations.DEAD_LETTER_TOPIC;
import static org.milena.broker.config.QueueOptions.DELAYED_DELIVERY;
import static org.milena.broker.config.QueueOptions.KEY_ORDER;
import static org.milena.broker.handler.share.QueueOperator.ANNA;
import static org.milena.broker.handler.share.QueueOperator.FAR;
import static org.milena.broker.handler.share.QueueOperator.assertFails;
import static org.milena.broker.handler.share.QueueOperator.get;
import static org.milena.broker.handler.share.QueueOperator.record;
import static org.milena.broker.handler.share.ShareWire.ACCEPT;
import static org.milena.broker.handler.share.ShareWire.RELEASE;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.broker.api.operation.UnfinishedRecord.KeyWait;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.message.MessageLimits;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;

/** Listing, delivering and moving the unfinished records of a share group. */
class QueueBrowsingTest {

    private static EmbeddedBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("offsets.topic.num.partitions", "1",
                "group.share.max.record.lock.duration.ms", "600000", "group.share.record.lock.duration.ms", "600000"));
        admin = Admin.create(broker.properties());
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static String deadLetterTopic(ShareQueue queue) throws Exception {
        String topic = "dead-" + queue.name;
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        queue.configure(DEAD_LETTER_TOPIC, topic);
        return topic;
    }

    @Test
    void aGroupWithoutOptionsShowsWhatIsNotFinished() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        QueueOperator operator = new QueueOperator(broker, queue);
        queue.append(Compression.gzip().build(), record("주문", null), record(null, null), record("c", null), record("x".repeat(300), FAR));
        assertThat(operator.states()).containsExactly("0 AVAILABLE 0", "1 AVAILABLE 0", "2 AVAILABLE 0", "3 AVAILABLE 0");
        assertThat(operator.list(0, 4).records()).extracting(each -> each.key() == null ? null : new String(each.key(), UTF_8),
                UnfinishedRecord::keyMayBeTruncated, UnfinishedRecord::due)
                .containsExactly(tuple("주문", false, null), tuple(null, false, null), tuple("c", false, null), tuple("x".repeat(256), true, null));
        try (ShareWire member = queue.member()) {
            assertThat(member.take(3)).as("listing is no delivery").isEqualTo("0-2x1");
            assertThat(member.acknowledge(1, 2, ACCEPT, RELEASE)).isEqualTo(Errors.NONE);
            assertThat(operator.states()).containsExactly("0 ACQUIRED 1", "2 AVAILABLE 1", "3 AVAILABLE 0");
            assertThat(operator.list(0, 1).records().get(0).member()).isEqualTo(member.member);
            assertFails(() -> operator.deliverNow(0), "INVALID_RECORD_STATE", "is being processed by member " + member.member);
            assertFails(() -> operator.deliverNow(1), "INVALID_RECORD_STATE", "not an unfinished record");
            assertFails(() -> operator.deliverNow(4), "INVALID_RECORD_STATE", "not an unfinished record");
            assertFails(() -> operator.move(2), "INVALID_REQUEST", "no dead-letter topic");
            assertThat(operator.deliverNow(3)).isEqualTo(KeyWait.NO);
        }
    }

    @Test
    void lookingStoresNoStartOffsetAndFollowsAReset() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        QueueOperator operator = new QueueOperator(broker, queue);
        queue.append(2, 1);
        assertThat(operator.states()).hasSize(2);
        queue.resetTo(1);
        assertThat(operator.states()).containsExactly("1 AVAILABLE 0");

        admin.deleteShareGroupOffsets(queue.name, Set.of(queue.name)).all().get();
        assertFails(operator::states, "RESOURCE_NOT_FOUND", "has no start offset");
        assertFails(() -> operator.deliverNow(1), "RESOURCE_NOT_FOUND", "has no start offset");
        assertThat(get(broker.broker().operations().groups().progress(ANNA, queue.name))).isEmpty();
        admin.deleteShareGroups(List.of(queue.name)).all().get();
        assertFails(operator::states, "GROUP_ID_NOT_FOUND", queue.name);
    }

    @Test
    void badInputIsRefused() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        QueueOperator operator = new QueueOperator(broker, queue);
        assertFails(() -> operator.list(-1, 1), "INVALID_REQUEST", "negative");
        assertFails(() -> operator.list(0, 0), "INVALID_REQUEST", "at least 1");
        assertFails(() -> operator.move(-1), "INVALID_REQUEST", "negative");
        assertFails(() -> get(operator.shares().deliverNow(ANNA, "", new PartitionName(queue.name, 0), 0)), "INVALID_GROUP_ID", "empty");
        assertFails(() -> get(operator.shares().deliverNow(ANNA, queue.name, new PartitionName(queue.name, 1), 0)), "UNKNOWN_TOPIC_OR_PARTITION",
                "no partition 1");
        assertThat(operator.list(Long.MAX_VALUE, Integer.MAX_VALUE)).isEqualTo(new Listing(List.of(), -1));
    }

    @Test
    void withoutAMemberARecordIsDeliveredEarlyButKeepsItsOrder() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true", KEY_ORDER, "true");
        QueueOperator operator = new QueueOperator(broker, queue);
        queue.append(Compression.NONE, record("a", FAR), record("b", "tomorrow"));
        queue.append(Compression.NONE, record("a", FAR), record("c", FAR));
        assertThat(operator.states()).containsExactly("0 DELAYED 0", "1 INVALID_TIME 0", "2 WAITING_FOR_KEY 0", "3 DELAYED 0");
        assertThat(operator.list(0, 3).records()).extracting(UnfinishedRecord::due).containsExactly(FAR, null, FAR);
        assertThat(operator.deliverNow(2)).isEqualTo(KeyWait.YES);
        assertThat(operator.deliverNow(3)).isEqualTo(KeyWait.NO);
        try (ShareWire member = queue.member()) {
            assertThat(member.take(9)).isEqualTo("3-3x1");
            assertThat(operator.deliverNow(2)).as("after a fetch has read the keys").isEqualTo(KeyWait.YES);
            assertThat(operator.deliverNow(1)).isEqualTo(KeyWait.NO);
            assertThat(member.take(9)).isEqualTo("1-1x1");
            assertThat(operator.deliverNow(0)).isEqualTo(KeyWait.NO);
            assertThat(member.take(9)).isEqualTo("0-0x1");
            member.acknowledge(0, 0, ACCEPT);
            assertThat(member.take(9)).isEqualTo("2-2x1");
        }
    }

    @Test
    void theWaitForAKeyIsUnknownBehindMoreUnreadRecordsThanOneCallReads() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true", KEY_ORDER, "true");
        for (int i = 0; i < 18; i++) {
            queue.append(1, 1_000_000);
        }
        queue.append(Compression.NONE, record("a", FAR));
        assertThat(new QueueOperator(broker, queue).deliverNow(18)).isEqualTo(KeyWait.UNKNOWN);
    }

    @Test
    void anEarlyDeliveryJustAfterTheOptionWasSwitchedOnIsNotLost() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        QueueOperator operator = new QueueOperator(broker, queue);
        queue.append(Compression.NONE, record(null, FAR), record(null, FAR));
        assertThat(operator.states()).containsExactly("0 AVAILABLE 0", "1 AVAILABLE 0");
        queue.configure(DELAYED_DELIVERY, "true");
        Wait.untilAsserted("the state is loaded with the option", () -> assertThatCode(() -> operator.deliverNow(1)).doesNotThrowAnyException());
        assertThat(operator.states()).containsExactly("0 DELAYED 0", "1 AVAILABLE 0");
    }

    @Test
    void aMovedRecordBecomesADeadLetterAndBothActionsAreAudited() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true");
        String dead = deadLetterTopic(queue);
        QueueOperator operator = new QueueOperator(broker, queue);
        queue.append(Compression.NONE, record("a", FAR), record("b", FAR));
        operator.move(1);
        assertThat(ShareQueue.read(broker, dead, 1)).singleElement().satisfies(letter -> {
            assertThat(letter.key()).isEqualTo("b");
            assertThat(letter.headers().lastHeader("milena.dead-letter.cause").value()).asString(UTF_8).isEqualTo("MovedByOperator");
        });
        Wait.untilAsserted("the record is finished", () -> assertThat(operator.states()).containsExactly("0 DELAYED 0"));
        assertFails(() -> operator.move(1), "INVALID_RECORD_STATE", "not an unfinished record");
        operator.deliverNow(0);
        Wait.untilAsserted("the audit is stored", () -> assertThat(operator.audit()).containsExactly("q-0 offset 0 of group q, deliver now: done",
                "q-0 offset 1 of group q, move to the dead-letter topic: INVALID_RECORD_STATE",
                "q-0 offset 1 of group q, move to the dead-letter topic: done"));
    }

    @Test
    void aUserWithTopicLimitsMustBeAllowedTheDeadLetterTopic() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        String dead = deadLetterTopic(queue);
        queue.append(1, 1);
        broker.broker().access().users().save(ANNA, new User("kim", Role.OPERATOR, List.of("queue-"), List.of(), false));
        QueueOperator limited = new QueueOperator(broker, new Caller("kim", Caller.Origin.CONSOLE, "192.0.2.2"), queue.name);
        assertThat(limited.deliverNow(0)).isEqualTo(KeyWait.NO);
        assertFails(() -> limited.move(0), "TOPIC_AUTHORIZATION_FAILED", dead);
        assertThat(limited.states()).containsExactly("0 AVAILABLE 0");
    }

    @Test
    void pagesListEveryRecordOnce() throws Exception {
        page(5_000);
    }

    @Test
    @LongRun
    void pagesListAMillionRecords() throws Exception {
        page(1_000_000);
    }

    /** The records wait at the leader, and the last one is in flight. */
    private static void page(int count) throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true");
        QueueOperator operator = new QueueOperator(broker, queue);
        for (int first = 0; first < count; first += 2_500) {
            queue.append(Compression.NONE, IntStream.range(first, first + 2_500)
                    .mapToObj(i -> record(null, i == count - 1 ? null : FAR.toEpochMilli() + i)).toArray(SimpleRecord[]::new));
        }
        try (ShareWire member = queue.member()) {
            assertThat(member.take(1)).startsWith(count - 1 + "-");
            long expected = 0;
            for (long from = 0; from >= 0;) {
                Listing page = operator.list(from, Integer.MAX_VALUE);
                assertThat(page.records()).hasSizeLessThanOrEqualTo(MessageLimits.LISTED_RECORDS).extracting(UnfinishedRecord::offset)
                        .isEqualTo(LongStream.range(expected, expected + page.records().size()).boxed().toList());
                expected += page.records().size();
                from = page.nextOffset();
            }
            assertThat(expected).isEqualTo(count);
            Wait.untilAsserted("the coordinator has the due times in its pages", () -> assertThat(operator.scrape()).contains(
                    "milena_share_group_due_lag_sum{group=q,topic=q} 1.0", "milena_share_group_oldest_not_due{group=q,partition=\"0\",topic=q} 1.0"));
        }
    }
}
