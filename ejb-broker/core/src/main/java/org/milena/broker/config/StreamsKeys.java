package org.milena.broker.config;

import static org.milena.common.config.ConfigKey.Unit.COUNT;
import static org.milena.common.config.ConfigKey.Unit.MILLISECONDS;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.broker.cluster.Feature;
import org.milena.broker.group.GroupConfig.Streams;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKey.Unit;
import org.milena.common.config.ConfigKeys;

/**
 * The group and broker keys of Streams groups (KIP-1071). The minimums and maximums bound what a group may set, but not the broker's defaults:
 * earlier releases ignored these keys, and their configurations must still start.
 */
public final class StreamsKeys {

    private static final int NO_BOUND = -1;

    /** The numeric group keys. */
    static final List<Numeric> NUMERIC = List.of(
            new Numeric(Streams.SESSION_TIMEOUT_MS, MILLISECONDS, 1, 45_000, 45_000, 60_000,
                    "A member of a Streams group that sends no heartbeat for this long is removed from the group."),
            new Numeric(Streams.HEARTBEAT_INTERVAL_MS, MILLISECONDS, 1, 5_000, 5_000, 15_000,
                    "How often the members of a Streams group send heartbeats."),
            new Numeric(Streams.ASSIGNMENT_INTERVAL_MS, MILLISECONDS, 0, 1_000, 0, 15_000,
                    "The minimum time between two assignment computations of a Streams group."),
            new Numeric(Streams.INITIAL_REBALANCE_DELAY_MS, MILLISECONDS, 0, 3_000, NO_BOUND, NO_BOUND,
                    "How long a Streams group that was empty waits for more members before it assigns tasks."),
            new Numeric(Streams.NUM_STANDBY_REPLICAS, COUNT, 0, 0, NO_BOUND, 2, "The number of standby replicas of each stateful task."));

    private static final String TAGS = "The client tags, such as zone, across whose values the replicas of a stateful task are spread.";

    /**
     * A numeric group key with the defaults of its broker keys.
     *
     * @param floor the smallest value that any of these keys accepts
     */
    record Numeric(String name, Unit unit, int floor, int standard, int min, int max, String documentation) {

        /** Null if there is none. */
        String minKey() {
            return min == NO_BOUND ? null : name.replaceFirst("streams", "group.streams.min");
        }

        /** Null if there is none. */
        String maxKey() {
            return max == NO_BOUND ? null : name.replaceFirst("streams(\\.num)?", "group.streams.max");
        }

        private ConfigKeys.Definition define(ConfigKeys keys, String key, int defaultValue, Scope scope) {
            return keys.key(key, Type.INT, String.valueOf(defaultValue), scope).in(unit).atLeast(floor);
        }
    }

    private StreamsKeys() {
    }

    /** Whether a group key belongs to Streams groups. */
    public static boolean isGroupKey(String name) {
        return name.startsWith("streams.");
    }

    /** A warning for the operator if the configuration sets broker keys of Streams groups, which earlier releases accepted and ignored. */
    public static Optional<String> upgradeWarning(BrokerConfig config) {
        List<String> set = BrokerKeys.KEYS.all().keySet().stream().filter(name -> name.startsWith("group.streams.") && config.isSet(name)).toList();
        return set.isEmpty() ? Optional.empty() : Optional.of("These configs now take effect for Streams groups; earlier releases ignored them: "
                + String.join(", ", set) + ". Check their values if they were copied from Apache Kafka");
    }

    /** Defines the broker keys. */
    static void define(ConfigKeys keys) {
        for (Numeric key : NUMERIC) {
            key.define(keys, "group." + key.name, key.standard, Scope.BROKER)
                    .add(key.documentation + " Groups can override it with " + key.name + ".");
            if (key.minKey() != null) {
                key.define(keys, key.minKey(), key.min, Scope.BROKER).add("The minimum " + key.name + " that a group may set.");
            }
            if (key.maxKey() != null) {
                key.define(keys, key.maxKey(), key.max, Scope.BROKER).add("The maximum " + key.name + " that a group may set.");
            }
        }
        keys.key("group.streams.max.size", Type.INT, String.valueOf(Integer.MAX_VALUE), Scope.BROKER).atLeast(1).in(COUNT)
                .add("The maximum number of members in a Streams group. Each stream thread is a member.");
        keys.key("group." + Streams.RACK_AWARE_ASSIGNMENT_TAGS, Type.LIST, "", Scope.BROKER)
                .add(TAGS + " Groups can override it with " + Streams.RACK_AWARE_ASSIGNMENT_TAGS + ".");
    }

    static void defineGroupKeys(ConfigKeys keys) {
        for (Numeric key : NUMERIC) {
            String bounds = key.maxKey() == null ? "" : key.minKey() == null ? " It must not exceed " + key.maxKey() + "."
                    : " It must be between " + key.minKey() + " and " + key.maxKey() + ".";
            key.define(keys, key.name, key.standard, Scope.GROUP).or("group." + key.name).sinceLevel(Feature.STREAMS_GROUPS.level())
                    .add(key.documentation + bounds);
        }
        keys.key(Streams.RACK_AWARE_ASSIGNMENT_TAGS, Type.LIST, "", Scope.GROUP).or("group." + Streams.RACK_AWARE_ASSIGNMENT_TAGS)
                .sinceLevel(Feature.STREAMS_GROUPS.level()).add(TAGS);
    }
}
