package org.milena.common.config;

import java.util.List;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * The declaration of a config key: the single source for parsing, DescribeConfigs, AlterConfigs and the reference in the manual.
 *
 * @param defaultValue as text; null when there is none
 * @param validator    may be null: every value of the type is allowed
 * @param synonyms     broker keys that stand in when this one is not set, the strongest first. A topic key names the broker keys
 *                     of its default; a broker key of a family in several units (…ms, …minutes, …hours) names the others.
 * @param level        maps a valid value to the feature level that all brokers need before it may be stored; 0 if every release knows it
 */
public record ConfigKey(String name, ConfigDef.Type type, String defaultValue, ConfigDef.Validator validator,
                        ConfigDef.Importance importance, String documentation, Scope scope, Unit unit, Update update,
                        List<String> synonyms, ToIntFunction<String> level, PathUse pathUse) {

    /** What the key belongs to. {@code SERVICE} is Connect, one of its converters, or SQL. */
    public enum Scope { BROKER, TOPIC, GROUP, SERVICE }

    /** How a broker key changes: Kafka's update modes. */
    public enum Update {
        READ_ONLY("read-only"), PER_BROKER("per-broker"), CLUSTER_WIDE("cluster-wide");

        private final String text;

        Update(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** What Milena does with the file or directory that a value names, as a path or as a local URL. */
    public enum PathUse {
        NONE,
        /** It must exist. */
        READ,
        /** It is created if it is missing. */
        WRITTEN
    }

    /** The unit of a numeric value. */
    public enum Unit {
        NONE(""), MILLISECONDS("ms"), SECONDS("seconds"), MINUTES("minutes"), HOURS("hours"),
        BYTES("bytes"), MEBIBYTES("MiB"), BYTES_PER_SECOND("bytes/s"), COUNT("number");

        private final String text;

        Unit(String text) {
            this.text = text;
        }

        /** How many milliseconds one of this unit is. */
        public long toMillis() {
            return switch (this) {
                case SECONDS -> 1_000L;
                case MINUTES -> 60_000L;
                case HOURS -> 3_600_000L;
                default -> 1L;
            };
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Passwords and the like: never shown. */
    public boolean sensitive() {
        return type == ConfigDef.Type.PASSWORD;
    }

    /** This key under another name: with the prefix of a listener or of a service. */
    public ConfigKey named(String other) {
        return new ConfigKey(other, type, defaultValue, validator, importance, documentation, scope, unit, update, synonyms, level, pathUse);
    }

    public boolean actsWithoutRestart() {
        return update != Update.READ_ONLY;
    }

    /**
     * The typed value of {@code text}, checked.
     *
     * @throws ConfigException in Kafka's words: key, value and what is wrong with it
     */
    public Object parse(String text) {
        Object value = ConfigDef.parseType(name, text, type);
        if (validator != null && value != null) {
            validator.ensureValid(name, value);
        }
        return value;
    }

    /** The typed default, or null. */
    public Object defaultTyped() {
        return defaultValue == null ? null : ConfigDef.parseType(name, defaultValue, type);
    }

    /** What may be set, for people. */
    public String allowed() {
        if (validator != null) {
            return validator.toString();
        }
        return switch (type) {
            case BOOLEAN -> "true or false";
            case INT, LONG, SHORT -> "a whole number";
            case DOUBLE -> "a number";
            case LIST -> "a comma-separated list";
            default -> "text";
        };
    }
}
