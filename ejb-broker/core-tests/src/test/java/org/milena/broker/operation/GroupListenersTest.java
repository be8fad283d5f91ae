package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.operation.OperationsFixture.ANNA;
import static org.milena.broker.operation.OperationsFixture.assertFails;
import static org.milena.broker.operation.OperationsFixture.get;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.handler.group.ListenerReports;
import org.milena.broker.operation.group.GroupListeners;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.LocalBrokerTarget;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Who may see a group's listeners and their errors, and what a broker makes of a faulty client or an older coordinator. */
class GroupListenersTest {

    private static final GroupListener FAILED = new GroupListener("shop", "web-1", "paid", "Orders.paid", "RETRYING", "Card 4111 is invalid",
            Instant.ofEpochMilli(1_000), 1, 2, 3, Duration.ofMillis(4));
    private static final List<NewOffset> OWN_TOPIC = List.of(new NewOffset("own.orders", 0, 0));
    private static final List<NewOffset> BOTH_TOPICS = List.of(new NewOffset("own.orders", 0, 0), new NewOffset("other-bills", 0, 0));

    private static EmbeddedBroker broker;
    private static GroupOperations groups;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        broker = EmbeddedBroker.start(dir);
        groups = broker.broker().operations().groups();
        for (User user : List.of(new User("viewer", Role.VIEWER, List.of(), List.of(), false),
                new User("reader", Role.READER, List.of(), List.of(), false),
                new User("limited", Role.READER, List.of("own."), List.of("own."), false))) {
            broker.broker().access().users().save(ANNA, user);
        }
        for (NewOffset offset : BOTH_TOPICS) {
            get(broker.broker().operations().topics().create(ANNA, new NewTopic(offset.topic(), 1, 1, Map.of())));
        }
        assertThat(get(groups.listeners(ANNA, "none"))).isEmpty();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Caller caller(String user) {
        return new Caller(user, Caller.Origin.REST, null);
    }

    private static void report(String group, GroupListener listener) {
        assertThat(ListenerReports.send(broker.broker().apis(), group, listener)).isEqualTo(Errors.NONE);
    }

    /** Those of the three users who get the error's text. The others get everything else. */
    private static List<String> whoSeesTheError(String group) {
        return List.of("viewer", "reader", "limited").stream().filter(user -> {
            report(group, FAILED);
            List<GroupListener> seen = groups.listeners(caller(user), group).toCompletableFuture().join();
            assertThat(seen).singleElement().isIn(FAILED, FAILED.withoutErrorText());
            return seen.contains(FAILED);
        }).toList();
    }

    @Test
    void theTextOfAnErrorNeedsReadOnEveryTopicWithACommittedOffset() throws Exception {
        get(groups.setOffsets(ANNA, "own.consumer", OWN_TOPIC, Members.NEW_GROUP));
        get(groups.setOffsets(ANNA, "own.mixed-consumer", BOTH_TOPICS, Members.NEW_GROUP));
        get(broker.broker().operations().shareGroups().create(ANNA, "own.share", OWN_TOPIC));
        get(broker.broker().operations().shareGroups().create(ANNA, "own.mixed-share", BOTH_TOPICS));

        for (String kind : List.of("consumer", "share")) {
            assertThat(whoSeesTheError("own." + kind)).containsExactly("reader", "limited");
            assertThat(whoSeesTheError("own.mixed-" + kind)).containsExactly("reader");
        }
    }

    @Test
    void anAssignedTopicCountsBeforeItsFirstCommit() throws Exception {
        get(groups.setOffsets(ANNA, "own.joined", OWN_TOPIC, Members.NEW_GROUP));
        try (var member = new KafkaConsumer<>(broker.properties("group.id", "own.joined", "enable.auto.commit", "false"),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            member.subscribe(List.of("other-bills"));
            Wait.until("an assignment", () -> member.poll(Duration.ofMillis(20)).isEmpty() && !member.assignment().isEmpty());
            assertThat(whoSeesTheError("own.joined")).containsExactly("reader");
        }
    }

    @Test
    void withoutAKnownTopicTheTextNeedsReadOnAllTopics() {
        assertThat(whoSeesTheError("own.absent")).containsExactly("reader");
    }

    @Test
    void theListNeedsTheRightToDescribeTheGroup() {
        report("other", FAILED);
        assertFails(groups.listeners(caller("limited"), "other"), "GROUP_AUTHORIZATION_FAILED",
                "The listeners of group other can't be read: limited may only use groups that begin with own., not other");
    }

    @Test
    void theBrokerTruncatesTextsAndNoReportFailsAScrape() throws Exception {
        String text = "\"\\\n" + "x".repeat(5_000);
        report("faulty", new GroupListener(text, "", text, text, text, text, Instant.ofEpochMilli(Long.MAX_VALUE), -1, -1, -1,
                Duration.ofMillis(-1)));

        GroupListener stored = get(groups.listeners(ANNA, "faulty")).get(0);
        assertThat(List.of(stored.application(), stored.name(), stored.method(), stored.state())).containsOnly(text.substring(0, 254) + "…");
        assertThat(stored.lastError()).hasSize(1_000);
        ByteArrayOutputStream metrics = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(metrics, "text/plain");
        assertThat(metrics.toString(StandardCharsets.UTF_8).lines())
                .filteredOn(line -> line.startsWith("milena_group_listener_") && line.contains("group=\"faulty\"")).hasSize(5);
    }

    @Test
    void anOlderCoordinatorHasNoListenersButAnUnreachableOneIsAnError() throws Exception {
        assertThat(get(fromAnotherBroker(new UnsupportedVersionException("not listed")))).isEmpty();
        assertThatThrownBy(() -> get(fromAnotherBroker(new NetworkException("closed")))).hasCauseInstanceOf(BrokerNotAvailableException.class);
    }

    /** Reads listeners as a broker that is not the coordinator, and whose requests to other brokers fail. */
    private static CompletableFuture<List<GroupListener>> fromAnotherBroker(RuntimeException failure) {
        InterBrokerSender peers = new InterBrokerSender() {
            @Override
            public CompletableFuture<ApiMessage> send(int id, ApiKeys api, short version, ApiMessage request) {
                return CompletableFuture.failedFuture(failure);
            }

            @Override
            public CompletableFuture<ApiMessage> sendPrivate(int id, short version, ApiMessage request) {
                return CompletableFuture.failedFuture(failure);
            }
        };
        int coordinator = broker.broker().config().get().nodeId();
        LocalBrokerTarget node = new LocalBrokerTarget(broker.broker().apis(), () -> Runnable::run, Runnable::run, (delayMs, task) -> () -> { });
        RequestRouter addresses = new RequestRouter(broker.broker().apis(), broker.broker().metadata()::image, caller -> NameLimits.NONE, coordinator,
                node,
                null, new TestGate());
        return new GroupListeners(addresses, new CoordinatorClient(addresses, node::delay), coordinator + 1, null, peers, Authorizer.ALLOW_ALL,
                Runnable::run).of(ANNA, "g", null);
    }
}
