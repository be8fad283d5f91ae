package org.milena.broker.testing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Restore;

/** Makes metadata look as it does after a restore from a recovery point, for tests that need no bucket. */
public final class RestoredImages {

    private RestoredImages() {
    }

    /** Adds a coordinator's topic with one partition, whose batches below the epoch are inherited. */
    public static MetadataImage of(MetadataImage image, String coordinatorTopic, int epochFloor, Map<Restore.Branch, Boolean> outcomes) {
        TopicImage topic = new TopicImage(new Uuid(7, 7), coordinatorTopic, true,
                List.of(new PartitionImage(0, 1, epochFloor, List.of(1), List.of(1))), Map.of(), false);
        Map<String, TopicImage> byName = new HashMap<>(image.topicsByName());
        Map<Uuid, TopicImage> byId = new HashMap<>(image.topicsById());
        byName.put(topic.name(), topic);
        byId.put(topic.id(), topic);
        return new Restore("0-1", 0, Restore.Mode.TAKEN_OVER, 1, epochFloor, Set.of(topic.id()), outcomes).write(new InMemoryMetadataStore(),
                new MetadataImage(image.version(), image.clusterId(), image.controllerId(), image.brokers(), byName, byId, image.underway(),
                        image.resources()));
    }

    /** Changes the image of an idle broker, without storing it. Its coordinators inherit nothing. */
    public static void publish(EmbeddedBroker broker, String point, Restore.Mode mode, long generation) {
        MetadataCache cache = broker.broker().metadata();
        cache.publish(new Restore(point, 0, mode, generation, 0, Set.of(), Map.of()).write(new InMemoryMetadataStore(), cache.image()));
    }
}
