package org.milena.broker.metadata;

import java.util.Map;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * The ownership of the schema registry's topic. A topic config names the owning cluster, so a mirror that copies the configs to another cluster
 * does not make that one an owner.
 */
public final class SchemaTopic {

    /** The topic config that names the owning cluster. */
    public static final String OWNER = "milena.schema.registry.owner";

    private SchemaTopic() {
    }

    public static boolean isOwned(String topic, Map<String, String> configs, MetadataImage image) {
        return SchemaStorage.TOPIC.equals(topic) && image.clusterId().equals(configs.getOrDefault(OWNER, "").strip());
    }

    /** Costs any other topic one string comparison. */
    public static boolean isOwned(String topic, MetadataImage image) {
        TopicImage found = SchemaStorage.TOPIC.equals(topic) ? image.topic(topic) : null;
        return found != null && isOwned(topic, found.configs(), image);
    }

    /**
     * Protects an owned topic from clients.
     *
     * @param action what is refused, to be followed by the topic's name: "delete"
     * @throws InvalidTopicException if the registry owns the topic
     */
    public static void requireNotOwned(String topic, MetadataImage image, String action) {
        if (isOwned(topic, image)) {
            throw new InvalidTopicException("Cannot " + action + " topic " + topic + ": the built-in schema registry owns it. Use the registry's "
                    + "REST API, or have an administrator remove the topic config " + OWNER);
        }
    }
}
