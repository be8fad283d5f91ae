package org.milena.broker.config;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.broker.api.registry.SchemaUse.Strategy;
import org.milena.broker.cluster.Feature;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;

/** The topic keys of broker-side schema validation. */
public final class SchemaValidationKeys {

    public static final String KEY = "milena.key.schema.validation";
    public static final String VALUE = "milena.value.schema.validation";
    public static final String KEY_STRATEGY = "confluent.key.subject.name.strategy";
    public static final String VALUE_STRATEGY = "confluent.value.subject.name.strategy";
    public static final String CONTEXT = "confluent.schema.validation.context.name";
    public static final Set<String> NAMES = Set.of(KEY, VALUE, KEY_STRATEGY, VALUE_STRATEGY, CONTEXT);

    private static final String DEFAULT_CONTEXT = "default";
    private static final String STRATEGY_PACKAGE = "io.confluent.kafka.serializers.subject.";
    private static final String DEFAULT_STRATEGY = STRATEGY_PACKAGE + "TopicNameStrategy";
    private static final Map<String, Strategy> STRATEGIES = Map.of(DEFAULT_STRATEGY, Strategy.TOPIC_NAME,
            STRATEGY_PACKAGE + "RecordNameStrategy", Strategy.RECORD_NAME, STRATEGY_PACKAGE + "TopicRecordNameStrategy", Strategy.TOPIC_RECORD_NAME);

    private SchemaValidationKeys() {
    }

    /** @param config null if it is not set */
    public static Strategy strategy(String config) {
        return config == null ? Strategy.TOPIC_NAME : STRATEGIES.get(config.trim());
    }

    /** Returns the context's name with its leading dot, or null for the default context. */
    public static String context(String config) {
        String name = config == null ? DEFAULT_CONTEXT : config.trim();
        return name.equals(DEFAULT_CONTEXT) || name.equals(".") ? null : name.startsWith(".") ? name : "." + name;
    }

    static void defineForTopics(ConfigKeys keys) {
        define(keys, KEY, "key");
        define(keys, VALUE, "value");
        defineStrategy(keys, KEY_STRATEGY, "key");
        defineStrategy(keys, VALUE_STRATEGY, "value");
        keys.key(CONTEXT, Type.STRING, DEFAULT_CONTEXT, Scope.TOPIC).low().sinceLevel(Feature.SCHEMA_CONTEXTS.level())
                .require("default, or a context such as .eu", name -> name.matches("[^:*\\s]+"))
                .add("The context of the schema registry in which schema validation looks for the topic's subjects.");
    }

    private static void defineStrategy(ConfigKeys keys, String name, String part) {
        keys.key(name, Type.STRING, DEFAULT_STRATEGY, Scope.TOPIC).low().oneOf(STRATEGIES.keySet().stream().sorted().toArray(String[]::new))
                .sinceLevel(Feature.SCHEMA_CONTEXTS.level())
                .add("How schema validation finds the subject of a record's " + part + ": from the topic's name, the record's name, or both. "
                        + "Set it to the strategy of the producers' serializers.");
    }

    private static void define(ConfigKeys keys, String name, String part) {
        keys.key(name, Type.STRING, "none", Scope.TOPIC).oneOf("none", "id", "payload").sinceLevel(Feature.SCHEMA_REGISTRY.level())
                .add("How the broker checks each record's " + part + " against the built-in schema registry. id requires a schema id that is "
                        + "registered under the topic's " + part + " subject; payload also requires the data to match that schema. A null " + part
                        + " is accepted.");
    }
}
