package org.milena.broker.handler;

import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** Resolves topic ids for authorization, which is by name. */
public final class TopicIds {

    private TopicIds() {
    }

    /** Returns null if no topic has this id. */
    public static String nameOf(MetadataImage image, Uuid id) {
        TopicImage topic = image.topic(id);
        return topic == null ? null : topic.name();
    }
}
