package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.operation.OperationsFixture.ANNA;
import static org.milena.broker.operation.OperationsFixture.assertFails;
import static org.milena.broker.operation.OperationsFixture.awaitLeader;
import static org.milena.broker.operation.OperationsFixture.get;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.JmsOperations.Backlog;
import org.milena.broker.api.operation.JmsOperations.Definition;
import org.milena.broker.api.operation.JmsOperations.Destination;
import org.milena.broker.api.operation.JmsOperations.Queue;
import org.milena.broker.api.operation.JmsOperations.Subscription;
import org.milena.broker.api.operation.JmsOperations.Topic;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.QueueOverviews;
import org.milena.broker.api.operation.QueueOverviews.Kind;
import org.milena.broker.api.operation.QueueOverviews.Messages;
import org.milena.broker.api.operation.QueueOverviews.Order;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.jms.DestinationKind;
import org.milena.protocol.jms.SubscriptionDefinition;
import org.milena.protocol.jms.SubscriptionId;
import org.milena.testing.Wait;

/** The lists of JMS destinations and of queues. The data is written first and then checked, because the figures are cached for two seconds. */
class JmsOperationsTest {

    private static final Caller LIMITED = new Caller("kim", Caller.Origin.CONSOLE, "192.0.2.2");
    private static final Map<String, String> CONFIG = Map.of("offsets.topic.num.partitions", "1", "offsets.topic.replication.factor", "1",
            "transaction.state.log.num.partitions", "1");
    private static final String SUBSCRIPTION = new SubscriptionId("shop 1", "eu: all", true).groupId();
    private static final Destination NEWS = new Destination("own/news", "own--u002Fnews", false);
    private static final String SELECTOR = "region = 'eu'";

