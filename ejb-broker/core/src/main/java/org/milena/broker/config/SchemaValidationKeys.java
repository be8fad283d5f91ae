package org.milena.broker.config;

import java.util.Set;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;

/** The topic keys of broker-side schema validation. */
public final class SchemaValidationKeys {

    public static final String KEY = "milena.key.schema.validation";
    public static final String VALUE = "milena.value.schema.validation";
    public static final Set<String> NAMES = Set.of(KEY, VALUE);

    private SchemaValidationKeys() {
    }

    static void defineForTopics(ConfigKeys keys) {
        define(keys, KEY, "key");
        define(keys, VALUE, "value");
    }

    private static void define(ConfigKeys keys, String name, String part) {
        keys.key(name, Type.STRING, "none", Scope.TOPIC).oneOf("none", "id", "payload")
                .add("How the broker checks each record's " + part + " against the built-in schema registry. id requires a schema id that is "
                        + "registered under the topic's " + part + " subject; payload also requires the data to match that schema. A null " + part
                        + " is accepted.");
    }
}
