package org.milena.broker.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.TopicConfig;

/** What must hold between the configs of tiered storage. The order of the checks and the messages are Kafka's, because clients see them. */
public final class RemoteStorageRules {

    private static final String PLUGIN_CLASS = "remote.log.storage.manager.class.name";
    private static final long UNLIMITED = -1;
    private static final long AS_TOTAL = -2;

    /** The total retention, the local retention and the copy lag in one unit. Their keys are a prefix, Kafka's topic key and the unit. */
    private record Limits(String prefix, String unit, long total, long local, long lag) {

        static Limits of(String prefix, String unit, BrokerConfig broker, Map<String, String> topic) {
            ToLongFunction<String> value = name -> Long.parseLong(LogConfigs.effective(broker, topic, TopicKeys.KEYS.get(name + unit)).trim());
            return new Limits(prefix, unit, value.applyAsLong("retention."), value.applyAsLong("local.retention."),
                    value.applyAsLong("remote.copy.lag."));
        }

        String totalKey() {
            return prefix + "retention." + unit;
        }

        String localKey() {
            return prefix + "local.retention." + unit;
        }

        void checkRetention() {
            if (total >= 0 && local == UNLIMITED) {
                throw new ConfigException(localKey(), local, "Value must not be -1 as " + totalKey() + " value is set as " + total + ".");
            }
            if (total >= 0 && local > total) {
                throw new ConfigException(localKey(), local, "Value must not be more than " + totalKey() + " property value: " + total);
            }
        }

        void checkLag() {
            long limit = local == AS_TOTAL ? total : local;
            if (limit >= 0 && lag > limit) {
                throw new ConfigException(prefix + "remote.copy.lag." + unit, lag,
                        "Value must not exceed " + localKey() + " (effective value: " + limit + ")");
            }
        }

        void checkReadOnly() {
            if (local != AS_TOTAL && local != total) {
                throw new ConfigException("When `remote.log.copy.disable` is set to true, the `" + localKey() + "` and `" + totalKey()
                        + "` must be set to the identical value because there will be no more logs copied to the remote storage.");
            }
        }
    }

    private RemoteStorageRules() {
    }

    /**
     * Checks the retention and the copy lag of a tiered topic whose single values are valid.
     *
     * @throws ConfigException two values, its own or inherited, contradict each other
     */
    public static void checkTopic(Map<String, String> configs, BrokerConfig broker) {
        List<Limits> limits = Stream.of("bytes", "ms").map(unit -> Limits.of("", unit, broker, configs)).toList();
        limits.forEach(Limits::checkRetention);
        limits.forEach(Limits::checkLag);
        if (LogConfigs.flag(broker, configs, TopicConfig.REMOTE_LOG_COPY_DISABLE_CONFIG)) {
            limits.forEach(Limits::checkReadOnly);
        }
    }

    /** Checks a dynamic change of the broker's defaults. Defaults that it leaves alone do not block it. */
    static void checkDefaults(BrokerConfig before, BrokerConfig after) {
        List<Limits> limits = defaults(after);
        if (!limits.equals(defaults(before))) {
            limits.forEach(Limits::checkRetention);
            limits.forEach(Limits::checkLag);
        }
    }

    /** Checks the static configs at the start. */
    static BrokerConfig checkStatic(BrokerConfig config) {
        if (config.flag(RemoteStorageKeys.SYSTEM_ENABLE)) {
            defaults(config).forEach(Limits::checkRetention);
        }
        return config;
    }

    private static List<Limits> defaults(BrokerConfig broker) {
        return Stream.of("ms", "bytes").map(unit -> Limits.of("log.", unit, broker, Map.of())).toList();
    }

    /**
     * Refuses a copied {@code server.properties} whose operator expects Kafka's plugin to be used.
     *
     * @param lookup returns the configured value of any key, including the keys that Milena does not declare
     */
    static void refusePlugin(Map<String, String> staticConfigs, Function<String, Optional<String>> lookup) {
        if (Boolean.parseBoolean(staticConfigs.get(RemoteStorageKeys.SYSTEM_ENABLE)) && lookup.apply(PLUGIN_CLASS).isPresent()
                && staticConfigs.getOrDefault(ObjectStoreKeys.URL, "").isBlank()) {
            throw new ConfigException(PLUGIN_CLASS + " and rsm.config.* configure a plugin of Apache Kafka. Milena needs no plugin for tiered "
                    + "storage, and cannot read the objects that the plugin has written. Set " + ObjectStoreKeys.URL + " to a bucket or prefix of "
                    + "its own. To keep the remote records, migrate the topics from the running Kafka");
        }
    }
}
