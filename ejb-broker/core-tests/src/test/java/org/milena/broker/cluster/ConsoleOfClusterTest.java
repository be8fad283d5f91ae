package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.TopicOperations.Follower;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.testing.Wait;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;

/** Tests that the console of any of three brokers shows and changes the whole cluster. */
class ConsoleOfClusterTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7");
    private static final ListQuery ALL = new ListQuery("", 0, 10);

    @TempDir
    Path dir;
    private List<EmbeddedBroker> brokers;

    @BeforeEach
    void start() {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        brokers = new ArrayList<>(IntStream.rangeClosed(1, 3).mapToObj(id -> EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(),
                Map.of("node.id", String.valueOf(id), "offsets.topic.replication.factor", "1"))).toList());
        Wait.until("all brokers are registered", () -> brokers.stream().allMatch(broker -> broker.broker().metadata().image().brokers().size() == 3));
    }

    @AfterEach
    void stop() {
        brokers.forEach(EmbeddedBroker::close);
    }

    private Operations operations(int broker) {
        return brokers.get(broker - 1).broker().operations();
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    /** A broker opens a partition before its metadata shows the topic. */
    private void awaitThreePartitions() {
        Wait.until("all partitions are open, and all brokers know the topic",
                () -> brokers.stream().mapToInt(broker -> broker.broker().replicas().partitions().size()).sum() == 3
                        && brokers.stream().allMatch(broker -> broker.broker().metadata().image().topic("orders") != null));
    }

    @Test
    void overviewsIncludeTheTopicsAndGroupsOfOtherBrokers() throws Exception {
        get(operations(1).topics().create(ANNA, new NewTopic("orders", 3, 1, Map.of("retention.ms", "60000"))));
        awaitThreePartitions();
        for (int partition = 0; partition < 3; partition++) {
            get(operations(2).records().send(ANNA, "orders", new NewRecord(partition, Instant.EPOCH, null, new byte[] {7}, List.of())));
        }
        for (String group : List.of("billing", "shipping", "tax")) {
            get(operations(3).groups().setOffsets(ANNA, group, List.of(new NewOffset("orders", 0, 0), new NewOffset("orders", 1, 0),
                    new NewOffset("orders", 2, 1)), Members.NEW_GROUP));
        }
        for (int broker = 1; broker <= 3; broker++) {
            TopicOverview topic = get(operations(broker).topics().overview(ANNA, new TopicQuery(ALL, TopicQuery.Order.NAME, false, false),
                    NameLimits.NONE)).entries().get(0);
            long bytes = brokers.stream().flatMap(each -> each.broker().replicas().partitions().stream())
                    .filter(each -> each.topicPartition().topic().equals("orders")).mapToLong(each -> each.log().size()).sum();
            assertThat(topic.bytes()).as("at broker %d", broker).isEqualTo(bytes).isPositive();
            assertThat(topic.messages()).isEqualTo(3);
            assertThat(get(operations(broker).topics().partitionSizes(ANNA, "orders")))
                    .isEqualTo(Map.of(0, bytes / 3, 1, bytes / 3, 2, bytes / 3));
            assertThat(topic.retention().ms()).isEqualTo(60_000);
            assertThat(topic.readers()).containsExactly(new Reader("billing", 2), new Reader("shipping", 2), new Reader("tax", 2));
            List<GroupOverview> groups = get(operations(broker).groups().overview(ANNA, new GroupQuery(ALL, "", GroupQuery.Order.NAME, false),
                    NameLimits.NONE)).entries();
            assertThat(groups).extracting(GroupOverview::name).containsExactly("billing", "shipping", "tax");
            assertThat(groups).allMatch(group -> group.lag() == 2);
        }
    }

    /** Each of these brokers has its own user store, so only the broker that receives the operations knows the user. */
    @Test
    void requestsOfALocalUserAreForwardedAndAuditedOnce() throws Exception {
        int first = brokers.get(0).broker().metadata().image().controllerId() % 3 + 1;
        Caller bob = new Caller("bob", Caller.Origin.REST, "192.0.2.8");
        brokers.get(first - 1).broker().access().users().save(ANNA, new User("bob", Role.OPERATOR, List.of("orders"), List.of(), false));
        try (Logged audit = new Logged(AuditLog.CATEGORY)) {
            get(operations(first).topics().create(bob, new NewTopic("orders", 3, 1, Map.of())));
            awaitThreePartitions();
            RecordOperations records = operations(first).records();
            for (int partition = 0; partition < 3; partition++) {
                get(records.send(bob, "orders", new NewRecord(partition, null, null, new byte[] {7}, List.of())));
                assertThat(get(records.read(bob, new RecordOperations.RecordQuery("orders", partition, 0, 10, false))).records()).hasSize(1);
                get(records.deleteBefore(bob, "orders", partition, 1));
            }
            assertThat(audit.messages()).hasSize(7).allMatch(line -> line.contains(" by User:bob from 192.0.2.8 through rest: done "));
        }
    }

    private PartitionImage partition() {
        return brokers.get(0).broker().metadata().image().topic("orders").partitions().get(0);
    }

    @Test
    void everyBrokerReportsTheLagOfAFollower() throws Exception {
        get(operations(1).topics().create(ANNA, new NewTopic("orders", 1, 3, Map.of())));
        Wait.until("all replicas are in the ISR",
                () -> brokers.stream().allMatch(broker -> broker.broker().metadata().image().topic("orders") != null)
                        && partition().isr().size() == 3);
        send(1); // Returns once all replicas have the record.
        awaitLaggingFollowers(List.of());
        assertThat(unhealthyTopics()).isEmpty();
        int stopped = partition().leader() == 3 ? 2 : 3;
        brokers.remove(stopped - 1).close();
        Wait.until("the ISR shrinks", () -> partition().isr().size() == 2);
        send(4);
        awaitLaggingFollowers(List.of(new Follower(0, stopped, 4)));
        assertThat(unhealthyTopics()).singleElement().extracting(TopicOverview::replicationFactor, TopicOverview::underReplicated)
                .containsExactly(3, 1);
    }

    private List<TopicOverview> unhealthyTopics() throws Exception {
        return get(operations(1).topics().overview(ANNA, new TopicQuery(ALL, TopicQuery.Order.UNDER_REPLICATED, true, false, true),
                NameLimits.NONE)).entries();
    }

    private void send(int records) throws Exception {
        for (int record = 0; record < records; record++) {
            get(operations(1).records().send(ANNA, "orders", new NewRecord(0, null, null, new byte[1], List.of())));
        }
    }

    /** Waits until every broker reports these followers. Brokers cache their statistics for two seconds. */
    private void awaitLaggingFollowers(List<Follower> followers) {
        brokers.forEach(broker -> Wait.forValue("the lagging followers are " + followers,
                () -> get(broker.broker().operations().topics().followersBehind(ANNA, "orders")), followers::equals));
    }
}
