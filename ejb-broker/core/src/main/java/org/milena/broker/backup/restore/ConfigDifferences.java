package org.milena.broker.backup.restore;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Circumstances;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.Protection;

/** Compares the configs of a point's cluster with those of this node. */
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

    /** @throws BackupException if this node would serve the point's records with less protection than its cluster had */
    static void ensureProtected(Catalog point, BrokerConfig node) {
        Set<Protection> own = Protection.of(node.with(point.brokerConfigs(), Map.of()));
        List<String> lacking = point.circumstances().protections().stream().filter(each -> !own.contains(each)).sorted()
                .map(Protection::label).toList();
        if (!lacking.isEmpty()) {
            throw new BackupException("The cluster of the recovery point was secured, but this node would serve its records without "
                    + String.join(" and ", lacking) + ". First run milena secure, or use a bundle. To go on without, run restore with --insecure");
        }
    }

    private static String names(List<String> topics) {
        String first = String.join(", ", topics.subList(0, Math.min(topics.size(), NAMED_TOPICS)));
        return topics.size() <= NAMED_TOPICS ? first : first + " and " + (topics.size() - NAMED_TOPICS) + " more that do not set it";
    }
}
