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

/** A topic is deleted while one of the brokers that have it is away. */
class MissedDeletionTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.answers() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    /** One that is not the controller, so that others decide at once. */
    private SimNode other() {
        return cluster.node(controller().id % 3 + 1);
    }

    @SuppressWarnings("unchecked")
    private <T extends ApiMessage> T ask(ApiMessage request) {
        CompletableFuture<ApiMessage> answer = controller().ask(request);
        cluster.world.advance(1_000);
        return (T) answer.join();
    }

    private Uuid create(int replicas) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) replicas));
        CreateTopicsResponseData answer = ask(request);
        assertThat(answer.topics().iterator().next().errorCode()).isZero();
        return answer.topics().iterator().next().topicId();
    }

    private void delete() {
        DeleteTopicsResponseData answer = ask(new DeleteTopicsRequestData().setTimeoutMs(10_000)
                .setTopics(List.of(new DeleteTopicState().setName("orders"))));
        assertThat(answer.responses().iterator().next().errorCode()).isZero();
    }

    private void send(int records) {
        for (int i = 0; i < records; i++) {
            cluster.node(controller().image().topic("orders").partitions().get(0).leader()).replicas.partition("orders", 0).append(
                    MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, -1, error -> { });
        }
        cluster.world.advance(500);
    }

    @Test
    void itsLogGoesWhenThatBrokerIsBack() {
        cluster.world.advance(2_000);
        Uuid id = create(3);
        send(3);
        SimNode away = other();
        away.kill();
        cluster.world.advance(5_000);
        delete();
        cluster.world.advance(5_000);
        assertThat(controller().deleted()).as("remembered for the broker that is away").containsExactly(id);
        SimNode first = controller();
        first.kill(); // the next controller has not seen who had removed it
        cluster.world.advance(5_000);
        first.start();
        cluster.world.advance(5_000);
        assertThat(controller().deleted()).containsExactly(id);
        away.start();
        assertThat(away.replicas.held()).isEmpty();
        cluster.world.advance(5_000);
        assertThat(controller().deleted()).as("now nobody has any of it").isEmpty();
    }

    @Test
    void theNextTopicOfItsNameIsWholeThere() {
        cluster.world.advance(2_000);
        create(3);
        send(5);
        SimNode away = other();
        away.kill();
        cluster.world.advance(5_000);
        delete();
        Uuid next = create(2);
        send(2);
        away.start();
        cluster.world.advance(5_000);
        assertThat(away.replicas.held()).isEmpty();
        AlterPartitionReassignmentsRequestData everywhere = new AlterPartitionReassignmentsRequestData().setTimeoutMs(10_000);
        everywhere.topics().add(new ReassignableTopic().setName("orders").setPartitions(List.of(new ReassignablePartition().setReplicas(
                List.of(1, 2, 3)))));
        ask(everywhere);
        cluster.world.advance(5_000);
        assertThat(away.replicas.held()).extracting(HeldReplica::topicId).containsExactly(next);
        assertThat(away.log(new TopicPartition("orders", 0)).logEndOffset()).isEqualTo(2);
        assertThat(controller().image().topic("orders").partitions().get(0).isr()).hasSize(3);
    }
}
