package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.transaction.BranchCoordinator;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.CoordinateTransactionsRequestData;

/** Rules 23. Broker 1 is the controller, broker 2 is the transaction coordinator, and broker 3 leads the topic. */
class DeletionAndPrepareTest {

    private static final String TOPIC = "orders";

    private final SimCluster cluster = new SimCluster(new Random(1), 3,
            Map.of("transaction.state.log.num.partitions", "1", "offsets.topic.num.partitions", "1"));
    private final SimTopics topics = new SimTopics(cluster);

    @BeforeEach
    void createTopics() {
        topics.create(TransactionTopic.NAME, 2, 3);
        topics.create(TOPIC, 3);
    }

    /** Advances the time, and performs the flushes that votes and markers wait for. */
    private void advance(long ms) {
        for (long passed = 0; passed < ms; passed += 5) {
            cluster.nodes.stream().filter(SimNode::isResponsive).forEach(SimNode::serveFlushes);
            cluster.world.advance(5);
        }
    }

    private <T> T await(CompletableFuture<T> future) {
        for (int waits = 0; waits < 1_000 && !future.isDone(); waits++) {
            advance(5);
        }
        return cluster.world.get(future);
    }

    private SimBranch begin(int coordinator) {
        SimBranch branch = new SimBranch("writer");
        assertThat(await(branch.init(cluster.node(coordinator)))).isEqualTo(Errors.NONE);
        return branch;
    }

    private SimBranch beginWithRecord(int coordinator) {
        SimBranch branch = begin(coordinator);
        assertThat(await(branch.produce(cluster.node(3), cluster.node(3).image().topic(TOPIC).id()))).isEqualTo(Errors.NONE);
        return branch;
    }

    private XaAnswer prepare(SimBranch branch, int coordinator) {
        return await(branch.request(cluster.node(coordinator), BranchAction.PREPARE));
    }

    private CompletableFuture<Errors> delete(String topic) {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTopics(List.of(new DeleteTopicState().setName(topic)));
        return topics.controller().topics.deleteTopics(request, ApiKeys.DELETE_TOPICS.latestVersion())
                .thenApply(response -> Errors.forCode(response.responses().find(topic).errorCode()));
    }

    /** Begins a deletion, and pauses the controller before it receives the coordinator's response that no branch is prepared. */
    private CompletableFuture<Errors> deleteUpToTheCheck(String topic) {
        cluster.privateRequestFilter = request -> {
            if (request.from() == 1 && request.api() == PrivateApiKey.COORDINATE_TRANSACTIONS) {
                cluster.world.execute(cluster.node(1)::hang);
            }
            return true;
        };
        CompletableFuture<Errors> deletion = delete(topic);
        cluster.world.advance(100);
        cluster.privateRequestFilter = request -> true;
        assertThat(cluster.node(1).isResponsive()).isFalse();
        return deletion;
    }

    private boolean isStored(String topic) {
        return cluster.store.load().topics().stream().anyMatch(row -> row.name().equals(topic));
    }

    @ParameterizedTest
    @ValueSource(strings = {TOPIC, TransactionTopic.NAME})
    void noBranchIsPreparedBetweenTheCheckAndTheDeletion(String deleted) {
        SimBranch branch = beginWithRecord(2);
        CompletableFuture<Errors> deletion = deleteUpToTheCheck(deleted);

        assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.UNAVAILABLE);

