package org.milena.connector.ra;

import java.util.HashMap;
import java.util.Map;

/**
 * The activation properties that select how JSON and Avro are read, and that configure Kafka deserializers. The latter are {@code name=value} pairs,
 * separated by semicolons or line breaks.
 */
public class DeserializerProperties extends SchemaProperties {

    private static final long serialVersionUID = 1L;

    private String keyDeserializerConfig;
    private String valueDeserializerConfig;
    private String jsonMapper;
    private String jsonMode;
    private String matchAvroName;
    private transient MapperChoice mapperChoice;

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

    /** The first call must be in the application's naming context. A listener that resumes after a suspension has none. */
    final synchronized MapperChoice mapperChoice(ClassLoader application) {
        if (mapperChoice == null) {
            mapperChoice = new MapperChoice(jsonMapper, application);
        }
        return mapperChoice;
    }

    public synchronized String getJsonMapper() {
        return jsonMapper;
    }

    public synchronized void setJsonMapper(String value) {
        jsonMapper = stripped(value);
        mapperChoice = null;
    }

    public String getJsonMode() {
        return jsonMode;
    }

    public void setJsonMode(String value) {
        jsonMode = stripped(value);
    }

    public String getMatchAvroName() {
        return matchAvroName;
    }

    public void setMatchAvroName(String value) {
        matchAvroName = stripped(value);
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
