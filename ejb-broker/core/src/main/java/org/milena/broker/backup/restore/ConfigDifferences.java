package org.milena.broker.backup.restore;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Circumstances;
import org.milena.broker.config.BrokerConfig;

/** Compares the configs that the topics had at a point with those that they get on this node. */
public final class ConfigDifferences {

    private static final int NAMED_TOPICS = 10;

    private ConfigDifferences() {
    }

    /** One sentence for each config that differs. */
    public static List<String> describe(Catalog point, BrokerConfig node) {
        Circumstances before = point.circumstances();
        if (!before.isKnown()) {
            return List.of("The point does not record the defaults of topic configs. Compare this node's static configs with the lost ones.");
        }
        Map<String, String> defaults = Circumstances.of(node.with(point.brokerConfigs(), Map.of())).topicDefaults();
        List<String> sentences = new ArrayList<>();
        new TreeMap<>(before.topicDefaults()).forEach((name, old) -> {
            List<String> topics = point.topics().stream().filter(topic -> topic.belongsToUsers() && !topic.configs().containsKey(name))
                    .map(Catalog.Topic::name).toList();
            String now = defaults.getOrDefault(name, old);
            if (!now.equals(old) && !topics.isEmpty()) {
                sentences.add(name + " was " + old + ", and is " + now + " here, for " + names(topics) + ".");
            }
        });
        return sentences;
    }

    private static String names(List<String> topics) {
        String first = String.join(", ", topics.subList(0, Math.min(topics.size(), NAMED_TOPICS)));
        return topics.size() <= NAMED_TOPICS ? first : first + " and " + (topics.size() - NAMED_TOPICS) + " more";
    }
}
