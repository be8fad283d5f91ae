package org.milena.broker.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.milena.broker.group.GroupConfig;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.ConfigKeys;

/** Whether the settings of a resource may stand together; errors in Kafka's words. */
public final class ConfigValidation {

    private ConfigValidation() {
    }

    /**
     * A topic's own settings, over the defaults of {@code broker}.
     *
     * @throws InvalidConfigurationException an unknown key, a wrong value, or two that contradict each other
     */
    public static void topic(Map<String, String> settings, BrokerConfig broker) {
        List<String> empty = settings.entrySet().stream().filter(e -> e.getValue() == null).map(Map.Entry::getKey).sorted().toList();
        if (!empty.isEmpty()) {
            throw new InvalidConfigurationException("Null value not supported for topic configs: " + String.join(",", empty));
        }
        values("topic", TopicKeys.KEYS, settings);
        long min = Long.parseLong(LogConfigs.effective(broker, settings, TopicKeys.KEYS.get("min.compaction.lag.ms")).trim());
        long max = Long.parseLong(LogConfigs.effective(broker, settings, TopicKeys.KEYS.get("max.compaction.lag.ms")).trim());
        if (min > max) {
            throw new InvalidConfigurationException("conflict topic config setting min.compaction.lag.ms (" + min
                    + ") > max.compaction.lag.ms (" + max + ")");
        }
    }

    /** A group's own settings, within the limits that the broker sets, over its defaults. */
    public static void group(Map<String, String> settings, BrokerConfig broker) {
        values("group", GroupKeys.KEYS, settings);
        within(settings, broker, GroupKeys.CONSUMER_SESSION_TIMEOUT_MS, "group.consumer.min.session.timeout.ms",
                "group.consumer.max.session.timeout.ms");
        within(settings, broker, GroupKeys.CONSUMER_HEARTBEAT_INTERVAL_MS, "group.consumer.min.heartbeat.interval.ms",
                "group.consumer.max.heartbeat.interval.ms");
        within(settings, broker, GroupKeys.CONSUMER_ASSIGNMENT_INTERVAL_MS, "group.consumer.min.assignment.interval.ms",
                "group.consumer.max.assignment.interval.ms");
        greater(settings, broker, GroupKeys.CONSUMER_SESSION_TIMEOUT_MS, GroupKeys.CONSUMER_HEARTBEAT_INTERVAL_MS);
        ShareKeys.BOUNDED.forEach(key -> within(settings, broker, key.name(), key.minKey(), key.maxKey()));
        greater(settings, broker, ShareKeys.SESSION_TIMEOUT_MS, ShareKeys.HEARTBEAT_INTERVAL_MS);
        StreamsKeys.NUMERIC.forEach(key -> within(settings, broker, key.name(), key.minKey(), key.maxKey()));
        if (settings.keySet().stream().anyMatch(StreamsKeys::isGroupKey)) {
            greater(settings, broker, GroupConfig.Streams.SESSION_TIMEOUT_MS, GroupConfig.Streams.HEARTBEAT_INTERVAL_MS);
        }
    }

    private static void greater(Map<String, String> settings, BrokerConfig broker, String larger, String smaller) {
        if (milliseconds(settings, broker, larger) <= milliseconds(settings, broker, smaller)) {
            throw new InvalidConfigurationException(larger + " must be greater than " + smaller);
        }
    }

    /** The group's own value, or the broker's. */
    private static long milliseconds(Map<String, String> settings, BrokerConfig broker, String key) {
        return Long.parseLong(LogConfigs.effective(broker, settings, GroupKeys.KEYS.get(key)).trim());
    }

    private static void within(Map<String, String> settings, BrokerConfig broker, String key, String minimum, String maximum) {
        String text = settings.get(key);
        if (text == null) {
            return;
        }
        int value = Integer.parseInt(text.trim());
        if (minimum != null && value < broker.intValue(minimum)) {
            throw new InvalidConfigurationException(key + " must be greater than or equal to " + minimum + valueOf(minimum, broker));
        }
        if (maximum != null && value > broker.intValue(maximum)) {
            throw new InvalidConfigurationException(key + " must be less than or equal to " + maximum + valueOf(maximum, broker));
        }
    }

