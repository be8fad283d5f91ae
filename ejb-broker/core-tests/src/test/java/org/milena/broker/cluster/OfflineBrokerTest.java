package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.TopicOperations.ReplicaPlan;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** A broker that is registered but offline still belongs to the cluster. */
class OfflineBrokerTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private final SimTopics topics = new SimTopics(cluster);
    private final SimAdmin admin = new SimAdmin(cluster);

    @BeforeEach
    void stopBroker3() {
        cluster.world.advance(2_000);
        cluster.node(3).beginShutdown();
        cluster.world.advance(1_000);
        cluster.node(3).kill();
        cluster.world.advance(1_000);
    }

    private void startBroker3() {
        cluster.node(3).start();
        cluster.world.advance(5_000);
    }

    @Test
    void newTopicsGetTheFullDefaultReplicationFactor() {
        topics.create(List.of(new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) -1)));
        CompletableFuture<TopicImage> offsets = cluster.node(topics.controller().id % 2 + 1).topics.internalTopic("__consumer_offsets");
        cluster.world.advance(2_000);
        assertThat(offsets.join().partitions()).allSatisfy(partition -> assertThat(partition.replicas()).hasSize(3));
        assertThat(topics.state("orders").isr()).containsExactlyInAnyOrder(1, 2);
        startBroker3();
        assertThat(topics.state("orders").isr()).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void addingReplicasCountsIt() {
        topics.create("orders", 1);
        CompletionStage<ReplicaPlan> plan = cluster.node(2).operations().topics()
                .addReplicas(new Caller("anna", Caller.Origin.CONSOLE, null), List.of());
        cluster.world.advance(2_000);
        assertThat(plan.toCompletableFuture().join().replicationFactor()).isEqualTo(3);
        assertThat(topics.state("orders").isr()).containsExactlyInAnyOrder(1, 2);
        startBroker3();
        assertThat(topics.state("orders").isr()).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void aReassignmentToItCompletesWhenItReturns() {
        topics.create("orders", 1);
        topics.write("orders", "grüße");
        assertThat(admin.reassign("orders", 3)).isEqualTo(Errors.NONE);
        assertThat(topics.state("orders").reassignment().adding()).containsExactly(3);
        topics.write("orders", "안녕");
        startBroker3();
        assertThat(topics.state("orders").replicas()).containsExactly(3);
        assertThat(topics.read("orders")).containsExactly("grüße", "안녕");
    }

    @Test
    void describeClusterListsItAsFencedOnRequest() {
        assertThat(admin.ask(2, new DescribeClusterRequestData(), DescribeClusterResponseData.class).brokers())
                .extracting(DescribeClusterBroker::brokerId).containsExactly(1, 2);
        assertThat(admin.ask(2, new DescribeClusterRequestData().setIncludeFencedBrokers(true), DescribeClusterResponseData.class).brokers())
                .extracting(DescribeClusterBroker::brokerId, DescribeClusterBroker::host, DescribeClusterBroker::isFenced)
                .containsExactly(tuple(1, "node-1", false), tuple(2, "node-2", false), tuple(3, "node-3", true));
    }
}
