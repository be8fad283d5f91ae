package org.milena.broker.handler.produce.schema;

import java.util.Map;
import org.milena.broker.config.SchemaValidationKeys;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** What a topic requires of its keys and values. */
record ValidationRules(String topic, Mode key, Mode value) {

    /** The values of the topic configs. */
    enum Mode {
        NONE, ID, PAYLOAD;

        static Mode of(String config) {
            String name = config == null ? "" : config.strip();
            return name.equals("id") ? ID : name.equals("payload") ? PAYLOAD : NONE;
        }
    }

    /** Returns null for a topic without validation, or one that does not exist. */
    static ValidationRules of(TopicImage topic) {
        Map<String, String> configs = topic == null ? Map.of() : topic.configs();
        if (configs.isEmpty()) {
            return null;
        }
        Mode key = Mode.of(configs.get(SchemaValidationKeys.KEY));
        Mode value = Mode.of(configs.get(SchemaValidationKeys.VALUE));
        return key == Mode.NONE && value == Mode.NONE ? null : new ValidationRules(topic.name(), key, value);
    }

    Mode mode(boolean ofKey) {
        return ofKey ? key : value;
    }

    String subject(boolean ofKey) {
        return topic + (ofKey ? "-key" : "-value");
    }

    boolean checksPayloads() {
        return key == Mode.PAYLOAD || value == Mode.PAYLOAD;
    }
}
