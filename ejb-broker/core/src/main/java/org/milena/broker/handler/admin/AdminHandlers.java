package org.milena.broker.handler.admin;

import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.channel.ControllerRequests;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.metadata.MetadataCache;

/** Registers everything in this package. */
public final class AdminHandlers {

    private AdminHandlers() {
    }

    /** @param config the current configuration, dynamic values included */
    public static void register(ApiRegistry registry, MetadataCache cache, Supplier<BrokerConfig> config,
                                TopicAdministration administration) {
        ControllerRequests controller = administration.controller();
        registry.register(ApiKeys.API_VERSIONS, 0, 5, new ApiVersionsHandler(registry, cache, config.get().nodeId()));
        registry.register(ApiKeys.METADATA, 0, 13, new MetadataHandler(cache, config, administration));
        registry.register(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0, 0, new DescribeTopicPartitionsHandler(cache, config));
        registry.register(ApiKeys.DESCRIBE_CLUSTER, 0, 2, new DescribeClusterHandler(cache, administration::registeredBrokers));
        registry.register(ApiKeys.CREATE_TOPICS, 2, 7,
                new ControllerHandler<>(controller, new CreateTopicsHandler(administration), CreateTopicsRequestData::timeoutMs));
        registry.register(ApiKeys.DELETE_TOPICS, 1, 6,
                new ControllerHandler<>(controller, new DeleteTopicsHandler(administration), DeleteTopicsRequestData::timeoutMs));
        registry.register(ApiKeys.CREATE_PARTITIONS, 0, 3,
                new ControllerHandler<>(controller, new CreatePartitionsHandler(administration), CreatePartitionsRequestData::timeoutMs));
        registry.register(ApiKeys.DELETE_RECORDS, 0, 2, new DeleteRecordsHandler(administration));
        registry.register(ApiKeys.DESCRIBE_CONFIGS, 1, 4, new DescribeConfigsHandler(cache, config));
        registry.register(ApiKeys.ALTER_CONFIGS, 0, 2,
                new ControllerHandler<>(controller, new AlterConfigsHandler(administration), request -> ControllerRequests.PATIENCE_MS));
        registry.register(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 0, 1,
                new ControllerHandler<>(controller, new IncrementalAlterConfigsHandler(administration), request -> ControllerRequests.PATIENCE_MS));
        registry.register(ApiKeys.LIST_CONFIG_RESOURCES, 0, 1, new ListConfigResourcesHandler(cache));
        registry.register(ApiKeys.DESCRIBE_LOG_DIRS, 1, 5, new DescribeLogDirsHandler(administration));
        registry.<AlterReplicaLogDirsRequestData>register(ApiKeys.ALTER_REPLICA_LOG_DIRS, 1, 2,
                (context, request) -> context.reply(administration.alterReplicaLogDirs(request)));
        registry.register(ApiKeys.ELECT_LEADERS, 0, 2,
                new ControllerHandler<>(controller, new ElectLeadersHandler(administration), ElectLeadersRequestData::timeoutMs));
        registry.register(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, 0, 1,
                new ControllerHandler<>(controller, new AlterPartitionReassignmentsHandler(administration),
                        AlterPartitionReassignmentsRequestData::timeoutMs));
        registry.register(ApiKeys.LIST_PARTITION_REASSIGNMENTS, 0, 0,
                new ControllerHandler<>(controller, new ListPartitionReassignmentsHandler(administration),
                        ListPartitionReassignmentsRequestData::timeoutMs));
        registry.register(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, 0, 0, new GetTelemetrySubscriptionsHandler(config));
        registry.register(ApiKeys.PUSH_TELEMETRY, 0, 0, new PushTelemetryHandler(config));
    }
}
