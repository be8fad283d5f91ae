package org.milena.broker.access;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.milena.broker.api.access.Role;
import org.milena.broker.handler.group.OffsetResetMessages;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.transaction.OperatorMessages;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.XaAdminSchemas;

/** Which role each request takes, and whose topics and groups it names. What is not here takes an administrator. */
final class Rules {

    /**
     * @param role  that is needed
     * @param names tells the limits all that the request names
     */
    record Rule(Function<ApiMessage, Role> role, BiConsumer<ApiMessage, Limits> names) {
    }

    private static final Rule REST = new Rule(request -> Role.ADMINISTRATOR, (request, limits) -> { });

    private final Map<ApiKeys, Rule> rules = new EnumMap<>(ApiKeys.class);
    private final Map<PrivateApiKey, Rule> ofOurs = new HashMap<>();

    Rules() {
        see();
        read();
        change();
        configs();
        ours();
    }

    Rule of(ApiMessage request) {
        return request instanceof StructMessage ours ? ofOurs.getOrDefault(ours.api(), REST)
                : rules.getOrDefault(ApiKeys.forId(request.apiKey()), REST);
    }

    private void ours() {
        ofOurs.put(PrivateApiKey.OPERATE_XA_BRANCHES, new Rule(request -> isList(request) ? Role.VIEWER : Role.OPERATOR, (request, limits) -> {
            if (!isList(request)) {
                limits.everything("A decision about an XA branch"); // which partitions it holds, the request doesn't say
            }
        }));
        ofOurs.put(PrivateApiKey.DESCRIBE_BACKLOGS, new Rule(request -> Role.VIEWER, (request, limits) ->
                BacklogMessages.positions(((StructMessage) request).struct()).forEach(position -> limits.topic(position.partition().topic()))));
        ofOurs.put(PrivateApiKey.RESET_GROUP_OFFSETS, new Rule(request -> Role.OPERATOR, (request, limits) -> {
            limits.group(OffsetResetMessages.group(((StructMessage) request).struct()));
            OffsetResetMessages.offsets(((StructMessage) request).struct()).forEach(offset -> limits.topic(offset.partition().topic()));
        }));
    }

    private static boolean isList(ApiMessage request) {
        return OperatorMessages.action(((StructMessage) request).struct()) == XaAdminSchemas.Action.LIST;
    }

    @SuppressWarnings("unchecked")
    private <Q> void rule(ApiKeys key, Function<Q, Role> role, BiConsumer<Q, Limits> names) {
        rules.put(key, new Rule((Function<ApiMessage, Role>) role, (BiConsumer<ApiMessage, Limits>) names));
    }

    private <Q> void rule(Role role, ApiKeys key, BiConsumer<Q, Limits> names) {
        this.<Q>rule(key, request -> role, names);
    }

    private void see() {
        for (ApiKeys all : List.of(ApiKeys.API_VERSIONS, ApiKeys.DESCRIBE_CLUSTER, ApiKeys.DESCRIBE_LOG_DIRS, ApiKeys.LIST_GROUPS,
                ApiKeys.LIST_TRANSACTIONS, ApiKeys.LIST_PARTITION_REASSIGNMENTS, ApiKeys.LIST_CONFIG_RESOURCES)) {
            rule(Role.VIEWER, all, (request, limits) -> { });
        }
        this.<MetadataRequestData>rule(ApiKeys.METADATA, request -> request.allowAutoTopicCreation() ? Role.OPERATOR : Role.VIEWER,
                (request, limits) -> {
                    if (request.topics() != null) {
                        request.topics().forEach(topic -> limits.topic(topic.name()));
                    }
                });
        this.<DescribeTopicPartitionsRequestData>rule(Role.VIEWER, ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                (request, limits) -> request.topics().forEach(topic -> limits.topic(topic.name())));
        this.<ListOffsetsRequestData>rule(Role.VIEWER, ApiKeys.LIST_OFFSETS,
                (request, limits) -> request.topics().forEach(topic -> limits.topic(topic.name())));
        this.<DescribeProducersRequestData>rule(Role.VIEWER, ApiKeys.DESCRIBE_PRODUCERS,
                (request, limits) -> request.topics().forEach(topic -> limits.topic(topic.name())));
        this.<DescribeGroupsRequestData>rule(Role.VIEWER, ApiKeys.DESCRIBE_GROUPS, (request, limits) -> request.groups().forEach(limits::group));
        this.<ConsumerGroupDescribeRequestData>rule(Role.VIEWER, ApiKeys.CONSUMER_GROUP_DESCRIBE,
                (request, limits) -> request.groupIds().forEach(limits::group));
        this.<OffsetFetchRequestData>rule(Role.VIEWER, ApiKeys.OFFSET_FETCH, (request, limits) -> request.groups().forEach(group -> {
            limits.group(group.groupId());
            if (group.topics() != null) {
                group.topics().forEach(topic -> limits.topic(topic.name()));
            }
        }));
        this.<DescribeTransactionsRequestData>rule(Role.VIEWER, ApiKeys.DESCRIBE_TRANSACTIONS,
                (request, limits) -> request.transactionalIds().forEach(limits::transaction));
        this.<FindCoordinatorRequestData>rule(Role.VIEWER, ApiKeys.FIND_COORDINATOR, (request, limits) -> request.coordinatorKeys().forEach(
                request.keyType() == CoordinatorType.TRANSACTION.id() ? limits::transaction : limits::group));
    }

