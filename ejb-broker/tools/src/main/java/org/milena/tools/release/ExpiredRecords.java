package org.milena.tools.release;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.milena.client.AdminConnection;
import org.milena.client.ClientException;
import org.milena.tools.common.Connections;
import org.milena.tools.common.HostPort;
import org.milena.tools.common.ToolException;

/** Counts the records of topics before a time, by the offsets that their leaders report. */
record ExpiredRecords(Connections connections, MetadataResponseData metadata) {

    private static final short LIST_OFFSETS_VERSION = 7;
    private static final long NO_SUCH_RECORD = -1;

    /** A topic with an unavailable partition is missing from the result. */
    Map<String, Long> count(Map<String, Long> cutoffsMs) {
        Map<TopicPartition, Long> counts = new HashMap<>();
        for (MetadataResponseBroker leader : metadata.brokers()) {
            counts.putAll(countOn(leader, cutoffsMs));
        }
        Map<String, Long> totals = new HashMap<>();
        for (MetadataResponseTopic topic : metadata.topics()) {
            List<Long> partitions = topic.partitions().stream()
                    .map(partition -> counts.get(new TopicPartition(topic.name(), partition.partitionIndex()))).toList();
            if (partitions.stream().allMatch(Objects::nonNull)) {
                totals.put(topic.name(), partitions.stream().mapToLong(Long::longValue).sum());
            }
        }
        return totals;
    }

    private Map<TopicPartition, Long> countOn(MetadataResponseBroker leader, Map<String, Long> cutoffsMs) {
        List<MetadataResponseTopic> topics = metadata.topics().stream().filter(topic -> cutoffsMs.containsKey(topic.name())).toList();
        try (AdminConnection broker = connections.open(new HostPort(leader.host(), leader.port()))) {
            Map<TopicPartition, Long> starts = offsets(broker, request(leader, topics, topic -> ListOffsetsRequest.EARLIEST_TIMESTAMP));
            Map<TopicPartition, Long> ends = offsets(broker, request(leader, topics, topic -> ListOffsetsRequest.LATEST_TIMESTAMP));
            Map<TopicPartition, Long> counts = offsets(broker, request(leader, topics, cutoffsMs::get));
            counts.keySet().retainAll(starts.keySet());
            counts.keySet().retainAll(ends.keySet());
            counts.replaceAll((partition, firstKept) ->
                    Math.max(0, (firstKept == NO_SUCH_RECORD ? ends.get(partition) : firstKept) - starts.get(partition)));
            return counts;
        } catch (ToolException | ClientException unavailable) {
            return Map.of();
        }
    }

    private static ListOffsetsRequestData request(MetadataResponseBroker leader, List<MetadataResponseTopic> topics, ToLongFunction<String> time) {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID);
        for (MetadataResponseTopic topic : topics) {
            long timestamp = time.applyAsLong(topic.name());
            List<ListOffsetsPartition> led = topic.partitions().stream().filter(partition -> partition.leaderId() == leader.nodeId())
                    .map(partition -> new ListOffsetsPartition().setPartitionIndex(partition.partitionIndex()).setTimestamp(timestamp)).toList();
            request.topics().add(new ListOffsetsTopic().setName(topic.name()).setPartitions(led));
        }
        return request;
    }

    private static Map<TopicPartition, Long> offsets(AdminConnection broker, ListOffsetsRequestData request) throws ClientException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        ListOffsetsResponseData response = (ListOffsetsResponseData) broker.call(ApiKeys.LIST_OFFSETS, LIST_OFFSETS_VERSION, request);
        for (ListOffsetsTopicResponse topic : response.topics()) {
            topic.partitions().stream().filter(partition -> partition.errorCode() == Errors.NONE.code())
                    .forEach(partition -> offsets.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset()));
        }
        return offsets;
    }
}
