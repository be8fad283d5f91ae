package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.BrokerOperations.Move;
import org.milena.broker.api.operation.ClusterGroups;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.PlannedOffset;
import org.milena.broker.api.operation.GroupOperations.Remark;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicOperations.Retention;
import org.milena.broker.api.operation.UnfinishedTransaction.HeldPartition;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.group.Group;
import org.milena.broker.group.GroupLag;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.OffsetReset;
import org.milena.broker.group.OffsetReset.TargetOffset;
import org.milena.broker.group.UnreadRecords;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Reassignment;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.operation.statistics.StatisticsMessages;
import org.milena.broker.operation.statistics.StatisticsSources;
import org.milena.broker.operation.statistics.TopicRates;
import org.milena.broker.operation.statistics.TopicStatistics;
import org.milena.broker.operation.tiered.BrokerShare;
import org.milena.broker.testing.ManualTime;
import org.milena.broker.testing.PreparedBranches;
import org.milena.broker.transaction.BranchId;
import org.milena.protocol.PrivateApiKey;

/** Tests operations in a cluster whose brokers 2 and 3 are simulated. They hang unless a test supplies a response. The test advances the time. */
class RemoteBrokersTest extends OperationsFixture {

    private final ManualTime time = new ManualTime();
    private final List<BrokerImage> simulatedBrokers =
            new CopyOnWriteArrayList<>(List.of(new BrokerImage(2, "two.invalid", 9092, null), new BrokerImage(3, "three.invalid", 9092, null)));
    /** The topics that the image shows in addition to, or instead of, those of the real broker. */
    private final Map<String, TopicImage> simulatedTopics = new ConcurrentHashMap<>();
    /** The responses of broker 2 to private requests. */
    private final Map<PrivateApiKey, CompletableFuture<ApiMessage>> responses = new ConcurrentHashMap<>();
    private Operations clustered;

    @BeforeEach
    void createOperations() {
        InterBrokerSender peers = new InterBrokerSender() {
            @Override
            public CompletableFuture<ApiMessage> send(int id, ApiKeys api, short version, ApiMessage request) {
                return new CompletableFuture<>();
            }

            @Override
            public CompletableFuture<ApiMessage> sendPrivate(int id, short version, ApiMessage request) {
                return id == 2 ? responses.getOrDefault(PrivateApiKey.of(request), new CompletableFuture<>()) : new CompletableFuture<>();
            }
        };
        Broker local = broker.broker();
        clustered = new Operations(local.apis(), this::image, caller -> NameLimits.NONE, local.config(), () -> Runnable::run, Runnable::run, time,
                time, new StatisticsSources(local.replicas(), local.groups(), null, null, null, null, null, new TestGate(), null, null), peers,
                local.access().authorizer(), () -> CompletableFuture.completedFuture(Set.of()), () -> BrokerShare.UNUSED);
    }

    @AfterEach
    void closeOperations() {
        clustered.close();
    }

    private MetadataImage image() {
        MetadataImage real = broker.broker().metadata().image();
        Map<String, TopicImage> topics = new HashMap<>(real.topicsByName());
        topics.putAll(simulatedTopics);
        return new MetadataImage(real.version(), real.clusterId(), real.controllerId(),
                Stream.concat(real.brokers().stream(), simulatedBrokers.stream()).toList(),
                topics, topics.values().stream().collect(Collectors.toMap(TopicImage::id, topic -> topic)), real.underway(), real.resources());
    }

    private CompletableFuture<Page<GroupOverview>> groupOverview() {
        return clustered.groups().overview(ANNA, new GroupQuery(new ListQuery("", 0, 10), "", GroupQuery.Order.NAME, false), NameLimits.NONE)
                .toCompletableFuture();
    }

    /** Broker 2 waits a second for the topic statistics of the hung broker 3, and then up to a second for its own shards. */
    @Test
    void aHungBrokerDoesNotHideTheGroupsOfAnother() throws Exception {
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        responses.put(PrivateApiKey.GROUP_STATISTICS, response);
        CompletableFuture<Page<GroupOverview>> overview = groupOverview();
        time.advance(2_001);
        response.complete(StatisticsMessages.groupsResponse(
                List.of(new GroupLag("shop", Group.Type.CLASSIC, "Stable", 1, 0, new UnreadRecords(Map.of(), Map.of(), -1, Map.of(), Set.of()))),
                true));
        time.advance(1_000);
        assertThat(get(overview).entries()).extracting(GroupOverview::name).containsExactly("shop");
        assertThat(groupOverview()).as("the snapshot is reused although its load was slow").isCompleted();
    }

