package org.milena.client;

import java.util.List;

/**
 * The differences between an existing topic and its definition.
 *
 * @param descriptions one description per difference, such as "it has 1 partition, not 6"
 * @param commands     the command lines for Kafka's tools that would align the topic with its definition. A difference in the replication factor,
 *                     an excess of partitions and an unknown config have no command
 */
public record TopicDifferences(List<String> descriptions, List<String> commands) {

    static final TopicDifferences NONE = new TopicDifferences(List.of(), List.of());

    public boolean isEmpty() {
        return descriptions.isEmpty();
    }
}
