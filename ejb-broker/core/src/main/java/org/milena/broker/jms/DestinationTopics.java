package org.milena.broker.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.jms.DestinationKind;
import org.milena.protocol.jms.JmsNames;
import org.milena.protocol.jms.ReplyTopics;

/** Finds, creates or adopts the topics of queues, JMS topics, dead-letter queues and replies. Thread-safe; no method blocks. */
public final class DestinationTopics {

    private static final int TIMEOUT_MS = 15_000;
    private static final int DEAD_LETTER_HEADER_BYTES = 64 * 1024;
    private static final Map<String, String> REPLY_CONFIGS = Map.of(TopicConfig.RETENTION_MS_CONFIG, "600000", TopicConfig.SEGMENT_MS_CONFIG,
            "300000", TopicConfig.SEGMENT_BYTES_CONFIG, String.valueOf(64 * 1024 * 1024), TopicConfig.CLEANUP_POLICY_CONFIG, "delete");

    private final JmsEnvironment environment;

    public DestinationTopics(JmsEnvironment environment) {
        this.environment = environment;
    }

    /** A JMS topic for a sender or a subscriber without a group. */
    public CompletableFuture<Destination> resolveTopic(JmsCaller caller, String name) {
        return jmsTopic(caller, name).thenApply(topic -> Destination.of(environment, topic, null));
    }

    public CompletableFuture<Destination> resolveReplyTopic(JmsCaller caller) {
        String name = ReplyTopics.of(caller.authorization().principal().identity());
        Map<String, String> replyConfigs = SizeLimits.withDefault(environment.config().get(), REPLY_CONFIGS);
        return lookUp(name, topic -> true).thenCompose(found -> found != null ? completedFuture(found) : create(caller, name, replyConfigs))
                .thenApply(topic -> Destination.of(environment, topic, null));
    }

    CompletableFuture<TopicImage> jmsTopic(JmsCaller caller, String name) {
        return lookUp(name, topic -> !isQueue(topic))
                .thenCompose(found -> found != null ? completedFuture(found) : autoCreate(caller, name, "topic")).thenApply(topic -> {
                    if (isQueue(topic)) {
                        throw otherKind(name, "queue", "topic");
                    }
                    return topic;
                });
    }

    CompletableFuture<TopicImage> queue(JmsCaller caller, String name) {
        return lookUp(name, DestinationTopics::isQueue)
                .thenCompose(found -> found != null ? completedFuture(found) : autoCreate(caller, name, "queue"))
                .thenCompose(topic -> asQueue(caller, topic));
    }

    /** The dead-letter topic of the groups of this topic, unless an operator has chosen another. */
    String defaultDeadLetterTopic(String topic) {
        String prefix = environment.config().get().text(ShareKeys.DEAD_LETTER_TOPIC_PREFIX);
        return (topic.startsWith(prefix) ? "" : prefix) + topic + JmsNames.DEAD_LETTER_SUFFIX;
    }

    /**
     * Creates the dead-letter queue and the expiry topic if they are missing. An existing topic that an operator has chosen is not changed.
     *
     * @param configured the group's dead-letter topic, or empty
     * @return its name
     */
    CompletableFuture<String> deadLetterQueue(JmsCaller caller, TopicImage source, String configured) {
        String standard = defaultDeadLetterTopic(source.name());
        String name = configured.isEmpty() ? standard : configured;
        if (name.length() > JmsNames.MAX_TOPIC_LENGTH) {
            throw new InvalidTopicException("The name " + source.name() + " is too long to append " + JmsNames.DEAD_LETTER_SUFFIX + " for its "
                    + "dead-letter queue. Use a shorter name, or set " + ShareKeys.DEAD_LETTER_TOPIC + " for the group");
        }
        int sourceBytes = environment.logConfig(source).maxMessageBytes();
        String maxBytes = withRoomForHeaders(sourceBytes);
        return lookUp(name, topic -> isQueue(topic) || !name.equals(standard))
                .thenCompose(found -> found != null ? completedFuture(found) : createDeadLetterQueue(caller, name, maxBytes))
                .thenCompose(found -> !name.equals(standard) ? completedFuture(null) : asQueue(caller, found).thenCompose(queue ->
                        environment.logConfig(queue).maxMessageBytes() >= sourceBytes ? completedFuture(null) // the log allows for the headers
                                : alter(caller, name, TopicConfig.MAX_MESSAGE_BYTES_CONFIG, maxBytes)))
                .thenCompose(ready -> expiryQueue(caller, source, maxBytes)).thenApply(ready -> name);
    }

    /** It is created only for a client that may write to it. */
    CompletableFuture<TopicImage> expiryQueue(JmsCaller caller, TopicImage source, String maxBytes) {
        String name = Destination.of(environment, source, null).expiryTopic();
        if (name == null || !caller.authorization().allows(Operation.WRITE, Resource.topic(name))) {
            return completedFuture(null);
        }
        Map<String, String> configs = new HashMap<>(destinationConfigs("queue"));
        configs.put(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, maxBytes);
        return lookUp(name, topic -> true).thenCompose(found -> found != null ? completedFuture(found) : create(caller, name, configs));
    }

    private CompletableFuture<TopicImage> createDeadLetterQueue(JmsCaller caller, String name, String maxBytes) {
        Map<String, String> configs = new HashMap<>(destinationConfigs("queue"));
        configs.put(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, maxBytes);
        return createForDeadLetters(caller, name, configs);
    }

