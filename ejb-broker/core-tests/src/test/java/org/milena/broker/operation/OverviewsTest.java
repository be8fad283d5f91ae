package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.Retention;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.testing.Wait;

/** Tests the overviews of topics and groups, which the broker sorts, searches and pages. */
class OverviewsTest extends OperationsFixture {

    private static final ListQuery ALL = new ListQuery("", 0, 100);

    /** {@code orders} has 9 records in 3 partitions, {@code bills} 4, {@code Empty} none. */
    @BeforeEach
    void fill() throws Exception {
        get(operations().topics().create(ANNA, new NewTopic("orders", 3, 1, Map.of("retention.ms", "60000", "retention.bytes", "1000000"))));
        get(operations().topics().create(ANNA, new NewTopic("bills", 1, 1, Map.of("cleanup.policy", "compact"))));
        get(operations().topics().create(ANNA, new NewTopic("Empty", 2, 1, Map.of())));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 9; i++) {
                producer.send(new ProducerRecord<>("orders", i % 3, "key", "value"));
            }
            for (int i = 0; i < 4; i++) {
                producer.send(new ProducerRecord<>("bills", 0, "key", "v".repeat(1000)));
            }
        }
        createGroup("shop", new NewOffset("orders", 0, 3), new NewOffset("orders", 1, 1));
        createGroup("billing", new NewOffset("orders", 0, 0), new NewOffset("bills", 0, 3));
        createGroup("idle", new NewOffset("bills", 0, 4));
    }

    private void createGroup(String name, NewOffset... offsets) throws Exception {
        get(operations().groups().setOffsets(ANNA, name, List.of(offsets), Members.NEW_GROUP));
    }

    private Page<TopicOverview> topics(ListQuery query, TopicQuery.Order order, boolean descending, boolean internal,
            NameLimits limits) throws Exception {
        return get(operations().topics().overview(ANNA, new TopicQuery(query, order, descending, internal), limits));
    }

    private List<String> names(TopicQuery.Order order, boolean descending) throws Exception {
        return topics(ALL, order, descending, false, NameLimits.NONE).entries().stream().map(TopicOverview::name).toList();
    }

    @Test
    void aTopicOverviewHasItsGroupsSizeAndRetention() throws Exception {
        TopicOverview orders = topics(new ListQuery("ORD", 0, 10), TopicQuery.Order.NAME, false, false, NameLimits.NONE).entries().get(0);
        assertThat(orders.id()).isEqualTo(get(operations().topics().describe(ANNA, "orders")).id());
        assertThat(List.of(orders.partitions(), orders.withoutLeader(), orders.readerCount())).containsExactly(3, 0, 2);
        assertThat(orders.readers()).containsExactly(new Reader("billing", 3, false), new Reader("shop", 2, false));
        assertThat(orders.lag()).isEqualTo(3);
        assertThat(orders).extracting(TopicOverview::messages, TopicOverview::replicationFactor, TopicOverview::underReplicated)
                .containsExactly(9L, 1, 0);
        assertThat(orders.retention()).isEqualTo(new Retention(true, false, 60_000, 1_000_000, false));
        assertThat(orders.bytes()).isEqualTo(broker.broker().replicas().partitions().stream()
                .filter(each -> each.topicPartition().topic().equals("orders"))
                .mapToLong(each -> each.log().size()).sum()).isPositive();
        assertThat(orders.recordsPerSecond()).as("since the broker's start").isBetween(0.001, 9.0);
    }

    @Test
    void topicsAreSortedInTheRequestedOrder() throws Exception {
        assertThat(names(TopicQuery.Order.NAME, false)).containsExactly("Empty", "bills", "orders");
        assertThat(names(TopicQuery.Order.NAME, true)).containsExactly("orders", "bills", "Empty");
        assertThat(names(TopicQuery.Order.PARTITIONS, false)).containsExactly("bills", "Empty", "orders");
        assertThat(names(TopicQuery.Order.BYTES, true)).containsExactly("bills", "orders", "Empty");
        assertThat(names(TopicQuery.Order.RECORD_RATE, true)).containsExactly("orders", "bills", "Empty");
        assertThat(names(TopicQuery.Order.BYTE_RATE, true)).containsExactly("bills", "orders", "Empty");
        assertThat(names(TopicQuery.Order.RETENTION, false)).as("a minute, a week, unlimited").containsExactly("orders", "Empty", "bills");
        assertThat(names(TopicQuery.Order.MESSAGES, true)).containsExactly("orders", "bills", "Empty");
        assertThat(names(TopicQuery.Order.LAG, true)).containsExactly("orders", "bills", "Empty");
        assertThat(names(TopicQuery.Order.LAG, false)).containsExactly("Empty", "bills", "orders");
    }

    @Test
    void theSummaryOfATopicHasAllItsGroupsAndOmitsDeletedRecords() throws Exception {
        for (int i = 0; i < TopicOverview.MAX_READERS; i++) {
            createGroup("extra-" + i, new NewOffset("orders", 2, 3));
        }
        get(operations().records().deleteBefore(ANNA, "orders", 1, 2));
        TopicOverview orders = get(operations().topics().summary(ANNA, "orders"));
        assertThat(orders.readers()).hasSize(TopicOverview.MAX_READERS + 2);
        assertThat(orders.messages()).isEqualTo(7);
    }

    @Test
    void milenasOwnTopicsAreToldApartByTheirExactNames() throws Exception {
        List<String> own = List.of("_milena-connect-configs", "_milena-sql-queries", "_schemas");
        List<String> similar = List.of("__drafts", "_milena-notes", "_schemas-old");
        for (String name : Stream.concat(own.stream(), similar.stream()).toList()) {
            get(operations().topics().create(new Caller("app", Caller.Origin.APPLICATION, null), new NewTopic(name, 1, 1, Map.of())));
        }

        for (TopicQuery.Order order : List.of(TopicQuery.Order.NAME, TopicQuery.Order.BYTES)) {
            assertThat(ownedBy(TopicQuery.Owner.MILENA, order)).containsAll(own).contains("__consumer_offsets").hasSize(4);
            assertThat(ownedBy(TopicQuery.Owner.APPLICATIONS, order)).containsAll(similar).contains("orders").hasSize(6);
        }
        assertThat(topics(ALL, TopicQuery.Order.NAME, false, false, NameLimits.NONE).entries()).as("the query of the REST API")
                .noneMatch(TopicOverview::internal).extracting(TopicOverview::name).containsAll(own).hasSize(9);
    }

    private List<String> ownedBy(TopicQuery.Owner owner, TopicQuery.Order order) throws Exception {
        return get(operations().topics().overview(ANNA, new TopicQuery(ALL, order, false, true, false, owner), NameLimits.NONE)).entries().stream()
                .map(TopicOverview::name).toList();
    }

    @Test
    void searchResultsArePaged() throws Exception {
        Page<TopicOverview> second = topics(new ListQuery("e", 1, 1), TopicQuery.Order.NAME, false, false, NameLimits.NONE);
        assertThat(second.entries()).extracting(TopicOverview::name).containsExactly("orders");
        assertThat(second.total()).isEqualTo(2);
        assertThat(topics(new ListQuery("", 9, 5), TopicQuery.Order.NAME, false, false, NameLimits.NONE)).isEqualTo(new Page<>(List.of(), 3));
        assertThat(topics(ALL, TopicQuery.Order.NAME, false, true, NameLimits.NONE).entries()).extracting(TopicOverview::name)
                .contains("__consumer_offsets");
    }

    /** Hidden topics and groups are neither listed nor counted, and they do not affect the sort order. */
    @Test
    void unauthorizedTopicsAndGroupsAreHidden() throws Exception {
        Predicate<String> notBilling = name -> !name.equals("billing");
        Page<TopicOverview> visible = topics(ALL, TopicQuery.Order.LAG, true, false, new NameLimits(name -> !name.equals("Empty"), notBilling));
        assertThat(visible.total()).isEqualTo(2);
        assertThat(visible.entries()).extracting(TopicOverview::name, TopicOverview::lag, TopicOverview::readerCount)
                .containsExactly(org.assertj.core.groups.Tuple.tuple("orders", 2L, 1), org.assertj.core.groups.Tuple.tuple("bills", 0L, 1));
        assertThat(get(operations().groups()
                .overview(ANNA, new GroupQuery(ALL, "", GroupQuery.Order.NAME, false), new NameLimits(name -> true, notBilling)))
                .entries()).extracting(GroupOverview::name).containsExactly("idle", "shop");
        assertThat(get(operations().groups().overview(ANNA, new GroupQuery(new ListQuery("billing", 0, 1), "", GroupQuery.Order.NAME, false),
                new NameLimits(name -> !name.equals("bills"), name -> true))).entries())
                        .containsExactly(new GroupOverview("billing", "classic", "Empty", 0, 1, 3, 6, false));
    }

    @Test
    void groupsAreSortedInTheRequestedOrder() throws Exception {
        Map<GroupQuery.Order, String> expected = Map.of(GroupQuery.Order.NAME, "shop idle billing", GroupQuery.Order.LAG, "billing shop idle",
                GroupQuery.Order.TOPICS, "billing idle shop", GroupQuery.Order.STATE, "billing idle shop",
                GroupQuery.Order.MEMBERS, "billing idle shop");
        for (GroupQuery.Order order : GroupQuery.Order.values()) {
            assertThat(get(operations().groups().overview(ANNA, new GroupQuery(ALL, "empty", order, true), NameLimits.NONE)).entries())
                    .as(order.name()).extracting(GroupOverview::name).containsExactlyElementsOf(Arrays.asList(expected.get(order).split(" ")));
        }
        assertThat(get(operations().groups()
                .overview(ANNA, new GroupQuery(new ListQuery("BILL", 0, 1), "", GroupQuery.Order.NAME, false), NameLimits.NONE)))
                .isEqualTo(new Page<>(List.of(new GroupOverview("billing", "classic", "Empty", 0, 2, 4, 6, false)), 1));
        assertThat(get(operations().groups().overview(ANNA, new GroupQuery(ALL, "Stable", GroupQuery.Order.NAME, false), NameLimits.NONE)).total())
                .isZero();
    }

    /** Lag is cached for at most two seconds, but a new topic appears immediately. */
    @Test
    void theListReflectsChanges() throws Exception {
        names(TopicQuery.Order.LAG, true);
        get(operations().topics().create(ANNA, new NewTopic("new", 1, 1, Map.of())));
        assertThat(names(TopicQuery.Order.LAG, true)).contains("new");
        get(operations().groups().setOffsets(ANNA, "billing", List.of(new NewOffset("orders", 0, 3)), Members.NONE));
        Wait.until("a lag of 2",
                () -> topics(new ListQuery("orders", 0, 1), TopicQuery.Order.NAME, false, false, NameLimits.NONE).entries().get(0).lag() == 2);
    }
}
