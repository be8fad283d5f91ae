package org.milena.broker.cluster;

import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.DELETE;
import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.SET;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Sends Kafka's admin requests to a simulated cluster; each takes one simulated second. Partition operations concern partition 0. */
record SimAdmin(SimCluster cluster) {

    <T> T ask(int broker, ApiMessage request, Class<T> type) {
        CompletableFuture<ApiMessage> response = cluster.node(broker).sendRequest(request);
        cluster.world.advance(1_000);
        assertThat(response).isCompleted();
        return type.cast(response.join());
    }

    private <T> T askController(ApiMessage request, Class<T> type) {
        return ask(cluster.controllerId(), request, type);
    }

    void set(ConfigResource.Type type, String resource, String key, String value) {
        set(type, resource, Collections.singletonMap(key, value));
    }

    /** A null value deletes its key. */
    void set(ConfigResource.Type type, String resource, Map<String, String> configs) {
        assertThat(askController(setting(type, resource, configs), IncrementalAlterConfigsResponseData.class).responses().get(0).errorMessage())
                .isNull();
    }

    static IncrementalAlterConfigsRequestData setting(ConfigResource.Type type, String resource, Map<String, String> configs) {
        AlterConfigsResource altered = new AlterConfigsResource().setResourceType(type.id()).setResourceName(resource);
        configs.forEach((key, value) ->
                altered.configs().add(new AlterableConfig().setName(key).setValue(value).setConfigOperation((value == null ? DELETE : SET).id())));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(altered);
        return request;
    }

    Errors reassign(String topic, Integer... replicas) {
        return alterReassignment(topic, List.of(replicas));
    }

    Errors cancelReassignment(String topic) {
        return alterReassignment(topic, null);
    }

    private Errors alterReassignment(String topic, List<Integer> replicas) {
        return Errors.forCode(askController(reassignment(topic, replicas), AlterPartitionReassignmentsResponseData.class).responses().get(0)
                .partitions().get(0).errorCode());
    }

    static AlterPartitionReassignmentsRequestData reassignment(String topic, List<Integer> replicas) {
        return new AlterPartitionReassignmentsRequestData().setTopics(List.of(
                new ReassignableTopic().setName(topic).setPartitions(List.of(new ReassignablePartition().setReplicas(replicas)))));
    }

    static DeleteRecordsRequestData deleteRecords(TopicPartition partition, long offset) {
        return new DeleteRecordsRequestData().setTimeoutMs(1_000).setTopics(List.of(new DeleteRecordsTopic().setName(partition.topic())
                .setPartitions(List.of(new DeleteRecordsPartition().setPartitionIndex(partition.partition()).setOffset(offset)))));
    }

    Errors electUncleanly(String topic) {
        return Errors.forCode(askController(uncleanElection(topic), ElectLeadersResponseData.class).replicaElectionResults().get(0)
                .partitionResult().get(0).errorCode());
    }

    static ElectLeadersRequestData uncleanElection(String topic) {
        ElectLeadersRequestData request = new ElectLeadersRequestData().setElectionType(ElectionType.UNCLEAN.value);
        request.topicPartitions().add(new ElectLeadersRequestData.TopicPartitions().setTopic(topic).setPartitions(List.of(0)));
        return request;
    }
}
