package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.controller.AdminFixture;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.Logged;

/** The controller states that the brokers of a simulated cluster pass through, as an operator reads them in the log. */
class ControllerTransitionsTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private SimNode controller;
    private SimNode follower;
    private Logged log;

    @BeforeEach
    void electAController() {
        cluster.world.advance(2_000);
        controller = cluster.node(cluster.store.view().controller());
        follower = cluster.node(controller.id % 3 + 1);
        log = new Logged("org.milena.broker.controller");
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    private List<String> statesOf(SimNode node) {
        return log.messages().stream().filter(message -> message.startsWith("Controller state of broker " + node.id + " changes"))
                .map(message -> message.replaceFirst(".*? to (\\w+).*", "$1")).toList();
    }

    private void createTopic() {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(AdminFixture.topic("orders", 1));
        controller.topics.createTopics(request);
        cluster.world.advance(2_000);
    }

    @Test
    void aHealthyClusterHasNoTransitions() {
        createTopic();
        assertThat(follower.image().topic("orders")).isNotNull();
        assertThat(cluster.nodes).allSatisfy(node -> assertThat(statesOf(node)).isEmpty());
    }

    @Test
    void oneFollowerReplacesAFailedController() {
        controller.kill();
        cluster.world.advance(10_000);
        assertThat(cluster.nodes).filteredOn(SimNode::isResponsive).extracting(this::statesOf)
                .containsExactlyInAnyOrder(List.of("Active"), List.of("Follower"));
    }

    @Test
    void theControllerRepairsARollbackAndBeginsANewEpoch() {
        InMemoryMetadataStore backup = cluster.store.copy();
        createTopic();
        cluster.store.goBackTo(backup);
        cluster.world.advance(5_000);
        assertThat(statesOf(controller)).containsExactly("Recovering", "Resigned", "Active");
        assertThat(statesOf(follower)).endsWith("Follower").doesNotContain("Active", "Unattached");
    }

    @Test
    void creationsThatAControllerChangeInterruptsFailWithNotController() {
        SimTopics topics = new SimTopics(cluster);
        topics.create("grown", follower.id);
        cluster.cut(follower.id, controller.id); // The controller does not learn that the logs exist.
        CreatableTopic topic = AdminFixture.topic("orders", -1);
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(List.of(follower.id)));
        CreateTopicsRequestData newTopic = new CreateTopicsRequestData().setTimeoutMs(60_000);
        newTopic.topics().add(topic);
        CreatePartitionsRequestData newPartition = new CreatePartitionsRequestData().setTimeoutMs(60_000);
        newPartition.topics().add(new CreatePartitionsTopic().setName("grown").setCount(2)
                .setAssignments(List.of(new CreatePartitionsAssignment().setBrokerIds(List.of(follower.id)))));
        var created = controller.topics.createTopics(newTopic);
        var grown = controller.topics.createPartitions(newPartition);
        cluster.world.advance(100);

        controller.hang();
        cluster.world.advance(10_000);
        controller.resume();
        cluster.world.advance(2_000);

        assertThat(Errors.forCode(cluster.world.get(created).topics().find("orders").errorCode())).isEqualTo(Errors.NOT_CONTROLLER);
        assertThat(Errors.forCode(cluster.world.get(grown).results().get(0).errorCode())).isEqualTo(Errors.NOT_CONTROLLER);
        cluster.heal();
        cluster.world.advance(5_000);
        assertThat(topics.state("orders").leader()).as("the next controller completes the creation").isEqualTo(follower.id);
        assertThat(topics.controller().image().topic("grown").partitions()).hasSize(2);
    }
}
