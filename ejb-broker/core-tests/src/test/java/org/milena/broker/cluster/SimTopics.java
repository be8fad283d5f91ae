package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.Partition;

/**
 * Creates topics in a simulated cluster and writes to their partition 0, for tests of a single scenario. It calls the controller and the leader
 * directly, bypassing the simulated network. Creating, deleting and writing advance the time by a fixed amount, and then assert success.
 */
record SimTopics(SimCluster cluster) {

    SimNode controller() {
        return cluster.node(cluster.controllerId());
    }

    /** Creates all topics with one request. */
    void create(List<CreatableTopic> topics) {
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().addAll(topics);
        CompletableFuture<CreateTopicsResponseData> response = controller().topics.createTopics(request);
        cluster.world.advance(1_000);
        assertThat(cluster.world.get(response).topics()).allMatch(topic -> topic.errorCode() == Errors.NONE.code());
    }

    void create(String name, Integer... replicas) {
        create(name, Map.of(), replicas);
    }

    /** Creates a topic with one partition on the given brokers. */
    void create(String name, Map<String, String> configs, Integer... replicas) {
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
        configs.forEach((key, value) -> topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(List.of(replicas)));
        create(List.of(topic));
    }

    /** The state of partition 0 in the controller's metadata. */
    PartitionImage state(String topic) {
        return controller().image().topic(topic).partitions().get(0);
    }

    Partition leader(String topic) {
        return cluster.node(state(topic).leader()).replicas.partition(topic, 0);
    }

    void delete(String topic) {
        controller().topics.deleteTopics(new DeleteTopicsRequestData().setTimeoutMs(10_000)
                .setTopics(List.of(new DeleteTopicState().setName(topic))), ApiKeys.DELETE_TOPICS.latestVersion());
        cluster.world.advance(1_000);
        assertThat(controller().image().topic(topic)).isNull();
    }

    /** Requests a reassignment of partition 0. Neither advances the time nor checks the response. */
    void reassign(String topic, Integer... replicas) {
        controller().topics.alterPartitionReassignments(new AlterPartitionReassignmentsRequestData().setTopics(List.of(new ReassignableTopic()
                .setName(topic).setPartitions(List.of(new ReassignablePartition().setReplicas(List.of(replicas)))))));
    }

    /** Appends a record, and asserts that it is committed within 200 ms. */
    void write(String topic, String value) {
        write(topic, new SimpleRecord(Utils.utf8(value)));
    }

    /** Appends a batch, and asserts that it is committed within 200 ms. */
    void write(String topic, SimpleRecord... batch) {
        Partition leader = leader(topic);
        leader.append(MemoryRecords.withRecords(Compression.NONE, batch).buffer(), AppendOrigin.CLIENT, -1, error -> { });
        cluster.world.advance(200);
        assertThat(leader.highWatermark()).isEqualTo(leader.log().logEndOffset());
    }

    /** The values in partition 0 below the leader's high watermark. */
    Collection<String> read(String topic) {
        return LogEntry.values(leader(topic).log(), leader(topic).highWatermark()).values();
    }
}
