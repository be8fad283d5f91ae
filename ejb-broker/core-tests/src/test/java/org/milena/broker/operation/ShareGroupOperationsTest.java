package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.milena.broker.api.operation.ShareGroupOperations.DEAD_LETTER_TOPIC;
import static org.milena.broker.operation.OperationsFixture.ANNA;
import static org.milena.broker.operation.OperationsFixture.awaitLeader;
import static org.milena.broker.operation.OperationsFixture.get;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.PlannedOffset;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.GroupQuery.Kind;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.operation.lag.PartitionWatch;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.DeliveryTime;
import org.milena.testing.Wait;

/** Share groups in the operations, the lag history and the metrics. */
class ShareGroupOperationsTest {

    private static final Caller LIMITED = new Caller("Jürgen", Caller.Origin.CONSOLE, "192.0.2.2");
    private static final Caller VIEWER = new Caller("vera", Caller.Origin.CONSOLE, "192.0.2.3");
    /** Members get their assignment at once, and no lock expires during a test. */
    private static final Map<String, String> CONFIG = Map.of("offsets.topic.num.partitions", "1", "offsets.topic.replication.factor", "1",
            "group.share.min.heartbeat.interval.ms", "50", "group.share.heartbeat.interval.ms", "50",
            "group.share.max.record.lock.duration.ms", "600000", "group.share.record.lock.duration.ms", "600000");

