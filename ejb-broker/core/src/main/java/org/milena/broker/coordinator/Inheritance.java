package org.milena.broker.coordinator;

import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Restore;

/**
 * Which batches of a loading shard's log were written before the cluster was restored from a recovery point.
 *
 * @param restore null if the cluster was never restored
 */
public record Inheritance(Restore restore, Uuid topicId) {

    public static Inheritance of(MetadataImage image, String coordinatorTopic) {
        TopicImage topic = image.topic(coordinatorTopic);
        return new Inheritance(Restore.of(image).orElse(null), topic == null ? Uuid.ZERO_UUID : topic.id());
    }

    public boolean includes(int batchLeaderEpoch) {
        return restore != null && restore.isInherited(topicId, batchLeaderEpoch);
    }
}
