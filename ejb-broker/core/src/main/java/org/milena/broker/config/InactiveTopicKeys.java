package org.milena.broker.config;

import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.TopicConfig;
import org.milena.broker.cluster.Feature;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;

/**
 * Kafka's topic configs for features that Milena does not have. Tools such as MirrorMaker copy them along with the others, so they are stored and
 * described. A value is accepted if Kafka would behave as Milena does under it; any other is refused with the cause.
 */
public final class InactiveTopicKeys {

    public static final Set<String> NAMES = define(new ConfigKeys()).all().keySet();

    private InactiveTopicKeys() {
    }

    static ConfigKeys define(ConfigKeys keys) {
        onlyFalse(keys, TopicConfig.PREALLOCATE_CONFIG, "Milena does not preallocate segment files");
        return keys;
    }

    private static ConfigKeys.Definition key(ConfigKeys keys, String name, Type type, String defaultValue) {
        return keys.key(name, type, defaultValue, Scope.TOPIC).low().sinceLevel(Feature.KAFKA_TOPIC_CONFIGS.level());
    }

    private static void onlyFalse(ConfigKeys keys, String name, String cause) {
        key(keys, name, Type.BOOLEAN, "false").check(only(Boolean.FALSE::equals, "false", cause)).add(cause + ".");
    }

    private static ConfigDef.Validator only(Predicate<Object> isAccepted, String accepted, String cause) {
        return ConfigDef.LambdaValidator.with((name, value) -> {
            if (!isAccepted.test(value)) {
                throw new ConfigException(name, value, cause + ", so the value must be " + accepted);
            }
        }, () -> accepted);
    }
}
