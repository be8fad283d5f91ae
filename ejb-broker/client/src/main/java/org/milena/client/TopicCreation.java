package org.milena.client;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfigCollection;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Creates a topic from its definition, or reports how an existing topic differs from the definition. An existing topic is never altered. */
final class TopicCreation {

    private final Cluster cluster;

    TopicCreation(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Creates the topic if it does not exist, and otherwise returns how it differs from the definition. Implements {@link Cluster#define}. */
    TopicDifferences define(TopicDefinition definition, Deadline deadline) throws ClientException {
        MetadataResponseData response = cluster.metadata(new MetadataRequestData().setAllowAutoTopicCreation(false)
                .setTopics(List.of(new MetadataRequestTopic().setName(definition.name()))), deadline);
        MetadataResponseTopic existing = response.topics().find(definition.name());
        Errors error = existing == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.forCode(existing.errorCode());
        if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            create(definition, deadline);
            return TopicDifferences.NONE;
        }
        if (error != Errors.NONE) {
            throw creationFailure(definition, error.message(), error);
        }
        return differences(definition, existing, response.brokers().iterator().next(), deadline);
    }

    /** Creates the topic. Also succeeds if another client, such as another server with the same application, has created it concurrently. */
    void create(TopicDefinition definition, Deadline deadline) throws ClientException {
        CreatableTopicConfigCollection configs = new CreatableTopicConfigCollection();
        definition.configs().forEach((name, value) -> configs.add(new CreatableTopicConfig().setName(name).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs((int) TimeUnit.NANOSECONDS.toMillis(deadline.remainingNanos()));
        request.topics().add(new CreatableTopic().setName(definition.name()).setNumPartitions(definition.partitions())
                .setReplicationFactor(definition.replicationFactor()).setConfigs(configs));
        BrokerConnection broker = cluster.any(deadline);
        CreatableTopicResult result = ((CreateTopicsResponseData) broker.send(ApiKeys.CREATE_TOPICS,
                broker.version(ApiKeys.CREATE_TOPICS, 4, 7), request).await(deadline)).topics().iterator().next();
        Errors error = Errors.forCode(result.errorCode());
        if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
            throw creationFailure(definition, result.errorMessage() == null ? error.message() : result.errorMessage(), error);
        }
    }

    private static ClientException creationFailure(TopicDefinition definition, String reason, Errors error) {
        return ClientException.of("Topic " + definition.name() + " cannot be created as declared: " + reason + " (" + error + ")", error,
                Needs.toCreate(definition.name()));
    }

    private TopicDifferences differences(TopicDefinition definition, MetadataResponseTopic existing, MetadataResponseBroker broker, Deadline deadline)
            throws ClientException {
        List<String> descriptions = new ArrayList<>();
        List<String> commands = new ArrayList<>();
        String commonOptions = " --bootstrap-server " + broker.host() + ":" + broker.port() + " --alter";
        int partitions = existing.partitions().size();
        if (definition.partitions() != TopicDefinition.BROKER_DEFAULT && definition.partitions() != partitions) {
            descriptions.add("it has " + partitions + (partitions == 1 ? " partition" : " partitions") + ", not " + definition.partitions()
                    + (definition.partitions() < partitions ? ", and the partition count cannot be reduced" : ""));
            if (definition.partitions() > partitions) {
                commands.add("kafka-topics.sh" + commonOptions + " --topic " + definition.name() + " --partitions " + definition.partitions());
            }
        }
        int replicationFactor = partitions == 0 ? 0 : existing.partitions().get(0).replicaNodes().size();
        if (definition.replicationFactor() != TopicDefinition.BROKER_DEFAULT && definition.replicationFactor() != replicationFactor) {
            descriptions.add("its replication factor is " + replicationFactor + ", not " + definition.replicationFactor()
                    + " (kafka-reassign-partitions.sh can change it)");
        }
        List<String> configs = new ArrayList<>();
        Map<String, String> actualConfigs = describeConfigs(definition, deadline);
        new TreeMap<>(definition.configs()).forEach((name, declared) -> {
            String value = actualConfigs.get(name);
            if (value == null) {
                descriptions.add("there is no topic config named " + name);
            } else if (!items(value).equals(items(declared))) {
                descriptions.add(name + " is " + value + ", not " + declared);
                configs.add(name + "=" + (declared.contains(",") ? "[" + declared + "]" : declared));
            }
        });
        if (!configs.isEmpty()) {
            commands.add("kafka-configs.sh" + commonOptions + " --entity-type topics --entity-name " + definition.name() + " --add-config "
                    + String.join(",", configs));
        }
        return descriptions.isEmpty() ? TopicDifferences.NONE : new TopicDifferences(descriptions, commands);
    }

    /** Splits a config value into its list items, so that a comparison ignores their order, case and surrounding whitespace. */
    private static Set<String> items(String value) {
        return Arrays.stream(value.split(",")).map(item -> item.strip().toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    /**
     * Returns the topic's current values of the configs in the definition. If the broker returns an error, for example because the client may not
     * describe configs, the defined values are returned, so that no difference is reported.
     */
    private Map<String, String> describeConfigs(TopicDefinition definition, Deadline deadline) throws ClientException {
        if (definition.configs().isEmpty()) {
            return Map.of();
        }
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setResources(List.of(new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id()).setResourceName(definition.name())
                .setConfigurationKeys(List.copyOf(definition.configs().keySet()))));
        BrokerConnection broker = cluster.any(deadline);
        DescribeConfigsResult result = ((DescribeConfigsResponseData) broker.send(ApiKeys.DESCRIBE_CONFIGS,
                broker.version(ApiKeys.DESCRIBE_CONFIGS, 1, 4), request).await(deadline)).results().get(0);
        return result.errorCode() != Errors.NONE.code() ? definition.configs() : result.configs().stream().filter(config -> config.value() != null)
                .collect(Collectors.toMap(DescribeConfigsResourceResult::name, DescribeConfigsResourceResult::value));
    }
}
