package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** Tests topics while one broker is offline, for example during a restart: they can still be created with the full replication factor. */
class TopicsWithOfflineBrokerTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    @SuppressWarnings("unchecked")
    private <T extends ApiMessage> T sendToController(ApiMessage request) {
        CompletableFuture<ApiMessage> response = controller().sendRequest(request);
        cluster.world.advance(1_000);
        return (T) response.join();
    }

    private CreatableTopicResult create(CreatableTopic topic) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(topic);
        CreateTopicsResponseData response = sendToController(request);
        return response.topics().iterator().next();
    }

    private List<PartitionImage> partitions() {
        return controller().image().topic("orders").partitions();
    }

    private static CreatableTopic assignedTo(String name, Integer... brokers) {
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setPartitionIndex(0).setBrokerIds(List.of(brokers)));
        topic.configs().add(new CreatableTopicConfig().setName("min.insync.replicas").setValue("2"));
        return topic;
    }

    @Test
    void responsesNameEligibleLeaderReplicasAndWhyAnElectionFails() {
        cluster.world.advance(2_000);
        SimNode offline = cluster.node(controller().id % 3 + 1);
        create(assignedTo("pair", controller().id, offline.id));
        create(assignedTo("alone", offline.id));
        offline.kill();
        cluster.world.advance(5_000);
        DescribeTopicPartitionsResponseData described = sendToController(new DescribeTopicPartitionsRequestData().setTopics(List.of(
                new DescribeTopicPartitionsRequestData.TopicRequest().setName("pair"))));
        assertThat(described.topics().find("pair").partitions().get(0)).satisfies(pair -> {
            assertThat(pair.isrNodes()).containsExactly(controller().id);
            assertThat(pair.eligibleLeaderReplicas()).containsExactly(offline.id);
        });
        ElectLeadersResponseData elected = sendToController(new ElectLeadersRequestData().setTopicPartitions(null));
        assertThat(elected.replicaElectionResults()).singleElement().satisfies(result ->
                assertThat(result.partitionResult().get(0).errorMessage()).isEqualTo("No eligible replica of alone-0 is online."));
    }

    @Test
    void anOfflineBrokerIsAssignedReplicasAndCatchesUpAfterItsRestart() {
        cluster.world.advance(2_000);
        SimNode offline = cluster.node(controller().id % 3 + 1);
        offline.kill();
        cluster.world.advance(5_000);
        assertThat(create(new CreatableTopic().setName("orders").setNumPartitions(2).setReplicationFactor((short) 3)).errorMessage()).isNull();
        CreatePartitionsRequestData addPartitions = new CreatePartitionsRequestData().setTimeoutMs(10_000);
        addPartitions.topics().add(new CreatePartitionsTopic().setName("orders").setCount(3).setAssignments(null));
        CreatePartitionsResponseData response = sendToController(addPartitions);
        assertThat(response.results().get(0).errorMessage()).isNull();
        assertThat(partitions()).hasSize(3).allSatisfy(partition -> {
            assertThat(partition.replicas()).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(partition.isr()).hasSize(2).doesNotContain(offline.id).contains(partition.leader());
        });
        CompletableFuture<Void> sent = new CompletableFuture<>();
        cluster.node(partitions().get(0).leader()).replicas.partition("orders", 0).append(
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, -1, error ->
                        sent.complete(null));
        cluster.world.advance(100);
        assertThat(sent).as("the append does not wait for the offline broker").isCompleted();
        assertThat(create(assignedTo("bills", offline.id)).errorMessage())
                .isEqualTo("All brokers specified in the manual partition assignment for partition 0 are fenced or in controlled shutdown.");
        assertThat(create(new CreatableTopic().setName("bills").setNumPartitions(1).setReplicationFactor((short) 4)).errorMessage())
                .endsWith("because only 3 broker(s) are registered.");
        offline.start();
        cluster.world.advance(5_000);
        assertThat(partitions()).allSatisfy(partition -> assertThat(partition.isr()).hasSize(3));
    }
}
