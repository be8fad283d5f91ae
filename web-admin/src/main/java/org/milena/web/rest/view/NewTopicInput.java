package org.milena.web.rest.view;

import java.util.HashMap;
import java.util.Map;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.web.rest.json.InvalidFieldException;

/**
 * A request to create a topic.
 *
 * @param partitions        null for the broker's default
 * @param replicationFactor null for the broker's default
 * @param settings          the topic configs to override; entries with a null value are ignored
 */
public record NewTopicInput(String name, Integer partitions, Integer replicationFactor, Map<String, String> settings) {

    public NewTopicInput {
        if (name == null) {
            throw new InvalidFieldException("name", "is missing");
        }
        checkPositive("partitions", partitions);
        checkPositive("replicationFactor", replicationFactor);
        settings = settings == null ? Map.of() : settings;
    }

    private static void checkPositive(String field, Integer number) {
        if (number != null && number < 1) {
            throw new InvalidFieldException(field, "must be 1 or more, or omitted to use the broker's default");
        }
    }

    public NewTopic toNewTopic() {
        Map<String, String> configs = new HashMap<>(settings);
        configs.values().removeIf(value -> value == null);
        return new NewTopic(name, partitions == null ? -1 : partitions, replicationFactor == null ? -1 : replicationFactor, configs);
    }
}
