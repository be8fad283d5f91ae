package org.milena.broker.group;

import java.util.Collection;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** Summarizes the topics on which the assignment of a share group or a Streams group depends. */
public final class TopicsHash {

    private TopicsHash() {
    }

    /** Changes when one of the topics is created, deleted or given more partitions. It is stored, so it must not depend on the JVM. */
    public static long of(MetadataImage image, Collection<String> sortedNames) {
        long hash = 0;
        for (String name : sortedNames) {
            TopicImage topic = image.topic(name);
            if (topic != null) {
                hash = mix(mix(mix(hash, topic.id().getMostSignificantBits()), topic.id().getLeastSignificantBits()), topic.partitions().size());
            }
        }
        return hash;
    }

    private static long mix(long hash, long value) {
        return Long.rotateLeft((hash ^ value) * 0x9e3779b97f4a7c15L, 31);
    }
}
