package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.message.BranchAction;
import org.milena.testing.Seeds;

/** Checks invariant 21: under the faults of {@link SimFaults}, a topic is deleted and re-created while XA branches write to it. */
class TopicDeletionSimulationTest {

    private static final String TOPIC = "orders";
    private static final int ROUNDS = 60;

    private final Map<String, Integer> events = new TreeMap<>();
    private Random random;
    private SimCluster cluster;
    private int branches;

    @Test
    void noTopicIsDeletedWithTheRecordsOfAPreparedBranch() {
        Seeds.forEach(3, 200, this::simulate);
        System.out.println("TopicDeletionSimulationTest: " + events);
        if (System.getProperty("seed") == null) {
            assertThat(events).containsKeys("vote OK", "vote UNAVAILABLE", "deletion NONE", "deletion POLICY_VIOLATION");
        }
    }

    private void simulate(Random seeded) {
        random = seeded;
        cluster = new SimCluster(random, 3, Map.of("transaction.state.log.num.partitions", "1"));
        new SimTopics(cluster).create(TransactionTopic.NAME, 2, 3, 1);
        SimFaults faults = new SimFaults(cluster, 1, false, this::advance);
        for (int round = 0; round < ROUNDS; round++) {
            faults.step();
            runBranch(true, faults::step);
            if (random.nextInt(6) == 0) {
                faults.repairAll();
                advance(1_000);
            }
        }
        faults.repairAll();
        for (int attempts = 0; !runBranch(false, () -> { }); attempts++) {
            Invariant.PROGRESS.check(attempts < 60, () -> "no branch is prepared after the faults have ended");
            advance(500);
        }
    }

    /** Returns whether the branch was prepared. */
    private boolean runBranch(boolean mayDelete, Runnable fault) {
        TopicImage topic = controller() == null ? null : controller().image().topic(TOPIC);
        if (topic == null) {
            create();
            return false;
        }
        SimBranch branch = new SimBranch("writer-" + branches++);
        if (atLeader(TransactionTopic.NAME, branch::init) != Errors.NONE
                || atLeader(TOPIC, leader -> branch.produce(leader, topic.id())) != Errors.NONE) {
            return false;
        }
        if (mayDelete) {
            cluster.world.schedule(random.nextInt(15), this::delete);
            advance(random.nextInt(25));
            fault.run();
        }
        XaAnswer vote = atLeader(TransactionTopic.NAME, coordinator -> branch.request(coordinator, BranchAction.PREPARE));
        events.merge("vote " + vote, 1, Integer::sum);
        advance(100);
        if (vote == XaAnswer.OK) {
            Invariant.PREPARED_RECORDS.check(isStored(topic.id()), () -> "the topic of a prepared branch was deleted");
        }
        // A rollback that fails leaves the branch in doubt, and the topic then stays for the rest of the run.
        atLeader(TransactionTopic.NAME, coordinator -> branch.request(coordinator, BranchAction.ROLLBACK));
        return vote == XaAnswer.OK;
    }

    private boolean isStored(Uuid topicId) {
        return cluster.store.load().topics().stream().anyMatch(row -> row.id().equals(topicId));
    }

    private void create() {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(5_000);
        request.topics().add(new CreatableTopic().setName(TOPIC).setNumPartitions(1).setReplicationFactor((short) (1 + random.nextInt(2))));
        if (controller() != null) {
            controller().topics.createTopics(request);
        }
        advance(300);
    }

    private void delete() {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTopics(List.of(new DeleteTopicState().setName(TOPIC)));
        if (controller() != null) {
            controller().topics.deleteTopics(request, ApiKeys.DELETE_TOPICS.latestVersion()).thenAccept(response ->
                    events.merge("deletion " + Errors.forCode(response.responses().find(TOPIC).errorCode()), 1, Integer::sum));
        }
    }

    /** Null while the controller is down or hung. */
    private SimNode controller() {
        SimNode controller = cluster.node(cluster.controllerId());
        return controller != null && controller.isResponsive() ? controller : null;
    }

    /** Sends a request to a broker that considers itself the leader. Returns null if there is none, or it does not respond in time. */
    private <T> T atLeader(String topic, Function<SimNode, CompletableFuture<T>> request) {
        List<SimNode> leaders = cluster.nodes.stream().filter(node -> node.isResponsive() && node.replicas.led(topic, 0) != null).toList();
        if (leaders.isEmpty()) {
            advance(500);
            return null;
        }
        CompletableFuture<T> response = request.apply(leaders.get(random.nextInt(leaders.size())));
        for (int waits = 0; waits < 500 && !response.isDone(); waits++) {
            advance(5);
        }
        return response.getNow(null);
    }

    private void advance(long ms) {
        cluster.nodes.stream().filter(SimNode::isResponsive).forEach(SimNode::serveFlushes);
        cluster.world.advance(ms);
    }
}