    private static EmbeddedBroker broker;
    private static Operations operations;
    private static JmsOperations jms;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), CONFIG);
        broker.broker().access().users().save(ANNA, new User(LIMITED.name(), Role.VIEWER, List.of("own"), List.of("other"), false));
        operations = broker.broker().operations();
        jms = operations.jms();
        assertThat(jms.hasDestinations(ANNA)).isFalse();

        String orders = create(operations, true, "jms/orders");
        String failed = create(operations, true, "jms/orders.DLT");
        get(operations.shareGroups().alterSettings(ANNA, orders,
                Map.of(QueueOptions.DELAYED_DELIVERY, "true", "share.isolation.level", "read_committed", ShareGroupOperations.DEAD_LETTER_TOPIC,
                        failed)));
        startGroup(operations, orders, orders);
        send(operations, orders, 0, new Header(DeliveryTime.HEADER, "2200-01-01T00:00:00Z".getBytes(StandardCharsets.UTF_8)));
        String large = create(operations, true, "large");
        try (KafkaProducer<String, String> producer =
                     new KafkaProducer<>(broker.properties("transactional.id", "t"), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            List.of(orders, orders, failed).forEach(topic -> producer.send(new ProducerRecord<>(topic, "committed")));
            for (int i = 0; i < 1_000; i++) {
                producer.send(new ProducerRecord<>(large, "committed"));
            }
            producer.commitTransaction();
        }

        String grown = create(operations, true, "own-grown");
        startGroup(operations, grown, grown);
        get(operations.topics().addPartitions(ANNA, grown, 2));
        send(operations, grown, 1);

        get(operations.topics().create(ANNA, new NewTopic(NEWS.topic(), 1, 1, Map.of())));
        send(operations, NEWS.topic(), 0, new Header("region", "eu".getBytes(StandardCharsets.UTF_8)));
        startGroup(operations, SUBSCRIPTION, NEWS.topic());
        get(operations.shareGroups().alterSettings(ANNA, SUBSCRIPTION,
                new SubscriptionDefinition(NEWS.topic(), SELECTOR, false, true).configs(true)));
        startGroup(operations, "workers", large);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static String create(Operations at, boolean queue, String name) throws Exception {
        return get(at.jms().create(ANNA, queue, new NewTopic(name, -1, 1, Map.of()))).topic();
    }

    private static void startGroup(Operations at, String group, String topic) throws Exception {
        awaitLeader(() -> at.records().offsets(ANNA, topic, 0));
        get(at.shareGroups().create(ANNA, group, List.of(new NewOffset(topic, 0, 0))));
    }

    private static void send(Operations at, String topic, int partition, Header... headers) throws Exception {
        awaitLeader(() -> at.records().offsets(ANNA, topic, partition));
        get(at.records().send(ANNA, topic, new NewRecord(partition, null, null, new byte[1], List.of(headers))));
    }

    private static ListQuery search(String text) {
        return new ListQuery(text, 0, 10);
    }

    private static Queue first(JmsOperations at, Caller caller, String name) throws Exception {
        return get(at.queues(caller, search(name))).entries().get(0);
    }

    @Test
    void aSmallBacklogIsCountedWithoutTransactionMarkers() throws Exception {
        String topic = "jms--u002Forders";
        Wait.untilAsserted("the figures", () -> assertThat(first(jms, ANNA, "JMS/ord")).isEqualTo(new Queue(
                new Destination("jms/orders", topic, true), topic, new Backlog(3, true, 1, 0), 0, topic + ".DLT", new Backlog(1, true, -1, 0))));
    }

    @Test
    void aLargeBacklogWithoutAGroupIsAnUpperBound() throws Exception {
        Wait.untilAsserted("the figures", () -> assertThat(first(jms, ANNA, "large")).isEqualTo(
                new Queue(new Destination("large", "large", true), null, new Backlog(1_001, false, -1, 0), 0, null, Backlog.EMPTY)));
    }

    @Test
    void aPartitionWithoutAStartOffsetCounts() throws Exception {
        Wait.untilAsserted("the figures", () -> assertThat(first(jms, ANNA, "grown").backlog()).isEqualTo(new Backlog(1, true, -1, 0)));
    }

    @Test
    void anUnmarkedTopicIsFoundByItsSubscription() throws Exception {
        Definition definition = new Definition(SUBSCRIPTION, "eu: all", "shop 1", true, true, NEWS, SELECTOR, false, false);
        Wait.untilAsserted("the figures", () -> assertThat(get(jms.topics(ANNA, search("shop 1"))).entries())
                .containsExactly(new Topic(NEWS, List.of(new Subscription(definition, new Backlog(1, true, 0, 0), 0)))));
        assertThat(jms.subscriptionOfGroup(ANNA, SUBSCRIPTION)).hasValue(definition);
        assertThat(jms.queueOfGroup(ANNA, NEWS.topic())).isEmpty();
    }

    @Test
    void aLimitedUserSeesNeitherOtherTopicsNorOtherGroups() throws Exception {
        assertThat(get(jms.queues(LIMITED, search(""))).entries())
                .containsExactly(new Queue(new Destination("own-grown", "own-grown", true), null, Backlog.UNKNOWN, -1, null, Backlog.UNKNOWN));
        assertThat(get(jms.topics(LIMITED, search(""))).entries()).containsExactly(new Topic(NEWS, List.of()));
        assertThat(get(jms.topics(LIMITED, search("shop 1"))).total()).isZero();
        assertThat(jms.destination(LIMITED, "large")).isEmpty();
        assertThat(jms.subscriptionOfGroup(LIMITED, SUBSCRIPTION)).isEmpty();
    }

    @Test
    void queuesArePagedByTheirJmsNames() throws Exception {
        assertThat(get(jms.queues(ANNA, new ListQuery("", 1, 2)))).satisfies(page -> assertThat(page.total()).isEqualTo(4),
                page -> assertThat(page.entries()).extracting(queue -> queue.destination().name()).containsExactly("jms/orders.DLT", "large"));
    }

    @Test
    void theListsOfTopicsAndGroupsFindJmsNames() throws Exception {
        assertThat(get(operations.topics().overview(ANNA, new TopicQuery(search("own/"), TopicQuery.Order.NAME, false, false), NameLimits.NONE))
                .entries()).extracting(TopicOverview::name).containsExactly(NEWS.topic());
        for (Map.Entry<String, String> each : Map.of("jms/orders", "jms--u002Forders", "eu: all", SUBSCRIPTION).entrySet()) {
            GroupQuery query = new GroupQuery(search(each.getKey()), "", GroupQuery.Order.NAME, false, GroupQuery.Kind.ALL);
            Wait.untilAsserted("the group", () -> assertThat(get(operations.groups().overview(ANNA, query, NameLimits.NONE)).entries())
                    .extracting(GroupOverview::name).containsExactly(each.getValue()));
        }
    }

    private static List<QueueOverviews.Queue> queues(Caller caller, String search, Kind kind, Order order) throws Exception {
        return get(operations.queues().list(caller, search(search), kind, order, /* descending */ order != Order.NAME)).entries();
    }

    @Test
    void allKindsOfQueuesAreListedByTheirUsersNamesWithoutDeadLetterQueues() throws Exception {
        Wait.untilAsserted("the queues", () -> assertThat(queues(ANNA, "", null, Order.NAME)).containsExactly(
                new QueueOverviews.Queue(SUBSCRIPTION, "eu: all", Kind.JMS_SUBSCRIPTION, List.of(NEWS.topic()), true, 0,
                        new Messages(1, 0, 0, true, true)),
                new QueueOverviews.Queue("jms--u002Forders", "jms/orders", Kind.JMS_QUEUE, List.of("jms--u002Forders"), true, 0,
                        new Messages(3, 0, 1, true, true)),
                new QueueOverviews.Queue("large", "large", Kind.JMS_QUEUE, List.of("large"), false, 0, new Messages(1_001, 0, 0, false, false)),
                new QueueOverviews.Queue("own-grown", "own-grown", Kind.JMS_QUEUE, List.of("own-grown"), true, 0, new Messages(1, 0, 0, true, false)),
                new QueueOverviews.Queue("workers", "workers", Kind.SHARE_GROUP, List.of("large"), true, 0, new Messages(1_001, 0, 0, false, true))));
    }

    @Test
    void queuesAreSearchedFilteredAndSorted() throws Exception {
        Wait.untilAsserted("the queues", () -> {
            assertThat(queues(ANNA, "LARGE", null, Order.NAME)).extracting(QueueOverviews.Queue::name).containsExactly("large", "workers");
            assertThat(queues(ANNA, "shop 1", null, Order.NAME)).extracting(QueueOverviews.Queue::name).containsExactly("eu: all");
            assertThat(queues(ANNA, "", Kind.JMS_QUEUE, Order.MESSAGES)).extracting(QueueOverviews.Queue::name)
                    .containsExactly("large", "jms/orders", "own-grown");
        });
    }

    @Test
    void aLimitedUserGetsNoFiguresOfAHiddenGroup() throws Exception {
        assertThat(queues(LIMITED, "", null, Order.NAME)).containsExactly(
                new QueueOverviews.Queue("own-grown", "own-grown", Kind.JMS_QUEUE, List.of("own-grown"), false, -1, Messages.UNKNOWN));
        assertThat(get(operations.queues().describe(LIMITED, SUBSCRIPTION)))
                .isEqualTo(new QueueOverviews.Queue(SUBSCRIPTION, SUBSCRIPTION, Kind.SHARE_GROUP, List.of(), false, -1, Messages.UNKNOWN));
    }

    @Test
    void anInvalidDestinationIsRefused() {
        assertThat(JmsOperations.DESTINATION_CONFIG).isEqualTo(DestinationKind.CONFIG);
        assertFails(jms.create(ANNA, true, new NewTopic("__x", -1, -1, Map.of())), "INVALID_TOPIC_EXCEPTION",
                "JMS queue __x can't be created: The name __x is reserved for the broker's internal topics. Choose another name");
        assertFails(jms.create(ANNA, true, new NewTopic("x", -1, -1, Map.of(DestinationKind.CONFIG, "topic"))), "INVALID_CONFIG",
                "JMS queue x can't be created: milena.jms.destination must be queue, or omitted");
    }

    @Test
    void everyBrokerReportsTheSameBacklogUntilALeaderIsMissing(@TempDir Path dir) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        try (EmbeddedBroker one = member(dir, store, 1); EmbeddedBroker two = member(dir, store, 2)) {
            List<EmbeddedBroker> both = List.of(one, two);
            Wait.until("both brokers", () -> both.stream().allMatch(each -> each.broker().metadata().image().brokers().size() == 2));
            store.raiseLevel(Feature.JMS.level(), Set.of());
            Wait.until("the level", () -> both.stream().allMatch(each -> each.broker().topics().features().isFinal(Feature.JMS)));
            Operations first = one.broker().operations();
            String topic = get(first.jms().create(ANNA, true, new NewTopic("a/b", 2, 1, Map.of()))).topic();
            send(first, topic, 0);
            send(first, topic, 1);
            get(first.shareGroups().create(ANNA, topic, List.of(new NewOffset(topic, 0, 1), new NewOffset(topic, 1, 0))));
            for (EmbeddedBroker each : both) {
                Wait.untilAsserted("the figures", () ->
                        assertThat(first(each.broker().operations().jms(), ANNA, "a/b").backlog()).isEqualTo(new Backlog(1, true, 0, 0)));
                Wait.untilAsserted("the queue", () -> assertThat(get(each.broker().operations().queues().describe(ANNA, topic)).messages())
                        .isEqualTo(new Messages(1, 0, 0, true, true)));
            }
            assertThat(one.broker().metadata().image().topic(topic).partitions()).anyMatch(partition -> partition.leader() == 2);
            two.close();
            assertThat(get(first.queues().describe(ANNA, topic)).messages()).as("without a leader").isEqualTo(Messages.UNKNOWN);
        }
    }

    private static EmbeddedBroker member(Path dir, InMemoryMetadataStore store, int id) {
        Map<String, String> config = new HashMap<>(CONFIG);
        config.putAll(Map.of("node.id", String.valueOf(id), "milena.segment.cache.bytes", "0"));
        return EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(), config);
    }
}
