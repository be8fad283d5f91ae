package org.milena.broker.handler.audit;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Kafka's requests that administer the broker, and what each changes. */
final class AuditedRequests {

    /** Clients send these all day; recorded when an operator does. */
    private static final Set<ApiKeys> ORDINARY_FOR_CLIENTS = EnumSet.of(ApiKeys.OFFSET_COMMIT, ApiKeys.INIT_PRODUCER_ID, ApiKeys.LEAVE_GROUP);

    /** Kafka Streams deletes what it has read of its topics with this ending, every half minute. */
    private static final String EMPTIED_BY_STREAMS = "-repartition";

    /** In an answer, instead of the name of a thing: the error holds for all. */
    private static final String EVERYTHING = "";

    /**
     * How to read a request and its response.
     *
     * @param asked    puts the things that are to change by name, with what is to become of each; nothing when nothing is to
     * @param answered puts error codes by the same names
     */
    private record Description<Q, R>(BiConsumer<Q, Map<String, Intent>> asked, BiConsumer<R, Map<String, Short>> answered) {
    }

    private final Map<ApiKeys, Description<ApiMessage, ApiMessage>> descriptions = new EnumMap<>(ApiKeys.class);

    AuditedRequests() {
        topics();
        configs();
        partitions();
        groups();
        transactions();
    }

    /** Must allocate nothing: it is asked for each produce and fetch. */
    boolean contains(ApiKeys key, boolean byOperator) {
        return descriptions.containsKey(key) && (byOperator || !ORDINARY_FOR_CLIENTS.contains(key));
    }

    List<Outcome> outcomes(ApiKeys key, ApiMessage request, ApiMessage response) {
        Map<String, Short> codes = new HashMap<>();
        descriptions.get(key).answered().accept(response, codes);
        return outcomes(key, request, codes);
    }

    /** The request failed as a whole. */
    List<Outcome> outcomes(ApiKeys key, ApiMessage request, Errors error) {
        return outcomes(key, request, Map.of(EVERYTHING, error.code()));
    }

    private List<Outcome> outcomes(ApiKeys key, ApiMessage request, Map<String, Short> codes) {
        Map<String, Intent> things = new LinkedHashMap<>();
        descriptions.get(key).asked().accept(request, things);
        short rest = codes.getOrDefault(EVERYTHING, Errors.NONE.code());
        List<Outcome> outcomes = new ArrayList<>();
        things.forEach((name, intent) -> outcomes.add(Outcome.of(name, intent, codes.getOrDefault(name, rest))));
        return outcomes;
    }

    @SuppressWarnings("unchecked")
    private <Q, R> void describe(ApiKeys key, BiConsumer<Q, Map<String, Intent>> asked, BiConsumer<R, Map<String, Short>> answered) {
        descriptions.put(key, (Description<ApiMessage, ApiMessage>) (Description<?, ?>) new Description<>(asked, answered));
    }

    private void topics() {
        this.<CreateTopicsRequestData, CreateTopicsResponseData>describe(ApiKeys.CREATE_TOPICS, (request, things) -> {
            if (!request.validateOnly()) {
                request.topics().forEach(topic -> things.put(topic.name(), Intent.onTopic(topic.name(), "", topic(topic.numPartitions(),
                        topic.configs().stream().collect(HashMap::new, (all, each) -> all.put(each.name(), each.value()), Map::putAll)))));
            }
        }, (response, codes) -> response.topics().forEach(topic -> codes.put(topic.name(), topic.errorCode())));
        this.<DeleteTopicsRequestData, DeleteTopicsResponseData>describe(ApiKeys.DELETE_TOPICS, (request, things) -> {
            request.topicNames().forEach(name -> things.put(name, Intent.onTopic(name, "", null))); // before version 6
            request.topics().forEach(topic -> things.put(name(topic), Intent.onTopic(topic.name(), "", null)));
        }, (response, codes) -> response.responses().forEach(topic -> {
            codes.put(topic.topicId().toString(), topic.errorCode());
            codes.put(topic.name(), topic.errorCode());
        }));
        this.<CreatePartitionsRequestData, CreatePartitionsResponseData>describe(ApiKeys.CREATE_PARTITIONS, (request, things) -> {
            if (!request.validateOnly()) {
                request.topics().forEach(topic -> things.put(topic.name(),
                        Intent.onTopic(topic.name(), " to " + topic.count(), partitions(topic.count()))));
            }
        }, (response, codes) -> response.results().forEach(topic -> codes.put(topic.name(), topic.errorCode())));
    }

