package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.HeldReplica;

/** Tests the deletion of a topic while one of its replicas is offline. */
class MissedDeletionTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    /** A broker that is not the controller, so that killing it causes no controller failover. */
    private SimNode nonController() {
        return cluster.node(controller().id % 3 + 1);
    }

    @SuppressWarnings("unchecked")
    private <T extends ApiMessage> T sendToController(ApiMessage request) {
        CompletableFuture<ApiMessage> response = controller().sendRequest(request);
        cluster.world.advance(1_000);
        return (T) response.join();
    }

    private Uuid create(int replicas) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) replicas));
        CreateTopicsResponseData response = sendToController(request);
        assertThat(response.topics().iterator().next().errorCode()).isZero();
        return response.topics().iterator().next().topicId();
    }

    private void delete() {
        DeleteTopicsResponseData response = sendToController(new DeleteTopicsRequestData().setTimeoutMs(10_000)
                .setTopics(List.of(new DeleteTopicState().setName("orders"))));
        assertThat(response.responses().iterator().next().errorCode()).isZero();
    }

    private void produce(int records) {
        for (int i = 0; i < records; i++) {
            cluster.node(controller().image().topic("orders").partitions().get(0).leader()).replicas.partition("orders", 0).append(
                    MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, -1, error -> { });
        }
        cluster.world.advance(500);
    }

    @Test
    void theLogIsDeletedWhenTheBrokerRestarts() {
        cluster.world.advance(2_000);
        Uuid id = create(3);
        produce(3);
        SimNode offline = nonController();
        offline.kill();
        cluster.world.advance(5_000);
        delete();
        cluster.world.advance(5_000);
        assertThat(controller().deletedTopicIds()).as("the deletion is remembered for the offline broker").containsExactly(id);
        SimNode oldController = controller();
        oldController.kill(); // The next controller does not know which brokers have deleted their logs.
        cluster.world.advance(5_000);
        oldController.start();
        cluster.world.advance(5_000);
        assertThat(controller().deletedTopicIds()).containsExactly(id);
        offline.start();
        assertThat(offline.replicas.held()).isEmpty();
        cluster.world.advance(5_000);
        assertThat(controller().deletedTopicIds()).as("all replicas are deleted").isEmpty();
    }

    @Test
    void aRecreatedTopicDoesNotInheritTheOldLog() {
        cluster.world.advance(2_000);
        create(3);
        produce(5);
        SimNode offline = nonController();
        offline.kill();
        cluster.world.advance(5_000);
        delete();
        Uuid newId = create(2);
        produce(2);
        offline.start();
        cluster.world.advance(5_000);
        assertThat(offline.replicas.held()).isEmpty();
        AlterPartitionReassignmentsRequestData reassignment = new AlterPartitionReassignmentsRequestData().setTimeoutMs(10_000);
        reassignment.topics().add(new ReassignableTopic().setName("orders").setPartitions(List.of(new ReassignablePartition().setReplicas(
                List.of(1, 2, 3)))));
        sendToController(reassignment);
        cluster.world.advance(5_000);
        assertThat(offline.replicas.held()).extracting(HeldReplica::topicId).containsExactly(newId);
        assertThat(offline.log(new TopicPartition("orders", 0)).logEndOffset()).isEqualTo(2);
        assertThat(controller().image().topic("orders").partitions().get(0).isr()).hasSize(3);
    }
}
