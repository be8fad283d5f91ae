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
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** Tests the responses that one of three brokers gives to clients about itself and the other brokers. */
class ClusterResponsesTest {

    private static final String REPLICATED = "replicated";
    private static final String SINGLE = "single";

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    /** Creates a topic with one unreplicated partition on each broker, and a topic with a single partition that is replicated on all brokers. */
    @BeforeEach
    void start() {
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(topic(SINGLE, List.of(1), List.of(2), List.of(3)));
        request.topics().add(topic(REPLICATED, List.of(1, 2, 3)));
        CreateTopicsResponseData response = send(1, request, CreateTopicsResponseData.class);
        assertThat(response.topics()).hasSize(2).allMatch(topic -> topic.errorCode() == 0);
        cluster.world.advance(1_000);
    }

    @SafeVarargs
    private static CreatableTopic topic(String name, List<Integer>... replicas) {
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
        for (int i = 0; i < replicas.length; i++) {
            topic.assignments().add(new CreatableReplicaAssignment().setPartitionIndex(i).setBrokerIds(replicas[i]));
        }
        return topic;
    }

    private <T extends ApiMessage> T send(int broker, ApiMessage request, Class<T> responseType) {
        CompletableFuture<ApiMessage> response = cluster.node(broker).sendRequest(request);
        cluster.world.advance(100);
        return responseType.cast(response.getNow(null));
    }

    private PartitionImage replicated(int broker) {
        return cluster.node(broker).image().topic(REPLICATED).partitions().get(0);
    }

    @Test
    void allBrokersAreListed() {
        DescribeClusterResponseData described = send(2, new DescribeClusterRequestData(), DescribeClusterResponseData.class);
        assertThat(described.brokers()).extracting(each -> each.brokerId()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(described.controllerId()).isEqualTo(cluster.node(3).image().controllerId()).isPositive();
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        assertThat(send(2, new DescribeClusterRequestData(), DescribeClusterResponseData.class).brokers()).extracting(each -> each.brokerId())
                .containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void replicasOfADeadBrokerAreListedAsOffline() {
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        MetadataResponseData metadata = send(1, new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(SINGLE),
                new MetadataRequestTopic().setName(REPLICATED))), MetadataResponseData.class);
        assertThat(metadata.topics().find(SINGLE).partitions()).extracting(p -> p.leaderId()).containsExactly(1, 2, -1);
        assertThat(metadata.topics().find(SINGLE).partitions().get(2).errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
        assertThat(metadata.topics().find(SINGLE).partitions().get(2).offlineReplicas()).containsExactly(3);
        assertThat(metadata.topics().find(REPLICATED).partitions().get(0).offlineReplicas()).containsExactly(3);
        assertThat(metadata.topics().find(REPLICATED).partitions().get(0).errorCode()).isZero();
        DescribeTopicPartitionsResponseData described = send(1, new DescribeTopicPartitionsRequestData().setTopics(List.of(
                new TopicRequest().setName(REPLICATED), new TopicRequest().setName(SINGLE))), DescribeTopicPartitionsResponseData.class);
        assertThat(described.topics().find(REPLICATED).partitions().get(0).offlineReplicas()).containsExactly(3);
        assertThat(described.topics().find(SINGLE).partitions().get(2).offlineReplicas()).containsExactly(3);
        assertThat(described.topics().find(SINGLE).partitions().get(2).leaderId()).isEqualTo(-1);
    }

    /** The broker that gets the requests has no replica of the first partition, and is a follower of the second. */
    @Test
    void partitionRequestsToANonLeaderAreRejected() {
        int follower = replicated(1).leader() == 1 ? 2 : 1;
        for (String topic : List.of(SINGLE, REPLICATED)) {
            int partition = topic.equals(REPLICATED) ? 0 : 2;
            short notLeader = Errors.NOT_LEADER_OR_FOLLOWER.code();
            assertThat(latestOffset(follower, topic, partition).errorCode()).as(topic).isEqualTo(notLeader);
            OffsetForLeaderEpochRequestData epochs = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
            epochs.topics().add(new OffsetForLeaderTopic().setTopic(topic).setPartitions(List.of(
                    new OffsetForLeaderPartition().setPartition(partition).setLeaderEpoch(0))));
            assertThat(send(follower, epochs, OffsetForLeaderEpochResponseData.class).topics().find(topic).partitions().get(0).errorCode())
                    .isEqualTo(notLeader);
            DescribeProducersRequestData producers = new DescribeProducersRequestData();
            producers.topics().add(new DescribeProducersRequestData.TopicRequest().setName(topic).setPartitionIndexes(List.of(partition)));
            DescribeProducersResponseData described = send(follower, producers, DescribeProducersResponseData.class);
            boolean isFollowed = topic.equals(REPLICATED); // As in Kafka, a follower describes its producers.
            assertThat(described.topics().get(0).partitions().get(0).errorCode()).isEqualTo(isFollowed ? Errors.NONE.code() : notLeader);
            assertThat(described.topics().get(0).partitions().get(0).errorMessage())
                    .isEqualTo(isFollowed ? null : "Partition " + topic + "-" + partition + " has no leader on this broker");
            DeleteRecordsRequestData deletion = new DeleteRecordsRequestData().setTimeoutMs(1_000).setTopics(List.of(
                    new DeleteRecordsTopic().setName(topic).setPartitions(List.of(
                            new DeleteRecordsPartition().setPartitionIndex(partition).setOffset(0)))));
            assertThat(send(follower, deletion, DeleteRecordsResponseData.class).topics().find(topic).partitions().find(partition).errorCode())
                    .isEqualTo(notLeader);
        }
    }

    private ListOffsetsPartitionResponse latestOffset(int broker, String topic, int partition) {
        return send(broker, latestOffset(topic, partition), ListOffsetsResponseData.class).topics().get(0).partitions().get(0);
    }

    private static ListOffsetsRequestData latestOffset(String topic, int partition) {
        return new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(new ListOffsetsTopic().setName(topic).setPartitions(List.of(
                new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(-1)))));
    }