    private void read() {
        this.<FetchRequestData>rule(Role.READER, ApiKeys.FETCH, (request, limits) -> request.topics().forEach(topic -> limits.topic(topic.topic())));
    }

    private void change() {
        this.<ProduceRequestData>rule(Role.OPERATOR, ApiKeys.PRODUCE,
                (request, limits) -> request.topicData().forEach(topic -> limits.topic(topic.name())));
        this.<CreateTopicsRequestData>rule(Role.OPERATOR, ApiKeys.CREATE_TOPICS,
                (request, limits) -> request.topics().forEach(topic -> limits.topic(topic.name())));
        this.<DeleteTopicsRequestData>rule(Role.OPERATOR, ApiKeys.DELETE_TOPICS, (request, limits) -> {
            request.topicNames().forEach(limits::topic);
            request.topics().forEach(topic -> limits.topic(topic.name()));
        });
        this.<CreatePartitionsRequestData>rule(Role.OPERATOR, ApiKeys.CREATE_PARTITIONS,
                (request, limits) -> request.topics().forEach(topic -> limits.topic(topic.name())));
        this.<DeleteRecordsRequestData>rule(Role.OPERATOR, ApiKeys.DELETE_RECORDS,
                (request, limits) -> request.topics().forEach(topic -> limits.topic(topic.name())));
        this.<ElectLeadersRequestData>rule(Role.OPERATOR, ApiKeys.ELECT_LEADERS, (request, limits) -> {
            if (request.topicPartitions() == null) {
                limits.everything("An election of all leaders");
            } else {
                request.topicPartitions().forEach(topic -> limits.topic(topic.topic()));
            }
        });
        this.<AlterPartitionReassignmentsRequestData>rule(Role.OPERATOR, ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                (request, limits) -> request.topics().forEach(topic -> limits.topic(topic.name())));
        this.<OffsetCommitRequestData>rule(Role.OPERATOR, ApiKeys.OFFSET_COMMIT, (request, limits) -> {
            limits.group(request.groupId());
            request.topics().forEach(topic -> limits.topic(topic.name()));
        });
        this.<OffsetDeleteRequestData>rule(Role.OPERATOR, ApiKeys.OFFSET_DELETE, (request, limits) -> {
            limits.group(request.groupId());
            request.topics().forEach(topic -> limits.topic(topic.name()));
        });
        this.<DeleteGroupsRequestData>rule(Role.OPERATOR, ApiKeys.DELETE_GROUPS, (request, limits) -> request.groupsNames().forEach(limits::group));
        this.<LeaveGroupRequestData>rule(Role.OPERATOR, ApiKeys.LEAVE_GROUP, (request, limits) -> limits.group(request.groupId()));
        this.<InitProducerIdRequestData>rule(Role.OPERATOR, ApiKeys.INIT_PRODUCER_ID, (request, limits) -> {
            if (request.transactionalId() != null) {
                limits.transaction(request.transactionalId());
            }
        });
        this.<WriteTxnMarkersRequestData>rule(Role.OPERATOR, ApiKeys.WRITE_TXN_MARKERS, (request, limits) ->
                request.markers().forEach(marker -> marker.topics().forEach(topic -> limits.topic(topic.name()))));
    }

    private void configs() {
        this.<DescribeConfigsRequestData>rule(Role.VIEWER, ApiKeys.DESCRIBE_CONFIGS,
                (request, limits) -> request.resources().forEach(resource -> limits.resource(resource.resourceType(), resource.resourceName())));
        this.<AlterConfigsRequestData>rule(ApiKeys.ALTER_CONFIGS,
                request -> toAlter(request.resources().stream().map(resource -> resource.resourceType())),
                (request, limits) -> request.resources().forEach(resource -> limits.resource(resource.resourceType(), resource.resourceName())));
        this.<IncrementalAlterConfigsRequestData>rule(ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                request -> toAlter(request.resources().stream().map(resource -> resource.resourceType())),
                (request, limits) -> request.resources().forEach(resource -> limits.resource(resource.resourceType(), resource.resourceName())));
    }

    /** Settings of topics and groups are the operators', those of brokers the administrators'. */
    private static Role toAlter(Stream<Byte> types) {
        return types.allMatch(type -> type == ConfigResource.Type.TOPIC.id() || type == ConfigResource.Type.GROUP.id()) ? Role.OPERATOR
                : Role.ADMINISTRATOR;
    }
}