    /** The broker's own writes request no flush, so a single replica flushes each of them. A dry run reports the replication factor. */
    private CompletableFuture<TopicImage> createForDeadLetters(JmsCaller caller, String name, Map<String, String> configs) {
        configs.put(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, TimestampType.CREATE_TIME.name);
        CreateTopicsRequestData dryRun = request(name, configs).setValidateOnly(true);
        return environment.topics().createAtController(() -> dryRun).thenCompose(planned -> {
            if (planned.topics().find(name).replicationFactor() <= 1) {
                configs.put(TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, "1");
            }
            return create(caller, name, configs);
        });
    }

    static boolean isQueue(TopicImage topic) {
        return DestinationKind.of(topic.configs()) == DestinationKind.QUEUE;
    }

    /** Returns a usable topic at once. Otherwise the image catches up first, and the result is null if the topic is still missing. */
    private CompletableFuture<TopicImage> lookUp(String name, Predicate<TopicImage> usable) {
        TopicImage topic = environment.image().topic(name);
        return topic != null && usable.test(topic) ? completedFuture(topic)
                : environment.catchUp().get().thenApply(current -> environment.image().topic(name));
    }

    private CompletableFuture<TopicImage> asQueue(JmsCaller caller, TopicImage topic) {
        if (isQueue(topic)) {
            return completedFuture(topic);
        }
        if (DestinationKind.of(topic.configs()) == DestinationKind.TOPIC) {
            throw otherKind(topic.name(), "topic", "queue");
        }
        refuseCompacted(topic, "a queue");
        if (!caller.authorization().allows(Operation.ALTER_CONFIGS, Resource.topic(topic.name()))) {
            throw new InvalidTopicException("The Kafka topic " + topic.name() + " exists but is not a queue, and making it one needs ALTER_CONFIGS "
                    + "on it. An operator can run: kafka-configs.sh --bootstrap-server <broker> --alter --topic " + topic.name() + " --add-config "
                    + DestinationKind.CONFIG + "=queue");
        }
        return alter(caller, topic.name(), DestinationKind.CONFIG, "queue");
    }

    void refuseCompacted(TopicImage topic, String use) {
        if (environment.logConfig(topic).cleanupCompact()) {
            throw new InvalidTopicException("The Kafka topic " + topic.name() + " is compacted, which would remove unconsumed messages, so it "
                    + "cannot serve " + use + ". Use another name, or set cleanup.policy=delete for the topic");
        }
    }

    private static InvalidTopicException otherKind(String topic, String actual, String wanted) {
        return new InvalidTopicException(JmsNames.jmsName(topic) + " is a JMS " + actual + ", and a " + wanted + " cannot have the same name. Use it "
                + "as a " + actual + ", or choose another name");
    }

    private CompletableFuture<TopicImage> autoCreate(JmsCaller caller, String name, String kind) {
        if (!environment.config().get().flag(JmsKeys.AUTO_CREATE)) {
            throw new UnknownTopicOrPartitionException("The " + kind + " does not exist, and " + JmsKeys.AUTO_CREATE + " is false. An operator can "
                    + "create it in the console, or create the topic " + name + " and set " + DestinationKind.CONFIG + "=" + kind
                    + " with kafka-configs");
        }
        if (!caller.authorization().wouldAllow(Operation.CREATE, Resource.CLUSTER)) {
            caller.authorization().require(Operation.CREATE, Resource.topic(name));
        }
        return createWithDefaults(caller, name, SizeLimits.withDefault(environment.config().get(), destinationConfigs(kind)));
    }

    /** The expiry queue is created too, because the destination may never have a receiver. */
    private CompletableFuture<TopicImage> createWithDefaults(JmsCaller caller, String name, Map<String, String> configs) {
        String expiryTopic = ClientDefaults.expiryTopicOfNew(caller, name);
        if (!expiryTopic.isEmpty()) {
            configs.put(JmsKeys.EXPIRY_TOPIC, expiryTopic);
        }
        boolean takesDeadLetters = name.equals(caller.defaults().deadLetterTopic());
        return (takesDeadLetters ? createForDeadLetters(caller, name, configs) : create(caller, name, configs)).thenCompose(topic ->
                expiryQueue(caller, topic, withRoomForHeaders(environment.logConfig(topic).maxMessageBytes())).thenApply(ready -> topic));
    }

    private static String withRoomForHeaders(int maxMessageBytes) {
        return String.valueOf(Math.min(Integer.MAX_VALUE, (long) maxMessageBytes + DEAD_LETTER_HEADER_BYTES));
    }

    private static Map<String, String> destinationConfigs(String kind) {
        return Map.of(DestinationKind.CONFIG, kind, TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);
    }

    /** If another client was faster, the result is its topic, which may be of another kind. */
    private CompletableFuture<TopicImage> create(JmsCaller caller, String name, Map<String, String> configs) {
        return caller.createTopics(request(name, configs)).thenCompose(response -> {
            CreatableTopicResult result = response.topics().find(name);
            Errors error = Errors.forCode(result.errorCode());
            if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
                throw error.exception("The Kafka topic " + name + " could not be created: "
                        + Objects.requireNonNullElse(result.errorMessage(), error.message()));
            }
            return current(name);
        });
    }

    private static CreateTopicsRequestData request(String name, Map<String, String> configs) {
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) -1);
        configs.forEach((key, value) -> topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topics().add(topic);
        return request;
    }

    CompletableFuture<TopicImage> alter(JmsCaller caller, String name, String key, String value) {
        return caller.alterConfigs(new ConfigChanges().topic(name, key, OpType.SET, value).request()).thenAccept(ConfigChanges::check)
                .thenCompose(stored -> current(name));
    }

    private CompletableFuture<TopicImage> current(String name) {
        return environment.catchUp().get().thenApply(caughtUp -> Optional.ofNullable(environment.image().topic(name))
                .orElseThrow(() -> new LeaderNotAvailableException("The Kafka topic " + name + " is being created or deleted")));
    }
}