    /** Clients send DescribeConfigs for a broker to that broker. */
    @Test
    void aBrokerDescribesOnlyItsOwnConfigs() {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setResources(List.of(
                new DescribeConfigsResource().setResourceType((byte) 4).setResourceName("2")));
        assertThat(send(2, request, DescribeConfigsResponseData.class).results().get(0).configs()).isNotEmpty();
        assertThat(send(1, request, DescribeConfigsResponseData.class).results().get(0).errorMessage())
                .isEqualTo("Unexpected broker id, expected 1 or empty string, but received 2");
    }

    /** When the leader dies, the followers have the record but do not know yet that it is committed (KIP-207). */
    @Test
    void aNewLeaderReturnsNoLatestOffsetUntilItsHighWatermarkHasCaughtUp() {
        int oldLeader = replicated(1).leader();
        CompletableFuture<Void> sent = new CompletableFuture<>();
        cluster.node(oldLeader).replicas.partition(REPLICATED, 0).append(MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord("a".getBytes(StandardCharsets.UTF_8))).buffer(), AppendOrigin.CLIENT, -1, error -> sent.complete(null));
        while (!sent.isDone()) {
            cluster.world.advance(1);
        }
        List<SimNode> survivors = cluster.nodes.stream().filter(node -> node.id != oldLeader).toList();
        cluster.node(oldLeader).kill();
        SimNode leader = null;
        for (int i = 0; i < 10_000 && leader == null; i++) {
            cluster.world.advance(1);
            leader = survivors.stream().filter(node -> node.replicas.led(REPLICATED, 0) != null).findAny().orElse(null);
        }
        assertThat(leader).isNotNull();
        CompletableFuture<ApiMessage> early = leader.sendRequest(latestOffset(REPLICATED, 0));
        CompletableFuture<ApiMessage> earlyOldVersion = leader.serve(-1, ApiKeys.LIST_OFFSETS, (short) 4, latestOffset(REPLICATED, 0));
        cluster.world.advance(0);
        assertThat(error(early)).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
        assertThat(error(earlyOldVersion)).isEqualTo(Errors.LEADER_NOT_AVAILABLE);
        cluster.world.advance(5_000);
        assertThat(latestOffset(leader.id, REPLICATED, 0).offset()).isEqualTo(1);
    }

    private static Errors error(CompletableFuture<ApiMessage> response) {
        return Errors.forCode(((ListOffsetsResponseData) response.getNow(null)).topics().get(0).partitions().get(0).errorCode());
    }
}
