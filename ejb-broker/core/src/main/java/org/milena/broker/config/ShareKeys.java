package org.milena.broker.config;

import static org.milena.common.config.ConfigKey.Unit.COUNT;
import static org.milena.common.config.ConfigKey.Unit.MILLISECONDS;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.milena.broker.authorizer.Service;
import org.milena.broker.cluster.Feature;
import org.milena.broker.group.GroupConfig;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKey.Unit;
import org.milena.common.config.ConfigKeys;

/** The group and broker keys of share groups (KIP-932). {@link ShareGroupConfig} holds the effective values of one group. */
public final class ShareKeys {

    public static final String AUTO_OFFSET_RESET = "share.auto.offset.reset";
    public static final String ISOLATION_LEVEL = "share.isolation.level";
    public static final String RENEW_ACKNOWLEDGE_ENABLE = "share.renew.acknowledge.enable";
    public static final String RECORD_LOCK_DURATION_MS = "share.record.lock.duration.ms";
    public static final String DELIVERY_COUNT_LIMIT = "share.delivery.count.limit";
    public static final String PARTITION_MAX_RECORD_LOCKS = "share.partition.max.record.locks";
    public static final String SESSION_TIMEOUT_MS = GroupConfig.Share.SESSION_TIMEOUT_MS;
    public static final String HEARTBEAT_INTERVAL_MS = GroupConfig.Share.HEARTBEAT_INTERVAL_MS;
    /** The name is that of KIP-1191. */
    public static final String DEAD_LETTER_TOPIC = GroupConfig.Share.DEAD_LETTER_TOPIC;

    public static final String COPY_DEAD_LETTER_RECORD = "errors.deadletterqueue.copy.record.enable";
    /** A broker key. */
    public static final String AUTO_CREATE_DEAD_LETTER_TOPICS = "errors.deadletterqueue.auto.create.topics.enable";
    /** A broker key. */
    public static final String DEAD_LETTER_TOPIC_PREFIX = "errors.deadletterqueue.topic.name.prefix";
    /** A broker key. */
    public static final String MAX_SHARE_SESSIONS = "group.share.max.share.sessions";

    /** The group keys for which the broker has a default, a minimum and a maximum. */
    static final List<Bounded> BOUNDED = List.of(
            new Bounded(RECORD_LOCK_DURATION_MS, MILLISECONDS, 30_000, 15_000, 60_000, Integer.MAX_VALUE,
                    "How long a member of a share group holds an acquired record before the record becomes available again."),
            new Bounded(DELIVERY_COUNT_LIMIT, COUNT, 5, 2, 10, Short.MAX_VALUE,
                    "How many times a share group delivers a record before it archives the record or writes it to the dead-letter topic."),
            new Bounded(PARTITION_MAX_RECORD_LOCKS, COUNT, 2_000, 100, 4_000, 10_000,
                    "The maximum number of records of one partition that a share group has in flight."),
            new Bounded(SESSION_TIMEOUT_MS, MILLISECONDS, 45_000, 45_000, 60_000, Integer.MAX_VALUE,
                    "A member of a share group that sends no heartbeat for this long is removed from the group."),
            new Bounded(HEARTBEAT_INTERVAL_MS, MILLISECONDS, 5_000, 5_000, 15_000, Integer.MAX_VALUE,
                    "How often the members of a share group send heartbeats."));

    /**
     * A numeric group key with the defaults of its three broker keys.
     *
     * @param ceiling the largest value that any of the four keys accepts
     */
    record Bounded(String name, Unit unit, int standard, int min, int max, int ceiling, String documentation) {

        String defaultKey() {
            return "group." + name;
        }

        String minKey() {
            return name.replaceFirst("share", "group.share.min");
        }

        String maxKey() {
            return name.replaceFirst("share", "group.share.max");
        }

        private ConfigKeys.Definition define(ConfigKeys keys, String key, int defaultValue, Scope scope) {
            ConfigKeys.Definition definition = keys.key(key, Type.INT, String.valueOf(defaultValue), scope).in(unit);
            return ceiling == Integer.MAX_VALUE || scope == Scope.GROUP ? definition.atLeast(1) : definition.between(1, ceiling);
        }
    }

    private ShareKeys() {
    }

    /** Whether a group key belongs to share groups. */
    public static boolean isGroupKey(String name) {
        return name.startsWith("share.") || name.startsWith(QueueOptions.PREFIX) || name.equals(DEAD_LETTER_TOPIC)
                || name.equals(COPY_DEAD_LETTER_RECORD) || name.startsWith(JmsKeys.PREFIX);
    }

    /** A warning for the operator if the configuration sets broker keys of share groups, which earlier releases accepted and ignored. */
    public static Optional<String> upgradeWarning(BrokerConfig config) {
        List<String> set = BrokerKeys.KEYS.all().keySet().stream().filter(name -> name.startsWith("group.share.") && config.isSet(name)).toList();
        return set.isEmpty() ? Optional.empty() : Optional.of("These configs now take effect for share groups; earlier releases ignored them: "
                + String.join(", ", set) + ". Check their values if they were copied from Apache Kafka");
    }

