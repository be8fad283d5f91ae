package org.milena.broker.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.broker.config.ConfigKey.Scope;
import org.milena.broker.config.ConfigKey.Unit;
import org.milena.broker.config.ConfigKey.Update;

/** A set of {@link ConfigKey}s, by name; with the small language the definitions are written in. */
public final class ConfigKeys {

    private final Map<String, ConfigKey> keys = new TreeMap<>();
    private final Set<String> security = new TreeSet<>();
    private final Set<String> perListener = new TreeSet<>();
    private final Set<String> perMechanism = new TreeSet<>();

    ConfigKeys() {
    }

    /** Also finds the key that a name with a listener's prefix overrides, as in {@code listener.name.external.ssl.client.auth}. */
    public ConfigKey get(String name) {
        ConfigKey key = keys.get(name);
        return key != null ? key : ListenerKeyName.parse(name, this).map(parsed -> keys.get(parsed.key())).orElse(null);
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
    Set<String> perListener() {
        return perListener;
    }

    /** The keys that {@code listener.name.<listener>.<mechanism>.<key>} overrides. */
    Set<String> perMechanism() {
        return perMechanism;
    }

    /** Sorted by name. */
    public Map<String, ConfigKey> all() {
        return java.util.Collections.unmodifiableMap(keys);
    }

    Definition key(String name, Type type, String defaultValue, Scope scope) {
        return new Definition(name, type, defaultValue, scope);
    }

    /** A broker key for which {@link #isSecurity} holds. */
    Definition securityKey(String name, Type type, String defaultValue) {
        security.add(name);
        return key(name, type, defaultValue, Scope.BROKER);
    }

    /** A key under construction; {@link #add} ends it. */
    final class Definition {
        private final String name;
        private final Type type;
        private final String defaultValue;
        private final Scope scope;
        private ConfigDef.Validator validator;
        private Importance importance = Importance.MEDIUM;
        private Unit unit = Unit.NONE;
        private Update update = Update.READ_ONLY;
        private List<String> synonyms = List.of();

        private Definition(String name, Type type, String defaultValue, Scope scope) {
            this.name = name;
            this.type = type;
            this.defaultValue = defaultValue;
            this.scope = scope;
            if (scope != Scope.BROKER) {
                update = Update.CLUSTER_WIDE;
            }
        }

        Definition atLeast(Number minimum) {
            validator = ConfigDef.Range.atLeast(minimum);
            return this;
        }

        Definition between(Number minimum, Number maximum) {
            validator = ConfigDef.Range.between(minimum, maximum);
            return this;
        }

        Definition oneOf(String... values) {
            validator = ConfigDef.ValidString.in(values);
            return this;
        }

        Definition check(ConfigDef.Validator other) {
            validator = other;
            return this;
        }

        Definition high() {
            importance = Importance.HIGH;
            return this;
        }

        Definition low() {
            importance = Importance.LOW;
            return this;
        }

        Definition in(Unit what) {
            unit = what;
            return this;
        }

        Definition clusterWide() {
            update = Update.CLUSTER_WIDE;
            return this;
        }

        Definition perBroker() {
            update = Update.PER_BROKER;
            return this;
        }

        /** Each listener may have its own value. */
        Definition perListener() {
            perListener.add(name);
            return this;
        }

        /** Each listener, and each SASL mechanism of a listener, may have its own value. */
        Definition perMechanism() {
            perMechanism.add(name);
            return perListener();
        }

        Definition or(String... names) {
            synonyms = List.of(names);
            return this;
        }

        void add(String documentation) {
            ConfigKey key = new ConfigKey(name, type, defaultValue, validator, importance, documentation, scope, unit, update, synonyms);
            if (keys.put(name, key) != null) {
                throw new IllegalStateException("defined twice: " + name);
            }
            if (defaultValue != null) {
                key.parse(defaultValue);
            }
        }
    }

    /** Copies the entries whose key is in this set. */
    Map<String, String> known(Map<String, String> values) {
        Map<String, String> result = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            if (contains(name)) {
                result.put(name, value);
            }
        });
        return result;
    }
}
