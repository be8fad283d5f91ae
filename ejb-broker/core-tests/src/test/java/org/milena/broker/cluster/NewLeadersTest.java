package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** Tests that a NOT_LEADER_OR_FOLLOWER response names the current leader, so that clients need no Metadata request (KIP-951). */
class NewLeadersTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    @BeforeEach
    void createTopicThatBrokerOneLeads() {
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        CreatableTopic topic = new CreatableTopic().setName("orders").setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setPartitionIndex(0).setBrokerIds(List.of(1, 2, 3)));
        request.topics().add(topic);
        cluster.node(1).sendRequest(request);
        cluster.world.advance(2_000);
        assertThat(partition(1).leader()).isEqualTo(1);
    }

    private PartitionImage partition(int broker) {
        return cluster.node(broker).image().topic("orders").partitions().get(0);
    }

    private CompletableFuture<ApiMessage> produce(int broker) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData().add(new TopicProduceData().setTopicId(cluster.node(broker).image().topic("orders").id()).setPartitionData(List.of(
                new PartitionProduceData().setIndex(0).setRecords(MemoryRecords.withRecords(Compression.NONE,
                        new SimpleRecord("a".getBytes(StandardCharsets.UTF_8)))))));
        return cluster.node(broker).sendRequest(request);
    }

    private static void assertNamesLeader(CompletableFuture<ApiMessage> future, int leader, int epoch) {
        ProduceResponseData response = (ProduceResponseData) future.getNow(null);
        PartitionProduceResponse partition = response.responses().iterator().next().partitionResponses().get(0);
        assertThat(partition.errorCode()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(partition.currentLeader().leaderId()).isEqualTo(leader);
        assertThat(partition.currentLeader().leaderEpoch()).isEqualTo(epoch);
        assertThat(response.nodeEndpoints()).containsExactly(
                new NodeEndpoint().setNodeId(leader).setHost("node-" + leader).setPort(9092).setRack(null));
    }

    @Test
    void aProduceResponseOfAFollowerNamesTheLeader() {
        CompletableFuture<ApiMessage> future = produce(2);
        cluster.world.advance(100);
        assertNamesLeader(future, 1, partition(1).leaderEpoch());
    }

    /** The response is sent while the broker is still applying the leader change. */
    @Test
    void aPendingProduceResponseNamesTheNewLeaderWhenTheLeaderShutsDown() {
        cluster.cut(1, 2);
        cluster.cut(1, 3);
        cluster.cut(2, 1);
        cluster.cut(3, 1);
        CompletableFuture<ApiMessage> future = produce(1);
        cluster.world.advance(100);
        assertThat(future).isNotDone();
        cluster.node(1).beginShutdown();
        cluster.world.advance(1_500);
        assertThat(partition(2).leader()).isEqualTo(2);
        assertNamesLeader(future, 2, partition(2).leaderEpoch());
    }

    @Test
    void aFetchResponseOfAFollowerNamesTheLeader() {
        FetchRequestData request = new FetchRequestData().setMaxBytes(1_000).setMinBytes(1).setSessionEpoch(-1);
        request.topics().add(new FetchTopic().setTopicId(cluster.node(2).image().topic("orders").id())
                .setPartitions(List.of(new FetchPartition().setPartition(0).setPartitionMaxBytes(1_000))));
        CompletableFuture<ApiMessage> future = cluster.node(2).sendRequest(request);
        cluster.world.advance(100);
        FetchResponseData response = (FetchResponseData) future.getNow(null);
        FetchResponseData.PartitionData partition = response.responses().get(0).partitions().get(0);
        assertThat(partition.errorCode()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(partition.currentLeader().leaderId()).isEqualTo(1);
        assertThat(partition.currentLeader().leaderEpoch()).isEqualTo(partition(1).leaderEpoch());
        assertThat(response.nodeEndpoints()).containsExactly(
                new FetchResponseData.NodeEndpoint().setNodeId(1).setHost("node-1").setPort(9092).setRack(null));
    }
}
