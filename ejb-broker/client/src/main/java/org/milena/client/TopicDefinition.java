package org.milena.client;

import java.util.Map;

/**
 * The desired partition count, replication factor and configs of a topic.
 *
 * @param partitions        the partition count, or {@link #BROKER_DEFAULT} for the broker's {@code num.partitions}
 * @param replicationFactor the replication factor, or {@link #BROKER_DEFAULT} for the broker's {@code default.replication.factor}
 * @param configs           the topic config overrides by name, such as {@code retention.ms}
 */
public record TopicDefinition(String name, int partitions, short replicationFactor, Map<String, String> configs) {

    public static final short BROKER_DEFAULT = -1;

    public TopicDefinition {
        configs = Map.copyOf(configs);
    }
}
