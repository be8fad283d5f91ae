package org.milena.broker.backup.format;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.config.Protection;

/**
 * What a point keeps of the controller's static configs, which no restore brings back. A point of release 0.5 has {@link #UNKNOWN}.
 *
 * @param topicDefaults the value of each topic config for a topic that does not set it
 */
public record Circumstances(Map<String, String> topicDefaults, Set<Protection> protections) {

    public static final Circumstances UNKNOWN = new Circumstances(Map.of(), Set.of());

    /** Among a catalog's resources, where release 0.5 can read it. */
    public static final String TYPE = "circumstances";

    private static final String TOPIC_DEFAULTS = "topic-defaults";
    private static final String PROTECTIONS = "protections";

    /** @param config with its dynamic values */
    public static Circumstances of(BrokerConfig config) {
        return new Circumstances(LogConfigs.topicDefaults(config), Protection.of(config));
    }

    public boolean isKnown() {
        return !topicDefaults.isEmpty();
    }

    /** The configs that a topic with these own ones had. */
    public Map<String, String> effective(Map<String, String> own) {
        Map<String, String> all = new TreeMap<>(topicDefaults);
        all.putAll(own);
        return all;
    }

    Map<String, Map<String, String>> encode() {
        return Map.of(TOPIC_DEFAULTS, topicDefaults, PROTECTIONS, protections.stream().collect(Collectors.toMap(Enum::name, any -> "true")));
    }

    static Circumstances decode(Map<String, Map<String, String>> resources) {
        Map<String, String> protections = resources.getOrDefault(PROTECTIONS, Map.of());
        return new Circumstances(resources.getOrDefault(TOPIC_DEFAULTS, Map.of()),
                List.of(Protection.values()).stream().filter(each -> protections.containsKey(each.name())).collect(Collectors.toSet()));
    }
}