    static String name(DeleteTopicsRequestData.DeleteTopicState topic) {
        return topic.name() == null ? topic.topicId().toString() : topic.name();
    }

    /** @param count -1 for the broker's default */
    static String partitions(int count) {
        return "partitions=" + (count < 0 ? SettingsInWords.DEFAULT : count);
    }

    static String topic(int partitions, Map<String, String> settings) {
        return partitions(partitions) + (settings.isEmpty() ? "" : ", " + SettingsInWords.of(ConfigResource.Type.TOPIC, settings));
    }

    private void configs() {
        this.<AlterConfigsRequestData, AlterConfigsResponseData>describe(ApiKeys.ALTER_CONFIGS, (request, things) -> {
            if (!request.validateOnly()) {
                request.resources().forEach(resource -> put(things, resource.resourceType(), resource.resourceName(), resource.configs().stream()
                        .collect(HashMap::new, (all, each) -> all.put(each.name(), each.value()), Map::putAll)));
            }
        }, (response, codes) -> response.responses().forEach(resource ->
                codes.put(resource(resource.resourceType(), resource.resourceName()), resource.errorCode())));
        this.<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData>describe(ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                (request, things) -> {
                    if (!request.validateOnly()) {
                        request.resources().forEach(resource -> put(things, resource.resourceType(), resource.resourceName(),
                                resource.configs().stream().collect(HashMap::new, (all, each) -> all.put(each.name(), value(each)), Map::putAll)));
                    }
                }, (response, codes) -> response.responses().forEach(resource ->
                        codes.put(resource(resource.resourceType(), resource.resourceName()), resource.errorCode())));
    }

    /** With a plus or minus where it is added to a list, or taken out. */
    private static String value(IncrementalAlterConfigsRequestData.AlterableConfig config) {
        return switch (AlterConfigOp.OpType.forId(config.configOperation())) {
            case APPEND -> "+" + config.value();
            case SUBTRACT -> "-" + config.value();
            case DELETE -> null;
            case SET -> config.value();
        };
    }

    private static void put(Map<String, Intent> things, byte type, String name, Map<String, String> settings) {
        ConfigResource.Type resource = ConfigResource.Type.forId(type);
        things.put(resource(type, name), new Intent(keys(settings.keySet().stream()), "", SettingsInWords.of(resource, settings),
                resource == ConfigResource.Type.TOPIC ? name : null, resource == ConfigResource.Type.GROUP ? name : null));
    }

    static String resource(byte type, String name) {
        return switch (ConfigResource.Type.forId(type)) {
            case TOPIC -> "topic " + name;
            case BROKER -> name.isEmpty() ? "all brokers" : "broker " + name;
            case GROUP -> "group " + name;
            default -> "type " + type + " " + name;
        };
    }

    private static String keys(Stream<String> keys) {
        return ": " + keys.sorted().collect(Collectors.joining(", "));
    }

    private void partitions() {
        this.<DeleteRecordsRequestData, DeleteRecordsResponseData>describe(ApiKeys.DELETE_RECORDS, (request, things) ->
                request.topics().stream().filter(topic -> !topic.name().endsWith(EMPTIED_BY_STREAMS)).forEach(topic ->
                        topic.partitions().forEach(partition ->
                                things.put(topic.name() + "-" + partition.partitionIndex(), Intent.onTopic(topic.name(),
                                        " before " + partition.offset(), partition.offset() < 0 ? "(end)" : String.valueOf(partition.offset()))))),
                (response, codes) -> response.topics().forEach(topic -> topic.partitions().forEach(partition ->
                        codes.put(topic.name() + "-" + partition.partitionIndex(), partition.errorCode()))));
        this.<UnregisterBrokerRequestData, UnregisterBrokerResponseData>describe(ApiKeys.UNREGISTER_BROKER,
                (request, things) -> things.put("broker " + request.brokerId(), Intent.other("")),
                (response, codes) -> codes.put(EVERYTHING, response.errorCode()));
        this.<ElectLeadersRequestData, ElectLeadersResponseData>describe(ApiKeys.ELECT_LEADERS, (request, things) -> {
            String kind = request.electionType() == 1 ? ", unclean" : "";
            if (request.topicPartitions() == null) {
                things.put("all partitions", Intent.other(kind));
            } else {
                request.topicPartitions().forEach(topic -> topic.partitions().forEach(partition ->
                        things.put(topic.topic() + "-" + partition, Intent.onTopic(topic.topic(), kind, kind.isEmpty() ? null : "unclean"))));
            }
        }, (response, codes) -> {
            codes.put(EVERYTHING, response.errorCode());
            response.replicaElectionResults().forEach(topic -> topic.partitionResult().forEach(partition ->
                    codes.put(topic.topic() + "-" + partition.partitionId(), partition.errorCode())));
        });
        this.<AlterPartitionReassignmentsRequestData, AlterPartitionReassignmentsResponseData>describe(ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                (request, things) -> request.topics().forEach(topic -> topic.partitions().forEach(partition ->
                        things.put(topic.name() + "-" + partition.partitionIndex(), Intent.onTopic(topic.name(), " to " + partition.replicas(),
                                String.valueOf(partition.replicas()))))),
                (response, codes) -> {
                    codes.put(EVERYTHING, response.errorCode());
                    response.responses().forEach(topic -> topic.partitions().forEach(partition ->
                            codes.put(topic.name() + "-" + partition.partitionIndex(), partition.errorCode())));
                });
    }

