package org.milena.tools.release;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.AdminConnection;
import org.milena.client.ClientException;
import org.milena.tools.common.Connections;
import org.milena.tools.common.ToolException;

/** Finds and releases the held topics of a cluster, with Kafka's requests. */
record HeldTopics(Connections connections) {

    private static final String HELD = "milena.cleanup.held";
    private static final List<String> CONFIGS = List.of(HELD, TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.RETENTION_MS_CONFIG,
            TopicConfig.RETENTION_BYTES_CONFIG);
    private static final short METADATA_VERSION = 12;
    private static final short DESCRIBE_CONFIGS_VERSION = 4;
    private static final short ALTER_CONFIGS_VERSION = 1;
    private static final byte DELETE_OPERATION = 1;

    /**
     * A held topic.
     *
     * @param cutoffMs the time before which retention deletes its records
     * @param maxBytes the size to which retention cuts each partition
     * @param expired  about how many records are older than the cutoff; empty if that is unknown
     */
    record Topic(String name, boolean isCompacted, OptionalLong cutoffMs, OptionalLong maxBytes, OptionalLong expired) {
    }

    /** @param names none for all topics */
    List<Topic> list(List<String> names, long nowMs) throws ToolException {
        MetadataResponseData metadata = (MetadataResponseData) call(ApiKeys.METADATA, METADATA_VERSION,
                new MetadataRequestData().setTopics(null).setAllowAutoTopicCreation(false));
        List<String> wanted = names.isEmpty() ? metadata.topics().stream().map(MetadataResponseTopic::name).toList() : names;
        Map<String, Map<String, String>> held = heldConfigs(wanted, !names.isEmpty());
        Map<String, Long> cutoffs = new HashMap<>();
        held.forEach((name, configs) -> limit(configs, TopicConfig.RETENTION_MS_CONFIG)
                .ifPresent(retentionMs -> cutoffs.put(name, Math.max(0, nowMs - retentionMs))));
        Map<String, Long> expired = new ExpiredRecords(connections, metadata).count(cutoffs);
        List<Topic> topics = new ArrayList<>();
        held.forEach((name, configs) -> {
            boolean isCompacted = configs.get(TopicConfig.CLEANUP_POLICY_CONFIG).contains(TopicConfig.CLEANUP_POLICY_COMPACT);
            OptionalLong maxBytes = limit(configs, TopicConfig.RETENTION_BYTES_CONFIG);
            topics.add(new Topic(name, isCompacted, optional(cutoffs.get(name)), maxBytes, optional(expired.get(name))));
        });
        return topics;
    }

    private static OptionalLong optional(Long value) {
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }

    private static OptionalLong limit(Map<String, String> configs, String name) {
        long value = Long.parseLong(configs.get(name).strip());
        boolean deletes = configs.get(TopicConfig.CLEANUP_POLICY_CONFIG).contains(TopicConfig.CLEANUP_POLICY_DELETE);
        return deletes && value >= 0 ? OptionalLong.of(value) : OptionalLong.empty();
    }

    /** @param mustExist false if a topic may have been deleted since it was listed */
    private Map<String, Map<String, String>> heldConfigs(List<String> names, boolean mustExist) throws ToolException {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setResources(names.stream().distinct().map(name ->
                new DescribeConfigsResource().setResourceType(Type.TOPIC.id()).setResourceName(name).setConfigurationKeys(CONFIGS)).toList());
        DescribeConfigsResponseData response = (DescribeConfigsResponseData) call(ApiKeys.DESCRIBE_CONFIGS, DESCRIBE_CONFIGS_VERSION, request);
        Map<String, Map<String, String>> held = new TreeMap<>();
        for (DescribeConfigsResult result : response.results()) {
            Errors error = Errors.forCode(result.errorCode());
            boolean isGone = error == Errors.UNKNOWN_TOPIC_OR_PARTITION && !mustExist;
            if (error != Errors.NONE && !isGone) {
                throw new ToolException("Cannot read the configs of topic " + result.resourceName() + ": " + error + ". Nothing was changed");
            }
            Map<String, String> configs = new HashMap<>();
            result.configs().forEach(config -> configs.put(config.name(), config.value()));
            if (Boolean.parseBoolean(configs.getOrDefault(HELD, "").strip())) {
                held.put(result.resourceName(), configs);
            }
        }
        return held;
    }

    /** Returns the cause for each topic that stays held. */
    Map<String, String> release(List<String> names) throws ToolException {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        for (String name : names) {
            AlterConfigsResource resource = new AlterConfigsResource().setResourceType(Type.TOPIC.id()).setResourceName(name);
            resource.configs().add(new AlterableConfig().setName(HELD).setConfigOperation(DELETE_OPERATION).setValue(null));
            request.resources().add(resource);
        }
        IncrementalAlterConfigsResponseData response =
                (IncrementalAlterConfigsResponseData) call(ApiKeys.INCREMENTAL_ALTER_CONFIGS, ALTER_CONFIGS_VERSION, request);
        Map<String, String> failures = new TreeMap<>();
        response.responses().stream().filter(result -> result.errorCode() != Errors.NONE.code()).forEach(result -> failures.put(
                result.resourceName(), Objects.requireNonNullElse(result.errorMessage(), Errors.forCode(result.errorCode()).message())));
        return failures;
    }

    private ApiMessage call(ApiKeys api, short version, ApiMessage request) throws ToolException {
        try (AdminConnection broker = connections.any()) {
            try {
                return broker.call(api, version, request);
            } catch (ClientException e) {
                throw connections.failure(broker, e, "Repeat the command to see which topics are still held");
            }
        }
    }
}
