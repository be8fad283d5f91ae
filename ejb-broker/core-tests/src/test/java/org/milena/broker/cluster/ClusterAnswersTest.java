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

/** What clients are told by one of three brokers, about itself and the others. */
class ClusterAnswersTest {

    private static final String ALL = "replicated";
    private static final String ONE = "single";

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    /** Partition 0 of one topic is on broker 1, partition 1 on broker 2, partition 2 on broker 3; the other topic's only partition is on all. */
    @BeforeEach
    void start() {
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(topic(ONE, List.of(1), List.of(2), List.of(3)));
        request.topics().add(topic(ALL, List.of(1, 2, 3)));
        CreateTopicsResponseData answer = ask(1, request, CreateTopicsResponseData.class);
        assertThat(answer.topics()).hasSize(2).allMatch(topic -> topic.errorCode() == 0);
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

    private <T extends ApiMessage> T ask(int broker, ApiMessage request, Class<T> answer) {
        CompletableFuture<ApiMessage> asked = cluster.node(broker).ask(request);
        cluster.world.advance(100);
        return answer.cast(asked.getNow(null));
    }

    private PartitionImage replicated(int broker) {
        return cluster.node(broker).image().topic(ALL).partitions().get(0);
    }

    @Test
    void allBrokersAreListed() {
        DescribeClusterResponseData described = ask(2, new DescribeClusterRequestData(), DescribeClusterResponseData.class);
        assertThat(described.brokers()).extracting(each -> each.brokerId()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(described.controllerId()).isEqualTo(cluster.node(3).image().controllerId()).isPositive();
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        assertThat(ask(2, new DescribeClusterRequestData(), DescribeClusterResponseData.class).brokers()).extracting(each -> each.brokerId())
                .containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void replicasOfABrokerThatIsGoneAreOffline() {
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        MetadataResponseData metadata = ask(1, new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(ONE),
                new MetadataRequestTopic().setName(ALL))), MetadataResponseData.class);
        assertThat(metadata.topics().find(ONE).partitions()).extracting(p -> p.leaderId()).containsExactly(1, 2, -1);
        assertThat(metadata.topics().find(ONE).partitions().get(2).errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
        assertThat(metadata.topics().find(ONE).partitions().get(2).offlineReplicas()).containsExactly(3);
        assertThat(metadata.topics().find(ALL).partitions().get(0).offlineReplicas()).containsExactly(3);
        assertThat(metadata.topics().find(ALL).partitions().get(0).errorCode()).isZero();
        DescribeTopicPartitionsResponseData described = ask(1, new DescribeTopicPartitionsRequestData().setTopics(List.of(
                new TopicRequest().setName(ALL), new TopicRequest().setName(ONE))), DescribeTopicPartitionsResponseData.class);
        assertThat(described.topics().find(ALL).partitions().get(0).offlineReplicas()).containsExactly(3);
        assertThat(described.topics().find(ONE).partitions().get(2).offlineReplicas()).containsExactly(3);
        assertThat(described.topics().find(ONE).partitions().get(2).leaderId()).isEqualTo(-1);
    }

    /** Of the one topic it has no log, of the other a follower's. */
    @Test
    void onlyTheLeaderTellsOfAPartition() {
        int follower = replicated(1).leader() == 1 ? 2 : 1;
        for (String topic : List.of(ONE, ALL)) {
            int partition = topic.equals(ALL) ? 0 : 2;
            short not = Errors.NOT_LEADER_OR_FOLLOWER.code();
            assertThat(latest(follower, topic, partition).errorCode()).as(topic).isEqualTo(not);
            OffsetForLeaderEpochRequestData epochs = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
            epochs.topics().add(new OffsetForLeaderTopic().setTopic(topic).setPartitions(List.of(
                    new OffsetForLeaderPartition().setPartition(partition).setLeaderEpoch(0))));
            assertThat(ask(follower, epochs, OffsetForLeaderEpochResponseData.class).topics().find(topic).partitions().get(0).errorCode())
                    .isEqualTo(not);
            DescribeProducersRequestData producers = new DescribeProducersRequestData();
            producers.topics().add(new DescribeProducersRequestData.TopicRequest().setName(topic).setPartitionIndexes(List.of(partition)));
            DescribeProducersResponseData described = ask(follower, producers, DescribeProducersResponseData.class);
            assertThat(described.topics().get(0).partitions().get(0).errorCode()).isEqualTo(not);
            assertThat(described.topics().get(0).partitions().get(0).errorMessage())
                    .isEqualTo("Partition " + topic + "-" + partition + " has no leader on this broker");
            DeleteRecordsRequestData deletion = new DeleteRecordsRequestData().setTimeoutMs(1_000).setTopics(List.of(
                    new DeleteRecordsTopic().setName(topic).setPartitions(List.of(
                            new DeleteRecordsPartition().setPartitionIndex(partition).setOffset(0)))));
            assertThat(ask(follower, deletion, DeleteRecordsResponseData.class).topics().find(topic).partitions().find(partition).errorCode())
                    .isEqualTo(not);
        }
    }

    private ListOffsetsPartitionResponse latest(int broker, String topic, int partition) {
        return ask(broker, latest(topic, partition), ListOffsetsResponseData.class).topics().get(0).partitions().get(0);
    }

    private static ListOffsetsRequestData latest(String topic, int partition) {
        return new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(new ListOffsetsTopic().setName(topic).setPartitions(List.of(
                new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(-1)))));
    }

    /** Clients ask each broker for its own. */
    @Test
    void aBrokerTellsOnlyItsOwnSettings() {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setResources(List.of(
                new DescribeConfigsResource().setResourceType((byte) 4).setResourceName("2")));
        assertThat(ask(2, request, DescribeConfigsResponseData.class).results().get(0).configs()).isNotEmpty();
        assertThat(ask(1, request, DescribeConfigsResponseData.class).results().get(0).errorMessage())
                .isEqualTo("Unexpected broker id, expected 1 or empty string, but received 2");
    }

    /** The followers have the record, but have not heard yet that it is committed when the leader ends (KIP-207). */
    @Test
    void aNewLeaderTellsNoEndBeforeItKnowsWhatIsCommitted() {
        int first = replicated(1).leader();
        CompletableFuture<Void> sent = new CompletableFuture<>();
        cluster.node(first).replicas.partition(ALL, 0).append(MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord("a".getBytes(StandardCharsets.UTF_8))).buffer(), AppendOrigin.CLIENT, -1, error -> sent.complete(null));
        while (!sent.isDone()) {
            cluster.world.advance(1);
        }
        List<SimNode> left = cluster.nodes.stream().filter(node -> node.id != first).toList();
        cluster.node(first).kill();
        SimNode leader = null;
        for (int i = 0; i < 10_000 && leader == null; i++) {
            cluster.world.advance(1);
            leader = left.stream().filter(node -> node.replicas.led(ALL, 0) != null).findAny().orElse(null);
        }
        assertThat(leader).isNotNull();
        CompletableFuture<ApiMessage> early = leader.ask(latest(ALL, 0));
        CompletableFuture<ApiMessage> earlyAndOld = leader.serve(-1, ApiKeys.LIST_OFFSETS, (short) 4, latest(ALL, 0));
        cluster.world.advance(0);
        assertThat(error(early)).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
        assertThat(error(earlyAndOld)).isEqualTo(Errors.LEADER_NOT_AVAILABLE);
        cluster.world.advance(5_000);
        assertThat(latest(leader.id, ALL, 0).offset()).isEqualTo(1);
    }

    private static Errors error(CompletableFuture<ApiMessage> answer) {
        return Errors.forCode(((ListOffsetsResponseData) answer.getNow(null)).topics().get(0).partitions().get(0).errorCode());
    }
}