    /** The messages for consumer groups stay exactly Kafka's. */
    private static String valueOf(String limit, BrokerConfig broker) {
        return limit.startsWith("group.consumer.") ? "" : ", which is " + broker.intValue(limit);
    }

    /**
     * Dynamic settings of the broker, or of all brokers.
     *
     * @param name the broker's id, or "" for all
     * @throws InvalidRequestException a key that needs a restart, or a wrong value
     * @throws InvalidConfigurationException a key that does not act
     */
    public static void broker(String name, Map<String, String> settings, BrokerConfig current) {
        List<String> fixed = new ArrayList<>();
        for (String key : settings.keySet()) {
            ConfigKey definition = BrokerKeys.KEYS.get(key);
            if (definition == null) {
                throw new InvalidConfigurationException("Unknown broker config name: " + key);
            }
            if (!definition.actsWithoutRestart()) {
                fixed.add(key);
            }
            if (name.isEmpty() && key.equals(CordonedLogDirs.KEY)) {
                throw new InvalidRequestException(key + " cannot be set for all brokers. Specify a broker id");
            }
            if (definition.name().equals(TlsKeys.KEYSTORE_LOCATION) && (name.isEmpty() || key.equals(definition.name()))) {
                throw new InvalidRequestException("A keystore can be set dynamically only for one broker and one listener, as "
                        + "listener.name.<listener>." + TlsKeys.KEYSTORE_LOCATION);
            }
        }
        if (!fixed.isEmpty()) {
            throw new InvalidRequestException("Cannot update these configs dynamically: " + fixed);
        }
        try {
            settings.forEach((key, value) -> BrokerKeys.KEYS.get(key).parse(value));
            BrokerConfig proposed = name.isEmpty() ? current.with(settings, current.perBroker()) : current.with(current.clusterWide(), settings);
            cleanerThreads(current, proposed);
            RemoteStorageRules.checkDefaults(current, proposed);
        } catch (ConfigException e) {
            throw new InvalidRequestException(e.getMessage());
        }
    }

    /**
     * Lets the running parts of this broker check its own dynamic configs, after {@link #broker}. May block on the disk.
     *
     * @param requested the keys that the request names. The others are not checked again, so that a file that has gone bad blocks no other change
     * @throws InvalidRequestException a part could not use its new value
     */
    public static void ownBroker(Map<String, String> settings, Collection<String> requested, CurrentBrokerConfig config) {
        try {
            BrokerConfig proposed = config.get().with(config.get().clusterWide(), settings);
            config.validators().forEach(validator -> validator.validate(proposed, requested));
        } catch (ConfigException e) {
            throw new InvalidRequestException(e.getMessage());
        }
    }

    /** Kafka's guard against a slip of the hand: without a restart the number is at most doubled or halved, and never 0. */
    private static void cleanerThreads(BrokerConfig before, BrokerConfig after) {
        int current = before.intValue("log.cleaner.threads");
        int next = after.intValue("log.cleaner.threads");
        if (next == current) {
            return;
        }
        if (next < 1) {
            throw new ConfigException("Log cleaner threads should be at least 1");
        }
        if (next < current / 2) {
            throw new ConfigException("Log cleaner threads cannot be reduced to less than half the current value " + current);
        }
        if (next > current * 2L) {
            throw new ConfigException("Log cleaner threads cannot be increased to more than double the current value " + current);
        }
    }

    private static void values(String what, ConfigKeys keys, Map<String, String> settings) {
        for (String name : settings.keySet()) {
            if (!keys.contains(name)) {
                throw new InvalidConfigurationException("Unknown " + what + " config name: " + name);
            }
        }
        try {
            settings.forEach((name, value) -> keys.get(name).parse(value));
        } catch (ConfigException e) {
            throw new InvalidConfigurationException(e.getMessage());
        }
    }
}