    /** Defines the broker keys. */
    static void define(ConfigKeys keys) {
        for (Bounded key : BOUNDED) {
            key.define(keys, key.defaultKey(), key.standard, Scope.BROKER).add(key.documentation + " Groups can override it with " + key.name + ".");
            key.define(keys, key.minKey(), key.min, Scope.BROKER).add("The minimum " + key.name + " that a group may set.");
            key.define(keys, key.maxKey(), key.max, Scope.BROKER).add("The maximum " + key.name + " that a group may set.");
        }
        keys.key("group.share.max.size", Type.INT, "200", Scope.BROKER).between(1, 1_000).in(COUNT)
                .add("The maximum number of members in a share group.");
        keys.key(MAX_SHARE_SESSIONS, Type.INT, "2000", Scope.BROKER).atLeast(1).in(COUNT)
                .add("The maximum number of share sessions on this broker. A share consumer has one session on each broker that it fetches from.");
        keys.key("group.share.assignors", Type.LIST, "simple", Scope.BROKER).check(Validators.listOf(false, "simple")).low()
                .add("The assignor of share groups. Unlike Kafka, Milena does not load custom assignor classes.");
        keys.key(AUTO_CREATE_DEAD_LETTER_TOPICS, Type.BOOLEAN, "false", Scope.BROKER).clusterWide().sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("Whether the broker creates a share group's dead-letter topic if it is missing when a record fails.");
        keys.key(DEAD_LETTER_TOPIC_PREFIX, Type.STRING, "", Scope.BROKER).clusterWide().sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("The prefix that a topic name must have when it is set as a share group's dead-letter topic. Kafka's default is dlq.");
        QueueOptions.defineBrokerKeys(keys);
    }

    static void defineForTopics(ConfigKeys keys) {
        keys.key(TopicConfig.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE_CONFIG, Type.BOOLEAN, "false", Scope.TOPIC).low()
                // Earlier releases accept only false.
                .sinceLevel(value -> Boolean.parseBoolean(value.trim()) ? Feature.QUEUE_OPTIONS.level() : Feature.KAFKA_TOPIC_CONFIGS.level())
                .add("Whether the dead letters that share groups write to this topic also have Kafka's __dlq.errors.* headers. Unlike in Kafka, "
                        + "a dead-letter topic does not need this config.");
    }

    static void defineGroupKeys(ConfigKeys keys) {
        for (Bounded key : BOUNDED) {
            key.define(keys, key.name, key.standard, Scope.GROUP).or(key.defaultKey()).sinceLevel(Feature.SHARE_GROUPS.level())
                    .add(key.documentation + " It must be between " + key.minKey() + " and " + key.maxKey() + ".");
        }
        keys.key(AUTO_OFFSET_RESET, Type.STRING, "latest", Scope.GROUP).sinceLevel(Feature.SHARE_GROUPS.level())
                .check(ConfigDef.LambdaValidator.with((name, value) -> ShareGroupConfig.AutoOffsetReset.parse((String) value),
                        () -> "[latest, earliest, by_duration:PnDTnHnMn.nS]"))
                .add("Where a share group starts in a partition for which it has no start offset: at the log end offset, at the log start "
                        + "offset, or at the first record that is not older than an ISO 8601 duration.");
        keys.key(ISOLATION_LEVEL, Type.STRING, "read_uncommitted", Scope.GROUP).oneOf("read_committed", "read_uncommitted")
                .sinceLevel(Feature.SHARE_GROUPS.level())
                .add("With read_committed, a share group receives no records of aborted transactions and waits for open ones.");
        keys.key(RENEW_ACKNOWLEDGE_ENABLE, Type.BOOLEAN, "true", Scope.GROUP).sinceLevel(Feature.SHARE_GROUPS.level())
                .add("Whether the members of a share group may renew the locks of their records.");
        keys.key(DEAD_LETTER_TOPIC, Type.STRING, "", Scope.GROUP).sinceLevel(Feature.SHARE_GROUPS.level())
                .check(ConfigDef.LambdaValidator.with((name, value) -> checkTargetTopic(name, (String) value), () -> "a topic name, or empty"))
                .add("The topic to which a share group writes the records that were rejected or have reached the delivery count limit. If it is "
                        + "empty, they are skipped. Setting it needs WRITE on that topic.");
        keys.key(COPY_DEAD_LETTER_RECORD, Type.BOOLEAN, "true", Scope.GROUP).sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("Whether a dead letter has the key, value and headers of its record. If not, it has only Kafka's __dlq.errors.* headers, "
                        + "and cannot be replayed. Kafka's default is false.");
        QueueOptions.defineGroupKeys(keys);
    }

    /** Checks a config that names a topic to which records are moved. */
    static void checkTargetTopic(String key, String topic) {
        if (topic.isEmpty()) {
            return;
        }
        try {
            Topic.validate(topic);
        } catch (InvalidTopicException e) {
            throw new ConfigException(key, topic, e.getMessage());
        }
        if (topic.startsWith("__") || topic.equals("_schemas") || Service.isReservedTopic(topic)) {
            throw new ConfigException(key, topic, "The name is reserved for an internal topic");
        }
    }
}