    private static EmbeddedBroker broker;
    private static GroupOperations groups;
    private static ShareGroupOperations shares;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), CONFIG);
        broker.broker().access().users().save(ANNA, new User(LIMITED.name(), Role.OPERATOR, List.of("own."), List.of("주문."), false));
        broker.broker().access().users().save(ANNA, new User(VIEWER.name(), Role.VIEWER, List.of(), List.of(), false));
        groups = broker.broker().operations().groups();
        shares = broker.broker().operations().shareGroups();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static void topic(EmbeddedBroker at, String topic, int records) throws Exception {
        get(at.broker().operations().topics().create(ANNA, new NewTopic(topic, 1, 1, Map.of())));
        for (int i = 0; i < records; i++) {
            awaitLeader(() -> at.broker().operations().records().offsets(ANNA, topic, 0));
            get(at.broker().operations().records().send(ANNA, topic, new NewRecord(0, null, null, new byte[1], List.of())));
        }
    }

    private static KafkaShareConsumer<byte[], byte[]> member(EmbeddedBroker at, String group, String topic) {
        KafkaShareConsumer<byte[], byte[]> member = new KafkaShareConsumer<>(at.properties("group.id", group, "client.id", "worker",
                "share.acknowledgement.mode", "explicit"), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        member.subscribe(List.of(topic));
        return member;
    }

    private static List<ConsumerRecord<byte[], byte[]>> poll(KafkaShareConsumer<byte[], byte[]> member) throws Exception {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        Wait.until("records", () -> {
            member.poll(Duration.ofMillis(50)).forEach(records::add);
            return !records.isEmpty();
        });
        return records;
    }

    private static void assertFails(CompletionStage<?> operation, String error) {
        assertThat(operation.toCompletableFuture()).failsWithin(60, TimeUnit.SECONDS).withThrowableThat().havingCause()
                .isInstanceOfSatisfying(OperationException.class, e -> assertThat(e.error()).as(e.getMessage()).isEqualTo(error));
    }

    private static List<GroupOverview> overview(EmbeddedBroker at, String search, Kind kind) throws Exception {
        GroupQuery query = new GroupQuery(new ListQuery(search, 0, 10), "", GroupQuery.Order.NAME, false, kind);
        return get(at.broker().operations().groups().overview(ANNA, query, NameLimits.NONE)).entries();
    }

    private static String scrape() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(out, "text/plain");
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void recordsThatAreFinishedOutOfOrderAreNoLag() throws Exception {
        topic(broker, "jobs", 4);
        get(shares.create(ANNA, "Käufer", List.of(new NewOffset("jobs", 0, 0))));
        try (KafkaShareConsumer<byte[], byte[]> member = member(broker, "Käufer", "jobs")) {
            List<ConsumerRecord<byte[], byte[]>> records = poll(member);
            assertThat(records).hasSize(4);
            assertThat(get(shares.status(ANNA, List.of("Käufer"))).get(0).total().inFlight()).isEqualTo(4);
            member.acknowledge(records.get(0), AcknowledgeType.RELEASE);
            member.acknowledge(records.get(1), AcknowledgeType.REJECT);
            records.subList(2, 4).forEach(member::acknowledge);
            member.commitSync();
            assertThat(poll(member)).extracting(ConsumerRecord::offset).containsExactly(0L);

            assertThat(get(shares.status(ANNA, List.of("Käufer"))).get(0).total()).isEqualTo(new Deliveries(1, 0, 0, 0, 2, 1, 1, 0, 1, 0, 0));
            assertThat(get(shares.status(LIMITED, List.of("Käufer"))).get(0).partitions()).isEmpty();
            assertThat(get(groups.describe(VIEWER, "Käufer"))).satisfies(group -> {
                assertThat(group.type()).isEqualTo("share");
                assertThat(group.members()).extracting("client", "assigned").containsExactly(tuple("worker", List.of("jobs-0")));
            });
            assertThat(get(groups.progress(VIEWER, "Käufer"))).singleElement().satisfies(progress -> {
                assertThat(List.of(progress.offset(), progress.end(), progress.lag())).containsExactly(0L, 4L, 1L);
                assertThat(progress.age()).isPositive();
            });
            Wait.untilAsserted("the cached list is refreshed", () -> assertThat(overview(broker, "Käufer", Kind.SHARE))
                    .containsExactly(new GroupOverview("Käufer", "share", "Stable", 1, 1, 1)));
            assertThat(overview(broker, "Käufer", Kind.CONSUMER)).isEmpty();
            Wait.untilAsserted("the coordinator responds in time", () -> {
                get(broker.broker().operations().lagSampler().sample());
                assertThat(get(groups.lagHistories(ANNA, List.of("Käufer"))).get(0).samples()).last().extracting("lag").isEqualTo(1L);
                assertThat(scrape()).contains("milena_share_group_lag_sum{group=\"Käufer\",topic=\"jobs\"} 1.0",
                        "milena_share_group_members{group=\"Käufer\"} 1.0",
                        "milena_share_group_records{group=\"Käufer\",state=\"acquired\",topic=\"jobs\"} 1.0",
                        "milena_share_group_redeliveries_total{group=\"Käufer\",partition=\"0\",topic=\"jobs\"} 1.0")
                        .doesNotContain("consumergroup=\"Käufer\"");
            });

            assertFails(groups.setOffsets(ANNA, "Käufer", List.of(new NewOffset("jobs", 0, 4)), Members.REJOIN), "NON_EMPTY_GROUP");
            assertFails(groups.forgetOffsets(ANNA, "Käufer", "jobs"), "NON_EMPTY_GROUP");
            assertFails(groups.delete(ANNA, "Käufer"), "NON_EMPTY_GROUP");
        }
    }

    @Test
    void aStartOffsetStallsOnlyWhenItsRecordIsDue() throws Exception {
        topic(broker, "reminders", 0);
        get(shares.alterSettings(ANNA, "later", Map.of(QueueOptions.DELAYED_DELIVERY, "true")));
        get(shares.create(ANNA, "later", List.of(new NewOffset("reminders", 0, 0))));
        Header delay = new Header(DeliveryTime.HEADER, "2200-01-01T00:00:00Z".getBytes(StandardCharsets.UTF_8));
        for (List<Header> headers : List.of(List.of(delay), List.<Header>of())) {
            get(broker.broker().operations().records().send(ANNA, "reminders", new NewRecord(0, null, null, new byte[1], headers)));
        }
        try (KafkaShareConsumer<byte[], byte[]> member = member(broker, "later", "reminders")) {
            poll(member).forEach(member::acknowledge);
            member.commitSync();
            assertThat(stallsAfterSamples("later")).isEmpty();
            get(shares.deliverNow(ANNA, "later", new PartitionName("reminders", 0), 0));
            Wait.untilAsserted("the coordinator responds in time", () -> assertThat(stallsAfterSamples("later")).hasSize(1));
        }
    }

    private static List<?> stallsAfterSamples(String group) throws Exception {
        for (int i = 0; i < PartitionWatch.STALL_SAMPLES + 3; i++) {
            get(broker.broker().operations().lagSampler().sample());
        }
        return get(groups.lagHistories(ANNA, List.of(group))).get(0).stalls();
    }

    @Test
    void aShareGroupTakesOverFromAConsumerGroupAndIsResetAndDeleted() throws Exception {
        topic(broker, "bills", 3);
        List<PartitionName> partitions = List.of(new PartitionName("bills", 0));
        get(groups.setOffsets(ANNA, "old", List.of(new NewOffset("bills", 0, 2)), Members.NEW_GROUP));
        long offset = get(groups.planOffsets(ANNA, "new", partitions, new OffsetTarget.SameAs("old"))).get(0).after();
        List<NewOffset> start = List.of(new NewOffset("bills", 0, offset));
        get(shares.create(ANNA, "new", start));

        assertFails(shares.create(ANNA, "new", start), "INVALID_REQUEST");
        assertFails(shares.create(ANNA, "old", start), "INVALID_REQUEST");
        assertFails(groups.setOffsets(ANNA, "new", start, Members.NEW_GROUP), "INVALID_REQUEST");
        assertThat(get(groups.planOffsets(ANNA, "new", partitions, new OffsetTarget.ShiftedBy(-1))))
                .extracting(PlannedOffset::before, PlannedOffset::after).containsExactly(tuple(2L, 1L));
        get(groups.setOffsets(ANNA, "new", List.of(new NewOffset("bills", 0, 1)), Members.NONE));
        assertThat(get(groups.progress(ANNA, "new"))).extracting(Progress::offset, Progress::lag).containsExactly(tuple(1L, 2L));

        get(groups.forgetOffsets(ANNA, "new", "bills"));
        assertThat(get(groups.progress(ANNA, "new"))).isEmpty();
        get(groups.delete(ANNA, "new"));
        assertFails(groups.describe(ANNA, "new"), "GROUP_ID_NOT_FOUND");
    }

    @Test
    void aResetWithOneBadOffsetChangesNothing() throws Exception {
        topic(broker, "mails", 2);
        topic(broker, "letters", 0);
        get(shares.create(ANNA, "mailer", List.of(new NewOffset("mails", 0, 0))));
        NewOffset valid = new NewOffset("mails", 0, 1);

        assertFails(groups.setOffsets(ANNA, "mailer", List.of(valid, new NewOffset("mails", 1, 0)), Members.NONE), "UNKNOWN_TOPIC_OR_PARTITION");
        assertFails(groups.setOffsets(ANNA, "mailer", List.of(valid, new NewOffset("letters", 0, 1)), Members.NONE), "OFFSET_OUT_OF_RANGE");
        assertFails(groups.setOffsets(ANNA, "mailer", List.of(valid, new NewOffset("letters", 0, -1)), Members.NONE), "INVALID_REQUEST");
        assertFails(groups.setOffsets(ANNA, "mailer", List.of(valid, valid), Members.NONE), "INVALID_REQUEST");
        assertFails(groups.removeMember(ANNA, "mailer", "member-1"), "UNKNOWN_MEMBER_ID");
        assertThat(get(groups.progress(ANNA, "mailer"))).extracting(Progress::offset).containsExactly(0L);
    }

    @Test
    void rolesAndTopicLimitsApply() throws Exception {
        topic(broker, "own.jobs", 1);
        topic(broker, "own.failed", 0);
        topic(broker, "foreign", 1);
        String group = "주문.queue";
        List<NewOffset> own = List.of(new NewOffset("own.jobs", 0, 0));
        assertFails(shares.create(VIEWER, group, own), "CLUSTER_AUTHORIZATION_FAILED");
        get(shares.create(LIMITED, group, own));
        assertFails(groups.setOffsets(LIMITED, group, List.of(new NewOffset("foreign", 0, 0)), Members.NONE), "TOPIC_AUTHORIZATION_FAILED");
        get(groups.setOffsets(ANNA, group, List.of(new NewOffset("foreign", 0, 0)), Members.NONE));

        assertThat(get(groups.progress(LIMITED, group))).extracting(Progress::topic).containsExactly("own.jobs");
        assertFails(groups.delete(LIMITED, group), "TOPIC_AUTHORIZATION_FAILED");
        assertFails(shares.alterSettings(VIEWER, group, Map.of("share.delivery.count.limit", "3")), "CLUSTER_AUTHORIZATION_FAILED");
        assertFails(shares.alterSettings(LIMITED, group, Map.of(DEAD_LETTER_TOPIC, "own.failed")), "TOPIC_AUTHORIZATION_FAILED");
        get(groups.forgetOffsets(ANNA, group, "foreign"));
        assertFails(shares.alterSettings(LIMITED, group, Map.of(DEAD_LETTER_TOPIC, "foreign")), "TOPIC_AUTHORIZATION_FAILED");
        get(shares.alterSettings(LIMITED, group, Map.of(DEAD_LETTER_TOPIC, "own.failed")));
        get(shares.alterSettings(LIMITED, "주문.later", Map.of(DEAD_LETTER_TOPIC, "own.failed")));
        get(shares.alterSettings(ANNA, "hidden", Map.of(DEAD_LETTER_TOPIC, "own.jobs")));
        assertThat(get(shares.deadLetterTopics(LIMITED))).containsExactly("own.failed");
    }

    @Test
    void configsAreValidatedAlteredAndReset() throws Exception {
        String limit = "share.delivery.count.limit";
        assertFails(shares.validateSettings(ANNA, "configured", Map.of(limit, "11")), "INVALID_CONFIG");
        get(shares.alterSettings(ANNA, "configured", Map.of(limit, "3")));
        assertThat(get(shares.settings(VIEWER, "configured"))).noneMatch(config -> config.name().startsWith("consumer."))
                .extracting(Setting::name, Setting::value, Setting::source, Setting::otherwise)
                .contains(tuple(limit, "3", "GROUP_CONFIG", "group." + limit + "=5"));
        get(shares.alterSettings(ANNA, "configured", Collections.singletonMap(limit, null)));
        assertThat(get(shares.settings(ANNA, "configured"))).extracting(Setting::name, Setting::value).contains(tuple(limit, "5"));
    }

    @Test
    void everyBrokerOfAClusterShowsTheGroup(@TempDir Path dir) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        try (EmbeddedBroker first = clusterMember(dir, store, 1); EmbeddedBroker second = clusterMember(dir, store, 2)) {
            List<EmbeddedBroker> brokers = List.of(first, second);
            Wait.until("both brokers", () -> brokers.stream().allMatch(each -> each.broker().metadata().image().brokers().size() == 2));
            topic(first, "jobs", 2);
            get(first.broker().operations().shareGroups().create(ANNA, "queue", List.of(new NewOffset("jobs", 0, 0))));
            try (KafkaShareConsumer<byte[], byte[]> member = member(first, "queue", "jobs")) {
                assertThat(poll(member)).hasSize(2);
                for (EmbeddedBroker each : brokers) {
                    Operations operations = each.broker().operations();
                    Wait.untilAsserted("the other broker responds in time", () -> {
                        assertThat(get(operations.shareGroups().status(ANNA, List.of("queue"))).get(0).total().acquired()).isEqualTo(2);
                        assertThat(get(operations.groups().progress(ANNA, "queue"))).extracting(Progress::lag).containsExactly(2L);
                        assertThat(overview(each, "", Kind.ALL)).containsExactly(new GroupOverview("queue", "share", "Stable", 1, 1, 2));
                    });
                }
            }
        }
    }

    private static EmbeddedBroker clusterMember(Path dir, InMemoryMetadataStore store, int id) {
        Map<String, String> config = new HashMap<>(CONFIG);
        config.put("node.id", String.valueOf(id));
        return EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(), config);
    }
}