    @Test
    void theListOfGroupsNamesTheBrokersWhoseGroupsItLacks() throws Exception {
        ApiMessage loading = StatisticsMessages.groupsResponse(List.of(), false);
        responses.put(PrivateApiKey.GROUP_STATISTICS, CompletableFuture.completedFuture(loading));
        CompletableFuture<ClusterGroups> groups = clustered.groups()
                .clusterOverview(ANNA, new GroupQuery(new ListQuery("", 0, 10), "", GroupQuery.Order.NAME, false), NameLimits.NONE)
                .toCompletableFuture();
        time.advance(3_001);
        assertThat(get(groups).missing())
                .containsExactly(new MissingBroker(2, Reason.COORDINATOR_UNAVAILABLE), new MissingBroker(3, Reason.NO_RESPONSE));
    }

    private void simulateTopic(String name, Uuid id, PartitionImage... partitions) {
        simulatedTopics.put(name, new TopicImage(id, name, false, List.of(partitions), Map.of(), false));
    }

    private Uuid createOrders(int partitions) throws Exception {
        get(operations().topics().create(ANNA, new NewTopic("orders", partitions, 1, Map.of())));
        return image().topic("orders").id();
    }

    @Test
    void reassignmentsAreListedAndCancelledWhileABrokerHangs() throws Exception {
        simulateTopic("orders", createOrders(1),
                new PartitionImage(0, 1, 0, List.of(3, 1), List.of(1), List.of(), 0, new Reassignment(List.of(3), List.of(1)), Reconciliation.NONE));
        CompletionStage<List<Move>> listed = clustered.brokers().moves(ANNA);
        CompletionStage<List<Move>> cancelled = clustered.brokers().cancelMoves(ANNA);
        time.advance(2_000);
        assertThat(get(cancelled)).containsExactly(new Move("orders", 0, List.of(1), List.of(3), 0, 0)).isEqualTo(get(listed));
        assertThat(auditLinesByAnna()).last().asString().startsWith("AlterPartitionReassignments");
    }

    @Test
    void aResetPreviewMarksAPartitionWhoseLeaderIsNotLive() throws Exception {
        simulateTopic("orders", createOrders(2), new PartitionImage(0, 1, 0, List.of(1), List.of(1)),
                new PartitionImage(1, 9, 0, List.of(9), List.of(9)));
        get(operations().groups().setOffsets(ANNA, "shop", List.of(new NewOffset("orders", 0, 0)), Members.NEW_GROUP));
        assertThat(get(clustered.groups().planOffsets(ANNA, "shop", List.of(new PartitionName("orders", 0), new PartitionName("orders", 1)),
                new OffsetTarget.AtTime(Instant.EPOCH)))).extracting(PlannedOffset::remark)
                .containsExactly(Remark.MOVED_TO_END, Remark.NOT_AVAILABLE);
    }

    @Test
    void aTransactionIsListedIfTheLeaderOfItsPartitionIsNotLive() throws Exception {
        PreparedBranches.prepare(broker, "orders", 1, "crm-1", new BranchId(7, new byte[] {1}, new byte[] {2}), "crm");
        simulateTopic("orders", image().topic("orders").id(), new PartitionImage(0, 9, 0, List.of(9), List.of(9)));
        simulatedBrokers.clear();
        assertThat(get(clustered.transactions().unfinished(ANNA, new ListQuery("", 0, 10))).entries()).singleElement()
                .satisfies(transaction -> assertThat(transaction.held()).containsExactly(new HeldPartition("orders", 0, -1)));
    }

    /** A coordinator that was not loaded when a topic was deleted keeps the offsets of that topic. */
    @Test
    void anOffsetInADeletedTopicDoesNotCountAsLagInARemoteTopicOfTheSameName() throws Exception {
        createOrders(1);
        get(operations().groups().setOffsets(ANNA, "shop", List.of(new NewOffset("orders", 0, 0)), Members.NEW_GROUP));
        Uuid id = Uuid.randomUuid();
        simulateTopic("bills", id, new PartitionImage(0, 2, 0, List.of(2), List.of(2)), new PartitionImage(1, 2, 0, List.of(2), List.of(2)));
        get(broker.broker().groups().resetOffsets(new OffsetReset("shop", OffsetReset.MemberHandling.REQUIRE_EMPTY, Map.of(
                new TopicPartition("bills", 0), new TargetOffset(id, 7), new TopicPartition("bills", 1), new TargetOffset(Uuid.randomUuid(), 1)))));
        simulatedBrokers.removeIf(each -> each.id() == 3);
        responses.put(PrivateApiKey.GROUP_STATISTICS,
                CompletableFuture.completedFuture(StatisticsMessages.groupsResponse(List.of(), true)));
        responses.put(PrivateApiKey.TOPIC_STATISTICS, CompletableFuture.completedFuture(StatisticsMessages.topicsResponse(Map.of("bills",
                new TopicStatistics(0, TopicRates.Rate.ZERO, new Retention(true, false, -1, -1, false),
                        Map.of(0, new Readable(0, 10), 1, new Readable(0, 10)), List.of())))));
        assertThat(get(groupOverview()).entries()).extracting(GroupOverview::lag).containsExactly(3L);
    }
}
