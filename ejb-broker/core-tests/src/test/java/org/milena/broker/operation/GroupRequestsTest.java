package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Group;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupOperations.Member;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.testing.Wait;

/** Tests the consumer group operations of the console. */
class GroupRequestsTest extends OperationsFixture {

    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    @BeforeEach
    void produce() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1))).all().get(30, TimeUnit.SECONDS);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 5; i++) {
                producer.send(new ProducerRecord<>("orders", 0, null, "v" + i));
            }
        }
    }

    private GroupOperations groups() {
        return operations().groups();
    }

    private KafkaConsumer<String, String> consumer(String protocol) {
        return new KafkaConsumer<>(broker.properties("group.id", "billing", "group.protocol", protocol, "auto.offset.reset", "earliest",
                "enable.auto.commit", "false"), new StringDeserializer(), new StringDeserializer());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void theLagOfAPartitionWithoutACommitIsUnknownUnlessItIsEmpty(String protocol) throws Exception {
        try (KafkaConsumer<String, String> consumer = consumer(protocol)) {
            consumer.subscribe(List.of("orders"));
            Wait.until("a record", () -> !consumer.poll(Duration.ofMillis(50)).isEmpty());

            assertThat(get(groups().progress(ANNA, "billing"))).isEmpty();
            Wait.untilAsserted("the assignment", () -> assertThat(get(groups().progressOfAllPartitions(ANNA, "billing")))
                    .extracting(Progress::offset, Progress::lag, Progress::uncommitted).containsExactly(tuple(-1L, -1L, 5L), tuple(-1L, 0L, 0L)));
            awaitOverview(0, 5, false);
            assertThat(get(operations().topics().summary(ANNA, "orders")).readers())
                    .containsExactly(new Reader("billing", 0, false));

            consumer.commitSync(Map.of(FIRST, new OffsetAndMetadata(3)));
            awaitOverview(2, 0, true);
        }
    }

    @Test
    void aGroupWithoutMembersIsNotCaughtUpWhileAPartitionOfItsTopicHasNoOffset() throws Exception {
        try (KafkaConsumer<String, String> consumer = consumer("consumer")) {
            consumer.commitSync(Map.of(new TopicPartition("orders", 1), new OffsetAndMetadata(0)));
        }

        awaitOverview(0, 5, false);
        assertThat(get(groups().progressOfAllPartitions(ANNA, "billing"))).extracting(Progress::lag).containsExactly(-1L, 0L);
    }

    private void awaitOverview(long lag, long uncommitted, boolean complete) {
        GroupQuery all = new GroupQuery(new ListQuery("", 0, 10), "", GroupQuery.Order.NAME, false);
        Wait.untilAsserted("the overview", () -> assertThat(get(groups().overview(ANNA, all, NameLimits.NONE)).entries())
                .extracting(GroupOverview::lag, GroupOverview::uncommitted, GroupOverview::complete)
                .containsExactly(tuple(lag, uncommitted, complete)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void theGroupDescriptionMatchesTheAdminClient(String protocol) throws Exception {
        try (KafkaConsumer<String, String> consumer = consumer(protocol)) {
            consumer.subscribe(List.of("orders"));
            Wait.until("both partitions are assigned", () -> {
                consumer.poll(Duration.ofMillis(50));
                return consumer.assignment().size() >= 2;
            });
            consumer.commitSync(Map.of(FIRST, new OffsetAndMetadata(3)));
            ConsumerGroupDescription adminView = admin.describeConsumerGroups(List.of("billing")).all().get(30, TimeUnit.SECONDS).get("billing");
            GroupDescription actual = get(groups().describe(ANNA, "billing"));
            assertThat(actual.type()).isEqualTo(protocol);
            assertThat(actual.state()).isEqualTo(adminView.groupState().toString());
            assertThat(actual.assignor()).isEqualTo(adminView.partitionAssignor());
            assertThat(actual.members()).hasSize(1).first().satisfies(member -> {
                assertThat(member.id()).isEqualTo(adminView.members().iterator().next().consumerId());
                assertThat(member.client()).isEqualTo(adminView.members().iterator().next().clientId());
                assertThat(member.host()).isEqualTo(adminView.members().iterator().next().host());
                assertThat(member.assigned()).containsExactly("orders-0", "orders-1");
            });
            assertThat(get(groups().list(ANNA, new ListQuery("bill", 0, 10))))
                    .isEqualTo(new Page<>(List.of(new Group("billing", protocol, "Stable")), 1));
            assertThat(get(groups().progress(ANNA, "billing"))).singleElement().satisfies(progress -> {
                assertThat(List.of(progress.offset(), progress.start(), progress.end(), progress.lag())).containsExactly(3L, 0L, 5L, 2L);
                assertThat(progress.age()).isBetween(Duration.ZERO, Duration.ofMinutes(2));
            });
            assertFails(groups().delete(ANNA, "billing"), "NON_EMPTY_GROUP", "Group billing can't be deleted: " + Errors.NON_EMPTY_GROUP.message());
            assertFails(groups().setOffsets(ANNA, "billing", List.of(new NewOffset("orders", 0, 0)), Members.NONE), "NON_EMPTY_GROUP",
                    "The offsets of group billing can't be reset: Group billing has 1 active members. Stop them first, or remove them as part "
                            + "of the reset");
            assertFails(groups().forgetOffsets(ANNA, "billing", "orders"), "GROUP_SUBSCRIBED_TO_TOPIC",
                    "The offsets of group billing in topic orders can't be deleted: " + Errors.GROUP_SUBSCRIBED_TO_TOPIC.message());
        }
        assertThat(audit.messages()).extracting(line -> line.split(" ")[0]).as("offset commits of consumers are not audited")
                .containsExactly("CreateTopics", "DeleteGroups", "ResetGroupOffsets", "OffsetDelete");
    }

    @Test
    void offsetsAreSetAndDeleted() throws Exception {
        get(groups().setOffsets(ANNA, "billing", List.of(new NewOffset("orders", 0, 3), new NewOffset("orders", 1, 0)), Members.NEW_GROUP));
        get(groups().setOffsets(ANNA, "billing", List.of(new NewOffset("orders", 0, 4)), Members.NONE));
        assertThat(offsets()).isEqualTo(Map.of(FIRST, 4L, SECOND, 0L));
        get(groups().forgetOffsets(ANNA, "billing", "orders"));
        assertThat(offsets()).isEmpty();
        assertThat(get(groups().progress(ANNA, "billing"))).isEmpty();
        assertThat(auditLinesByAnna()).containsExactly(
                "ResetGroupOffsets" + BY_ANNA + "done \"orders-0 to 3 of group billing\", \"orders-1 to 0 of group billing\"",
                "ResetGroupOffsets" + BY_ANNA + "done \"orders-0 from 3 to 4 of group billing\"",
                "OffsetDelete" + BY_ANNA + "done \"orders-0 of group billing\", \"orders-1 of group billing\"");
    }

    private Map<TopicPartition, Long> offsets() throws Exception {
        return admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get(30, TimeUnit.SECONDS).entrySet().stream()
                .filter(entry -> entry.getValue() != null).collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    @Test
    void aGroupIsDeleted() throws Exception {
        get(groups().setOffsets(ANNA, "billing\n", List.of(new NewOffset("orders", 0, 4)), Members.NEW_GROUP));
        get(groups().delete(ANNA, "billing\n"));
        assertThat(admin.listGroups().all().get(30, TimeUnit.SECONDS)).isEmpty();
        assertThat(audit.messages()).last().isEqualTo("DeleteGroups" + BY_ANNA + "done \"billing\\n\"");
        assertFails(groups().delete(ANNA, "billing"), "GROUP_ID_NOT_FOUND", "Group billing can't be deleted: " + Errors.GROUP_ID_NOT_FOUND.message());
        assertFails(groups().describe(ANNA, "billing"), "GROUP_ID_NOT_FOUND", "Group billing can't be described: Group billing not found.");
    }

    @Test
    void anInvalidResetIsRefusedAsAWhole() throws Exception {
        NewOffset good = new NewOffset("orders", 0, 1);
        Map<String, NewOffset> bad = Map.of("INVALID_REQUEST: The offset must not be negative, but is -5 for partition orders-1",
                new NewOffset("orders", 1, -5),
                "INVALID_REQUEST: Partition orders-0 is listed more than once", good,
                "OFFSET_OUT_OF_RANGE: The offset of partition orders-0 must be from 0 to 5, not 6", new NewOffset("orders", 0, 6),
                "UNKNOWN_TOPIC_OR_PARTITION: There is no partition orders-2", new NewOffset("orders", 2, 0),
                "UNKNOWN_TOPIC_OR_PARTITION: There is no partition others-0", new NewOffset("others", 0, 0));
        for (Map.Entry<String, NewOffset> each : bad.entrySet()) {
            String[] errorAndMessage = each.getKey().split(": ", 2);
            assertFails(groups().setOffsets(ANNA, "billing", List.of(good, each.getValue()), Members.NEW_GROUP), errorAndMessage[0],
                    "The offsets of group billing can't be reset: " + errorAndMessage[1]);
        }
        assertFails(groups().setOffsets(ANNA, "billing", List.of(), Members.NEW_GROUP), "INVALID_REQUEST",
                "The offsets of group billing can't be reset: At least one partition is required");
        assertFails(groups().setOffsets(ANNA, "", List.of(good), Members.NEW_GROUP), "INVALID_GROUP_ID",
                "The offsets of group  can't be reset: The group id must not be empty");
        assertThat(get(groups().progress(ANNA, "billing"))).isEmpty();
    }

    // ---- plans

    private static final PartitionName ORDERS_0 = new PartitionName("orders", 0);
    private static final PartitionName ORDERS_1 = new PartitionName("orders", 1);

    private List<String> plan(OffsetTarget target) throws Exception {
        return get(groups().planOffsets(ANNA, "billing", List.of(ORDERS_0, ORDERS_1), target)).stream()
                .map(each -> each.before() + " to " + each.after() + " " + each.remark()).toList();
    }

    /** Partition 0 has log start offset 2 and log end offset 5. Partition 1 is empty, and the group has no committed offset for it. */
    @Test
    void aPlanPreviewsTheNewOffsetOfEachPartition() throws Exception {
        get(groups().setOffsets(ANNA, "billing", List.of(new NewOffset("orders", 0, 3)), Members.NEW_GROUP));
        get(groups().setOffsets(ANNA, "others", List.of(new NewOffset("orders", 0, 1), new NewOffset("orders", 1, 0)), Members.NEW_GROUP));
        get(operations().records().deleteBefore(ANNA, "orders", 0, 2));
        assertThat(plan(new OffsetTarget.Earliest())).containsExactly("3 to 2 NONE", "-1 to 0 NONE");
        assertThat(plan(new OffsetTarget.Latest())).containsExactly("3 to 5 NONE", "-1 to 0 NONE");
        assertThat(plan(new OffsetTarget.AtOffset(4))).containsExactly("3 to 4 NONE", "-1 to 0 MOVED_TO_END");
        assertThat(plan(new OffsetTarget.AtOffset(0))).containsExactly("3 to 2 MOVED_TO_START", "-1 to 0 NONE");
        assertThat(plan(new OffsetTarget.ShiftedBy(1))).containsExactly("3 to 4 NONE", "-1 to -1 NO_OFFSET");
        assertThat(plan(new OffsetTarget.ShiftedBy(-9))).containsExactly("3 to 2 MOVED_TO_START", "-1 to -1 NO_OFFSET");
        assertThat(plan(new OffsetTarget.ShiftedBy(Long.MAX_VALUE))).containsExactly("3 to 5 MOVED_TO_END", "-1 to -1 NO_OFFSET");
        assertThat(plan(new OffsetTarget.SameAs("others"))).containsExactly("3 to 2 MOVED_TO_START", "-1 to 0 NONE");
        assertThat(plan(new OffsetTarget.SameAs("nobody"))).containsExactly("3 to -1 NO_OFFSET", "-1 to -1 NO_OFFSET");
        assertThat(plan(new OffsetTarget.AtTime(Instant.EPOCH.minusSeconds(1)))).containsExactly("3 to 2 NONE", "-1 to 0 MOVED_TO_END");
        assertThat(plan(new OffsetTarget.AtTime(Instant.now().plusSeconds(3600)))).containsExactly("3 to 5 MOVED_TO_END", "-1 to 0 MOVED_TO_END");
        assertFails(groups().planOffsets(ANNA, "billing", List.of(new PartitionName("orders", 2)), new OffsetTarget.Latest()),
                "UNKNOWN_TOPIC_OR_PARTITION",
                "The offset reset of group billing can't be previewed: Topic orders has no partition 2: it has 2 partition(s), numbered from 0");
        assertThat(get(groups().progress(ANNA, "billing"))).as("nothing has changed").extracting(Progress::offset).containsExactly(3L);
    }

    // ---- members

    @Test
    void aMemberIsRemoved() throws Exception {
        try (KafkaConsumer<String, String> consumer = consumer("classic")) {
            consumer.subscribe(List.of("orders"));
            Wait.until("both partitions are assigned", () -> {
                consumer.poll(Duration.ofMillis(50));
                return consumer.assignment().size() >= 2;
            });
            String removed = consumer.groupMetadata().memberId();
            get(groups().removeMember(ANNA, "billing", removed));
            assertThat(get(groups().describe(ANNA, "billing")).members()).extracting(Member::id).as("a member that has rejoined has a new id")
                    .doesNotContain(removed);
            assertThat(auditLinesByAnna()).containsExactly("LeaveGroup" + BY_ANNA + "done \"member " + removed + " of group billing\"");
            assertFails(groups().removeMember(ANNA, "billing", removed), "UNKNOWN_MEMBER_ID",
                    "Member " + removed + " of group billing can't be removed: " + Errors.UNKNOWN_MEMBER_ID.message());
        }
    }
}
