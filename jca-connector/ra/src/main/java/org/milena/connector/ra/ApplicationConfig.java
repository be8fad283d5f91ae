package org.milena.connector.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds what an application's config sets for its listeners, senders and topics: {@code milena.connector.KIND.NAME.PROPERTY}. */
final class ApplicationConfig {

    private static final Logger LOG = System.getLogger(ApplicationConfig.class.getName());

    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{([^:}]+)(?::([^}]*))?}");
    private static final Pattern SEPARATOR = Pattern.compile("[^a-z0-9]");

    private final ConfigValues values;

    ApplicationConfig(ConfigValues values) {
        this.values = values;
    }

    /**
     * Returns the properties that the config sets. Their keys may also be spelled like Kafka's configs or like environment variables.
     *
     * @param kind listener, sender or topic
     * @throws IllegalArgumentException if the config sets a property that is not among {@code known}
     */
    Map<String, String> overrides(String kind, String name, Set<String> known) {
        String prefix = "milena.connector." + kind + "." + name + ".";
        Map<String, String> overrides = new LinkedHashMap<>();
        known.forEach(property -> put(overrides, property, prefix + property));
        String relaxedPrefix = relaxed(prefix);
        for (String key : values.keys()) {
            if (!key.regionMatches(true, 0, "milena", 0, "milena".length()) || !relaxed(key).startsWith(relaxedPrefix)) {
                continue;
            }
            String rest = relaxed(key).substring(relaxedPrefix.length());
            String property = known.stream().filter(rest.replace(".", "")::equalsIgnoreCase).findAny().orElse(null);
            if (property == null && !rest.contains(".")) { // with a dot, the key may belong to a longer name
                throw new IllegalArgumentException("The config " + key + " names no property of a " + kind + ". Use one of "
                        + String.join(", ", known));
            }
            if (property != null && (key.startsWith(prefix) || key.equals(key.toUpperCase(Locale.ROOT)))) { // names differ by case and separators
                put(overrides, property, key);
            }
        }
        if (!overrides.isEmpty()) {
            LOG.log(Level.INFO, "The config sets " + String.join(", ", overrides.keySet()) + " of " + kind + " " + name);
        }
        return overrides;
    }

    /** The keys that begin with this name, as a config file spells it. */
    List<String> overrideKeys(String kind, String name) {
        String prefix = "milena.connector." + kind + "." + name + ".";
        return StreamSupport.stream(values.keys().spliterator(), false).filter(key -> key.startsWith(prefix)).toList();
    }

    /** The keys that are set and apply to every listener and sender. */
    List<String> defaultKeys() {
        return Stream.of(ServerDefaults.BOOTSTRAP_SERVERS, ServerDefaults.CLIENT_CONFIG_FILE, ServerDefaults.SCHEMA_REGISTRY_URL,
                ServerDefaults.SCHEMA_REGISTRY_USER_INFO, MapperChoice.CONFIG_KEY).filter(key -> own(key) != null).toList();
    }

    private void put(Map<String, String> overrides, String property, String key) {
        String value = overrides.containsKey(property) ? null : values.value(key);
        if (value != null && !value.isBlank()) {
            overrides.put(property, value);
        }
    }

    private static String relaxed(String key) {
        return SEPARATOR.matcher(key.toLowerCase(Locale.ROOT)).replaceAll(".");
    }

    /**
     * Returns the properties of an annotation with the config's overrides, which come last. In the annotation's values, it replaces each
     * <code>${key}</code> or <code>${key:default}</code>.
     */
    Map<String, String> merge(String kind, String name, Map<String, String> annotated, Set<String> known) {
        Map<String, String> overrides = overrides(kind, name, known);
        Map<String, String> merged = new LinkedHashMap<>();
        annotated.forEach((property, value) -> {
            if (!known.contains(property)) {
                throw new IllegalArgumentException("There is no property \"" + property + "\". Use one of " + String.join(", ", known));
            }
            if (!overrides.containsKey(property)) {
                merged.put(property, expand(property, value));
            }
        });
        merged.putAll(overrides);
        merged.values().removeIf(String::isBlank);
        addDefaults(merged, known);
        if (known.contains("jsonMapper")) {
            merged.computeIfAbsent("jsonMapper", absent -> jsonMapper());
        }
        return merged;
    }

    /** The mapper of the senders and listeners that choose none, or null. */
    String jsonMapper() {
        return ConnectionProperties.stripped(values.value(MapperChoice.CONFIG_KEY));
    }

    private String expand(String property, String text) {
        return EXPRESSION.matcher(text).replaceAll(expression -> {
            String value = values.value(expression.group(1));
            if (value == null && expression.group(2) == null) {
                throw new IllegalArgumentException(property + " refers to the config " + expression.group(1) + ", which is not set");
            }
            return Matcher.quoteReplacement(value != null ? value : expression.group(2));
        });
    }

    /** The server's defaults may also be set in the application's own config sources. */
    private void addDefaults(Map<String, String> properties, Set<String> known) {
        if (!properties.containsKey("bootstrapServers") && !properties.containsKey("clientConfigFile")) {
            addDefaults(properties, "bootstrapServers", ServerDefaults.BOOTSTRAP_SERVERS, "clientConfigFile", ServerDefaults.CLIENT_CONFIG_FILE);
        }
        if (known.contains("schemaRegistryUrl") && !properties.containsKey("schemaRegistryUrl")) {
            addDefaults(properties, "schemaRegistryUrl", ServerDefaults.SCHEMA_REGISTRY_URL,
                    "schemaRegistryUserInfo", ServerDefaults.SCHEMA_REGISTRY_USER_INFO);
        }
    }

    /** An address and its credentials apply together. Those of the server keep their lower precedence, and are not sent to another address. */
    private void addDefaults(Map<String, String> properties, String address, String addressKey, String credentials, String credentialsKey) {
        String ownAddress = own(addressKey);
        String ownCredentials = own(credentialsKey);
        if (ownCredentials != null) {
            properties.putIfAbsent(credentials, ownCredentials);
        }
        String value = ownAddress == null && ownCredentials != null ? ServerDefaults.value(addressKey) : ownAddress;
        if (value != null) {
            properties.put(address, value);
        }
    }

    /** Returns null unless the value differs from the server's. */
    private String own(String key) {
        String value = ConnectionProperties.stripped(values.value(key));
        return value == null || value.equals(ServerDefaults.value(key)) ? null : value;
    }
}
