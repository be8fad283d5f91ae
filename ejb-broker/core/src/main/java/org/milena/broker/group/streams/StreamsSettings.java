package org.milena.broker.group.streams;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.milena.broker.group.GroupConfig.Streams;
import org.milena.broker.group.ShardContext;

/** The effective configs of one Streams group: its own, or else the broker's defaults. */
record StreamsSettings(Map<String, String> overrides, Streams defaults) {

    static StreamsSettings of(ShardContext context, String groupId) {
        return new StreamsSettings(context.metadata().get().groupConfigs().getOrDefault(groupId, Map.of()), context.config().get().streams());
    }

    int sessionTimeoutMs() {
        return value(Streams.SESSION_TIMEOUT_MS, defaults.sessionTimeoutMs());
    }

    int heartbeatIntervalMs() {
        return value(Streams.HEARTBEAT_INTERVAL_MS, defaults.heartbeatIntervalMs());
    }

    int assignmentIntervalMs() {
        return value(Streams.ASSIGNMENT_INTERVAL_MS, defaults.assignmentIntervalMs());
    }

    int initialRebalanceDelayMs() {
        return value(Streams.INITIAL_REBALANCE_DELAY_MS, defaults.initialRebalanceDelayMs());
    }

    int standbyReplicas() {
        return value(Streams.NUM_STANDBY_REPLICAS, defaults.standbyReplicas());
    }

    List<String> rackAwareTags() {
        String value = overrides.get(Streams.RACK_AWARE_ASSIGNMENT_TAGS);
        return (value == null ? defaults.rackAwareTags().stream() : Stream.of(value.split(","))).map(String::trim).filter(tag -> !tag.isEmpty())
                .distinct().toList();
    }

    private int value(String key, int brokerDefault) {
        String value = overrides.get(key);
        return value == null ? brokerDefault : Integer.parseInt(value.trim());
    }
}