    private void groups() {
        this.<DeleteGroupsRequestData, DeleteGroupsResponseData>describe(ApiKeys.DELETE_GROUPS,
                (request, things) -> request.groupsNames().forEach(group -> things.put(group, Intent.onGroup(group, "", null))),
                (response, codes) -> response.results().forEach(group -> codes.put(group.groupId(), group.errorCode())));
        this.<OffsetDeleteRequestData, OffsetDeleteResponseData>describe(ApiKeys.OFFSET_DELETE, (request, things) ->
                request.topics().forEach(topic -> topic.partitions().forEach(partition ->
                        things.put(topic.name() + "-" + partition.partitionIndex(),
                                Intent.withinGroup(request.groupId(), topic.name(), " of group " + request.groupId(), null)))),
                (response, codes) -> {
                    codes.put(EVERYTHING, response.errorCode());
                    response.topics().forEach(topic -> topic.partitions().forEach(partition ->
                            codes.put(topic.name() + "-" + partition.partitionIndex(), partition.errorCode())));
                });
        this.<OffsetCommitRequestData, OffsetCommitResponseData>describe(ApiKeys.OFFSET_COMMIT, (request, things) ->
                request.topics().forEach(topic -> topic.partitions().forEach(partition -> things.put(
                        topic.name() + "-" + partition.partitionIndex(), Intent.withinGroup(request.groupId(), topic.name(),
                                " to " + partition.committedOffset() + " of group " + request.groupId(),
                                String.valueOf(partition.committedOffset()))))),
                (response, codes) -> response.topics().forEach(topic -> topic.partitions().forEach(partition ->
                        codes.put(topic.name() + "-" + partition.partitionIndex(), partition.errorCode()))));
        this.<LeaveGroupRequestData, LeaveGroupResponseData>describe(ApiKeys.LEAVE_GROUP, (request, things) ->
                request.members().forEach(member -> things.put("member " + member.memberId(),
                        Intent.withinGroup(request.groupId(), null, " of group " + request.groupId(), null))),
                (response, codes) -> {
                    codes.put(EVERYTHING, response.errorCode());
                    response.members().forEach(member -> codes.put("member " + member.memberId(), member.errorCode()));
                });
    }

    private void transactions() {
        this.<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData>describe(ApiKeys.WRITE_TXN_MARKERS, (request, things) ->
                request.markers().forEach(marker -> marker.topics().forEach(topic -> topic.partitionIndexes().forEach(partition ->
                        things.put("producer " + marker.producerId() + " in " + topic.name() + "-" + partition,
                                Intent.onTopic(topic.name(), marker.transactionResult() ? " committed" : " aborted",
                                        marker.transactionResult() ? "committed" : "aborted"))))),
                (response, codes) -> response.markers().forEach(marker -> marker.topics().forEach(topic -> topic.partitions().forEach(partition ->
                        codes.put("producer " + marker.producerId() + " in " + topic.name() + "-" + partition.partitionIndex(),
                                partition.errorCode())))));
        this.<InitProducerIdRequestData, InitProducerIdResponseData>describe(ApiKeys.INIT_PRODUCER_ID,
                (request, things) -> things.put(String.valueOf(request.transactionalId()), Intent.other("")),
                (response, codes) -> codes.put(EVERYTHING, response.errorCode()));
    }
}