        cluster.node(1).resume();
        assertThat(await(deletion)).isEqualTo(Errors.NONE);
        assertThat(prepare(branch, 2)).isNotEqualTo(XaAnswer.OK);
    }

    @Test
    void aCoordinatorThatHasNotReadTheDeletionPreparesNothing() {
        SimBranch branch = beginWithRecord(2);
        CompletableFuture<Errors> deletion = deleteUpToTheCheck(TOPIC);
        cluster.node(2).setStoreUnreachable(true);
        cluster.node(3).setStoreUnreachable(true);
        cluster.node(1).resume();
        cluster.world.advance(100);
        assertThat(isStored(TOPIC)).isFalse();

        assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.UNAVAILABLE);

        cluster.nodes.forEach(node -> node.setStoreUnreachable(false));
        assertThat(await(deletion)).isEqualTo(Errors.NONE);
        advance(1_000);
        assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.ROLLED_BACK);
    }

    @Test
    void aCoordinatorThatCannotReadTheMarkDelaysTheDeletion() {
        SimBranch branch = beginWithRecord(2);
        cluster.node(2).setStoreUnreachable(true);

        assertThat(await(delete(TOPIC))).isEqualTo(Errors.NOT_CONTROLLER);

        assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.OK);
    }

    /** Admin repeats a deletion only after NOT_CONTROLLER. */
    @Test
    void aCoordinatorThatMovesDuringTheCheckDelaysTheDeletion() {
        beginWithRecord(2);
        cluster.privateRequestFilter = request -> {
            if (request.api() == PrivateApiKey.COORDINATE_TRANSACTIONS) {
                cluster.privateRequestFilter = any -> true;
                cluster.node(1).sendRequest(SimAdmin.reassignment(TransactionTopic.NAME, List.of(3)));
            }
            return true;
        };

        assertThat(await(delete(TOPIC))).isEqualTo(Errors.NOT_CONTROLLER);
    }

    @Test
    void aRefusedDeletionLeavesTheTopicUsable() {
        SimBranch branch = beginWithRecord(2);
        assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.OK);

        assertThat(await(delete(TOPIC))).isEqualTo(Errors.POLICY_VIOLATION);

        assertThat(await(branch.request(cluster.node(2), BranchAction.COMMIT))).isEqualTo(XaAnswer.OK);
        advance(400);
        assertThat(prepare(beginWithRecord(2), 2)).isEqualTo(XaAnswer.OK);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOperatorCompletesTheBranchThroughAnotherBrokerBeforeTheDeletion(boolean commit) {
        SimBranch branch = beginWithRecord(2);
        assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.OK);

        BranchCoordinator otherBroker = cluster.node(1).broker().transactions().branches();
        assertThat(await(otherBroker.completeHeuristically(branch.identity(), commit))).isEqualTo(XaAnswer.OK);

        advance(400);
        assertThat(topics.leader(TOPIC).lastStableOffset()).as("the record and its marker").isEqualTo(2);
        assertThat(topics.leader(TOPIC).log().abortedTransactions(0, 2)).hasSize(commit ? 0 : 1);
        assertThat(await(delete(TOPIC))).isEqualTo(Errors.NONE);
    }

    @Test
    void theNextControllerEndsTheDeletionOfADeadOne() {
        SimBranch branch = beginWithRecord(2);
        deleteUpToTheCheck(TOPIC);

        cluster.node(1).kill();
        cluster.world.advance(5_000);

        assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.OK);
        assertThat(isStored(TOPIC)).isTrue();
    }

    @Test
    void aReplacedControllerDoesNotCompleteItsDeletion() {
        SimBranch branch = beginWithRecord(2);
        CompletableFuture<Errors> deletion = deleteUpToTheCheck(TOPIC);
        cluster.world.advance(5_000);
        assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.OK);

        cluster.node(1).resume();

        assertThat(await(deletion)).isNotEqualTo(Errors.NONE);
        assertThat(isStored(TOPIC)).isTrue();
    }

    /** The branch promises nothing about the records that it has consumed, so its offset does not keep their topic. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBranchCommitsAfterTheDeletionOfAConsumedTopicAndTheNextTopicInheritsNoOffset(boolean isPreparedFirst) {
        topics.create(OffsetsTopic.NAME, 3, 2);
        topics.create("input", 3);
        SimBranch branch = beginWithRecord(2);
        assertThat(await(branch.commitOffset(cluster.node(3), "group", "input", 7))).isEqualTo(Errors.NONE);
        if (isPreparedFirst) {
            assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.OK);
        }
        CompletableFuture<Errors> deletion = deleteUpToTheCheck("input");
        assertThat(prepare(branch, 2)).isEqualTo(XaAnswer.OK);
        cluster.node(1).resume();
        assertThat(await(deletion)).isEqualTo(Errors.NONE);
        topics.create("input", 3);

        assertThat(await(branch.request(cluster.node(2), BranchAction.COMMIT))).isEqualTo(XaAnswer.OK);

        advance(1_000);
        assertThat(topics.leader(TOPIC).lastStableOffset()).as("the record and its marker").isEqualTo(2);
        OffsetFetchRequestData fetch = new OffsetFetchRequestData().setGroupId("group").setRequireStable(true)
                .setTopics(List.of(new OffsetFetchRequestTopic().setName("input").setPartitionIndexes(List.of(0))));
        OffsetFetchResponseData response = (OffsetFetchResponseData) await(cluster.node(3).serve(-1, ApiKeys.OFFSET_FETCH, (short) 7, fetch));
        assertThat(response.topics().get(0).partitions().get(0)).extracting("errorCode", "committedOffset").containsExactly((short) 0, -1L);
    }

    @Test
    void aCoordinatorGetsTheReleasedRequestWhileABrokerOfRelease04IsRegistered() {
        cluster.store.register(new Member(4, cluster.store.newIncarnation(4, 0), 0, Member.State.STOPPED, List.of(), null, 5));
        cluster.world.advance(1_000);
        List<ApiMessage> queries = new ArrayList<>();
        cluster.privateRequestFilter = request -> request.api() != PrivateApiKey.COORDINATE_TRANSACTIONS || queries.add(request.content());

        assertThat(await(delete(TOPIC))).isEqualTo(Errors.NONE);

        assertThat(queries).extracting(query -> ((CoordinateTransactionsRequestData) query).action()).containsExactly((byte) 1);
        assertThat(cluster.store.load().configs()).doesNotContainKey("deletion");
    }
}
