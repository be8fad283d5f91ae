package org.milena.connector.ra;

import java.util.HashMap;
import java.util.Map;

/** The activation properties that configure Kafka deserializers: {@code name=value} pairs, separated by semicolons or line breaks. */
public class DeserializerProperties extends SchemaProperties {

    private static final long serialVersionUID = 1L;

    private String keyDeserializerConfig;
    private String valueDeserializerConfig;

    DeserializerProperties() {
    }

    /**
     * A backslash before a semicolon makes it part of the value.
     *
     * @param text null if the property is not set
     * @throws IllegalArgumentException naming the property; never with a value, which may be a password
     */
    static Map<String, String> parse(String property, String text) {
        Map<String, String> config = new HashMap<>();
        for (String entry : text == null ? new String[0] : text.split("(?<!\\\\);|\\R")) {
            if (entry.isBlank()) {
                continue;
            }
            int equals = entry.indexOf('=');
            String name = equals < 0 ? "" : entry.substring(0, equals).strip();
            if (name.isEmpty()) {
                throw new IllegalArgumentException(property + ": entry " + (config.size() + 1) + " must have the form name=value");
            }
            if (config.put(name, entry.substring(equals + 1).strip().replace("\\;", ";")) != null) {
                throw new IllegalArgumentException(property + " sets " + name + " twice");
            }
        }
        return config;
    }

    public String getKeyDeserializerConfig() {
        return keyDeserializerConfig;
    }

    public void setKeyDeserializerConfig(String value) {
        keyDeserializerConfig = stripped(value);
    }

    public String getValueDeserializerConfig() {
        return valueDeserializerConfig;
    }

    public void setValueDeserializerConfig(String value) {
        valueDeserializerConfig = stripped(value);
    }
}
