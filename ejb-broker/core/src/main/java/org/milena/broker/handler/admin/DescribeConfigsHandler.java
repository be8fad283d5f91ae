package org.milena.broker.handler.admin;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ConfigDescriber;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.logging.BrokerLoggers;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.common.config.ConfigKey;

/** DescribeConfigs (key 32): topics, this broker and its loggers, the cluster-wide broker defaults, consumer groups. */
final class DescribeConfigsHandler implements RequestHandler<DescribeConfigsRequestData> {

    /** Kafka lists these only while they are set, and tools take their presence for a throttle. */
    private static final Set<String> THROTTLES = Set.of("leader.replication.throttled.rate", "follower.replication.throttled.rate",
            "replica.alter.log.dirs.io.max.bytes.per.second");

    private final MetadataCache cache;
    private final Supplier<BrokerConfig> config;
    private final BrokerLoggers loggers;

    DescribeConfigsHandler(MetadataCache cache, Supplier<BrokerConfig> config, BrokerLoggers loggers) {
        this.cache = cache;
        this.config = config;
        this.loggers = loggers;
    }

    Api<DescribeConfigsRequestData, DescribeConfigsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DESCRIBE_CONFIGS, 1, 4),
                Routing.anyBroker(), // a broker's own configs must be requested from that broker
                AccessRule.of(DescribeConfigsHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(DescribeConfigsRequestData request, AccessCheck<DescribeConfigsResponseData> check) {
        check.retain(Operation.DESCRIBE_CONFIGS, ResourceType.TOPIC, request.resources(), entry -> {
            Resource owner = Resource.ofConfig(entry.resourceType(), entry.resourceName());
            return check.authorize(owner.equals(Resource.CLUSTER) ? Operation.DESCRIBE_BROKER_CONFIGS : Operation.DESCRIBE_CONFIGS, owner);
        }, (response, entry, denial) -> response.results().add(new DescribeConfigsResult().setResourceType(entry.resourceType())
                .setResourceName(entry.resourceName()).setErrorCode(denial.error().code()).setErrorMessage(denial.reason())));
    }

    @Override
    public void handle(RequestContext context, DescribeConfigsRequestData request) {
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        for (DescribeConfigsResource resource : request.resources()) {
            DescribeConfigsResult result = new DescribeConfigsResult().setResourceName(resource.resourceName())
                    .setResourceType(resource.resourceType()).setErrorMessage(null);
            try {
                result.setConfigs(resource.resourceType() == ConfigResource.Type.BROKER_LOGGER.id() ? describeLoggers(resource)
                        : entries(resource).stream().filter(entry -> asked(resource, entry.key().name())).map(entry -> describe(entry, request))
                                .toList());
            } catch (RuntimeException e) {
                ApiError error = ApiError.fromThrowable(e);
                result.setErrorCode(error.error().code()).setErrorMessage(error.messageWithFallback());
            }
            response.results().add(result);
        }
        context.reply(response);
    }

    private static boolean asked(DescribeConfigsResource resource, String key) {
        List<String> keys = resource.configurationKeys();
        return keys == null || keys.isEmpty() || keys.contains(key);
    }

    private List<DescribeConfigsResourceResult> describeLoggers(DescribeConfigsResource resource) {
        String name = resource.resourceName();
        if (name.isEmpty()) {
            throw new InvalidRequestException("Broker id must not be empty");
        }
        if (brokerId(name) != config.get().nodeId()) {
            throw new InvalidRequestException("Unexpected broker id, expected " + config.get().nodeId() + " but received " + name);
        }
        return loggers.levels().entrySet().stream().filter(logger -> asked(resource, logger.getKey()))
                .map(logger -> new DescribeConfigsResourceResult().setName(logger.getKey()).setValue(logger.getValue())
                        .setConfigSource(ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG.id())).toList();
    }

    private List<ConfigDescriber.Entry> entries(DescribeConfigsResource resource) {
        String name = resource.resourceName();
        ConfigResource.Type type = ConfigResource.Type.forId(resource.resourceType());
        switch (type) {
            case TOPIC -> {
                Topic.validate(name);
                TopicImage topic = cache.image().topic(name);
                if (topic == null) {
                    throw new UnknownTopicOrPartitionException();
                }
                return ConfigDescriber.topic(config.get(), topic.configs());
            }
            case BROKER -> {
                return name.isEmpty() ? ConfigDescriber.clusterDefault(config.get()) : broker(name);
            }
            case GROUP -> {
                if (name.isEmpty()) {
                    throw new InvalidRequestException("Group name must not be empty");
                }
                return ConfigDescriber.group(config.get(), cache.image().groupConfigs().getOrDefault(name, Map.of()));
            }
            case CLIENT_METRICS -> {
                return List.of();
            }
            default -> throw new InvalidRequestException("Unsupported resource type: " + type);
        }
    }

    private static int brokerId(String name) {
        try {
            return Integer.parseInt(name);
        } catch (NumberFormatException e) {
            throw new InvalidRequestException("Broker id must be an integer, but it is: " + name);
        }
    }

    private List<ConfigDescriber.Entry> broker(String name) {
        if (brokerId(name) != config.get().nodeId()) {
            throw new InvalidRequestException("Unexpected broker id, expected " + config.get().nodeId()
                    + " or empty string, but received " + name);
        }
        return ConfigDescriber.broker(config.get()).stream()
                .filter(entry -> entry.source() != ConfigSource.DEFAULT_CONFIG || !THROTTLES.contains(entry.key().name())).toList();
    }

    private static DescribeConfigsResourceResult describe(ConfigDescriber.Entry entry, DescribeConfigsRequestData request) {
        ConfigKey key = entry.key();
        DescribeConfigsResourceResult result = new DescribeConfigsResourceResult().setName(key.name()).setValue(entry.value())
                .setConfigSource(entry.source().id()).setIsSensitive(key.sensitive()).setReadOnly(!key.actsWithoutRestart())
                .setConfigType(type(key.type()).id()).setDocumentation(request.includeDocumentation() ? key.documentation() : null);
        if (request.includeSynonyms()) {
            entry.synonyms().forEach(synonym -> result.synonyms().add(new DescribeConfigsSynonym().setName(synonym.name())
                    .setValue(synonym.value()).setSource(synonym.source().id())));
        }
        return result;
    }

    private static ConfigType type(ConfigDef.Type type) {
        return switch (type) {
            case BOOLEAN -> ConfigType.BOOLEAN;
            case STRING -> ConfigType.STRING;
            case INT -> ConfigType.INT;
            case SHORT -> ConfigType.SHORT;
            case LONG -> ConfigType.LONG;
            case DOUBLE -> ConfigType.DOUBLE;
            case LIST -> ConfigType.LIST;
            case CLASS -> ConfigType.CLASS;
            case PASSWORD -> ConfigType.PASSWORD;
        };
    }
}
