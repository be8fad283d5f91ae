package org.milena.common.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.ConfigKey.PathUse;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKey.Unit;
import org.milena.common.config.ConfigKey.Update;

/** A set of {@link ConfigKey}s, by name, and the builder that declares them. It is filled once, by a static initializer. */
public final class ConfigKeys {

    private final Map<String, ConfigKey> keys = new TreeMap<>();
    private final Set<String> security = new TreeSet<>();
    private final Set<String> perListener = new TreeSet<>();
    private final Set<String> perMechanism = new TreeSet<>();
    private final BiFunction<String, ConfigKeys, Optional<String>> overridden;

    public ConfigKeys() {
        this((name, declared) -> Optional.empty());
    }

    /** @param overridden returns the name of the declared key that an undeclared name overrides */
    public ConfigKeys(BiFunction<String, ConfigKeys, Optional<String>> overridden) {
        this.overridden = overridden;
    }

    /** Also finds the key that a name with a listener's prefix overrides, as in {@code listener.name.external.ssl.client.auth}. */
    public ConfigKey get(String name) {
        ConfigKey key = keys.get(name);
        return key != null ? key : overridden.apply(name, this).map(keys::get).orElse(null);
    }

    public boolean contains(String name) {
        return get(name) != null;
    }

    /**
     * Whether this is a security key. It counts only in {@code milena.properties} or with the prefix {@code milena.}, because another application
     * of the server may have a property or variable of the same name.
     */
    public boolean isSecurity(String name) {
        ConfigKey key = get(name);
        return key != null && (security.contains(key.name()) || !keys.containsKey(name)); // So is every override of a listener.
    }

    /** The keys that {@code listener.name.<listener>.<key>} overrides. */
    public Set<String> perListener() {
        return perListener;
    }

    /** The keys that {@code listener.name.<listener>.<mechanism>.<key>} overrides. */
    public Set<String> perMechanism() {
        return perMechanism;
    }

    /** Sorted by name. */
    public Map<String, ConfigKey> all() {
        return java.util.Collections.unmodifiableMap(keys);
    }

    public Definition key(String name, Type type, String defaultValue, Scope scope) {
        return new Definition(name, type, defaultValue, scope);
    }

    /** A key of a service. */
    public Definition key(String name, Type type, String defaultValue) {
        return key(name, type, defaultValue, Scope.SERVICE);
    }

    /** These keys for Kafka's interfaces that require a {@link ConfigDef}, such as a converter's. */
    public ConfigDef toConfigDef() {
        ConfigDef definition = new ConfigDef();
        keys.values().forEach(key -> definition.define(key.name(), key.type(), key.defaultValue(), key.validator(), key.importance(),
                key.documentation()));
        return definition;
    }

    /** A broker key for which {@link #isSecurity} holds. */
    public Definition securityKey(String name, Type type, String defaultValue) {
        security.add(name);
        return key(name, type, defaultValue, Scope.BROKER);
    }

    /** A key under construction; {@link #add} ends it. */
    public final class Definition {
        private final String name;
        private final Type type;
        private final String defaultValue;
        private final Scope scope;
        private ConfigDef.Validator validator;
        private Importance importance = Importance.MEDIUM;
        private Unit unit = Unit.NONE;
        private Update update = Update.READ_ONLY;
        private List<String> synonyms = List.of();
        private ToIntFunction<String> level = value -> 0;
        private PathUse pathUse = PathUse.NONE;

        private Definition(String name, Type type, String defaultValue, Scope scope) {
            this.name = name;
            this.type = type;
            this.defaultValue = defaultValue;
            this.scope = scope;
            if (scope == Scope.TOPIC || scope == Scope.GROUP) {
                update = Update.CLUSTER_WIDE;
            }
        }

        public Definition atLeast(Number minimum) {
            validator = ConfigDef.Range.atLeast(minimum);
            return this;
        }

        public Definition between(Number minimum, Number maximum) {
            validator = ConfigDef.Range.between(minimum, maximum);
            return this;
        }

        public Definition oneOf(String... values) {
            validator = ConfigDef.ValidString.in(values);
            return this;
        }

        public Definition check(ConfigDef.Validator other) {
            validator = other;
            return this;
        }

        /**
         * Refuses a value that fails the test. The error leaves out the value, which may contain a password.
         *
         * @param allowed completes the sentence "The key must be ..."
         */
        public Definition require(String allowed, Predicate<String> test) {
            return check(ConfigDef.LambdaValidator.with((key, value) -> {
                if (value != null && !test.test(ConfigDef.convertToString(value, type))) {
                    throw new ConfigException(key + " must be " + allowed);
                }
            }, () -> allowed));
        }

        public Definition high() {
            importance = Importance.HIGH;
            return this;
        }

        public Definition low() {
            importance = Importance.LOW;
            return this;
        }

        public Definition in(Unit what) {
            unit = what;
            return this;
        }

        /** The value names a file or directory that must exist, or a list of them. */
        public Definition readPath() {
            pathUse = PathUse.READ;
            return this;
        }

        /** The value names a file or directory that Milena creates, or a list of them. */
        public Definition writtenPath() {
            pathUse = PathUse.WRITTEN;
            return this;
        }

        public Definition clusterWide() {
            update = Update.CLUSTER_WIDE;
            return this;
        }

        public Definition perBroker() {
            update = Update.PER_BROKER;
            return this;
        }

        /** Each listener may have its own value. */
        public Definition perListener() {
            perListener.add(name);
            return this;
        }

        /** Each listener, and each SASL mechanism of a listener, may have its own value. */
        public Definition perMechanism() {
            perMechanism.add(name);
            return perListener();
        }

        public Definition or(String... names) {
            synonyms = List.of(names);
            return this;
        }

        /** The feature level that introduced a dynamic key. It cannot be set while a broker of a lower level is registered. */
        public Definition sinceLevel(int first) {
            return sinceLevel(value -> first);
        }

        /** For a key of which earlier releases accept only some values. */
        public Definition sinceLevel(ToIntFunction<String> ofValue) {
            level = ofValue;
            return this;
        }

        public void add(String documentation) {
            ConfigKey key = new ConfigKey(name, type, defaultValue, validator, importance, documentation, scope, unit, update, synonyms, level,
                    pathUse);
            if (keys.put(name, key) != null) {
                throw new IllegalStateException("defined twice: " + name);
            }
            if (defaultValue != null) {
                key.parse(defaultValue);
            }
        }
    }

    /** Copies the entries whose key is in this set. */
    public Map<String, String> known(Map<String, String> values) {
        Map<String, String> result = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            if (contains(name)) {
                result.put(name, value);
            }
        });
        return result;
    }
}
