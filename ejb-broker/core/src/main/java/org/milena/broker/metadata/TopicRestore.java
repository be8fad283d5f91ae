package org.milena.broker.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * The restore of one topic from a recovery point, as a resource of {@link MetadataKinds#TOPIC_RESTORES} under the new topic's id. It is stored before
 * the topic, and removed when the topic is whole or deleted. While it exists, the topic serves no client and is in no recovery point.
 *
 * @param source   the topic's name in the point
 * @param restored of the {@code records}, which are the offsets between the start and the end of all partitions
 * @param problem  why the restore waits or has failed; empty if there is none
 */
public record TopicRestore(String source, String point, long pointMs, long records, Stage stage, long restored, String problem) {

    /** The first three follow each other, and any of them may fail. */
    public enum Stage {
        /** The coordinators write committed offsets. It comes first, because OffsetFetch waits for it, and with it a consumer's other topics. */
        CONSUMER_GROUPS,
        /** The leaders fill their logs. */
        RECORDS,
        /** The coordinators write the states of share groups, which a new leader would truncate to a log that is not full yet. */
        SHARE_GROUPS,
        FAILED
    }

    private static final int MAX_PROBLEM_LENGTH = 1_000;

    public TopicRestore {
        problem = problem.length() > MAX_PROBLEM_LENGTH ? problem.substring(0, MAX_PROBLEM_LENGTH) : problem;
    }

    /** May include topics that are still being created, or have just been deleted. */
    public static Set<Uuid> topicIds(MetadataImage image) {
        return image.get(MetadataKinds.TOPIC_RESTORES).keySet();
    }

    public static Optional<TopicRestore> of(MetadataImage image, Uuid topicId) {
        return Optional.ofNullable(image.get(MetadataKinds.TOPIC_RESTORES).get(topicId)).map(TopicRestore::decode);
    }

    /** The topics that have no restore. */
    public static List<TopicImage> otherTopics(MetadataImage image) {
        Set<Uuid> restoring = topicIds(image);
        return image.topicsById().values().stream().filter(topic -> !restoring.contains(topic.id())).toList();
    }

    /** Whether a consumer that found no committed offset in this topic now would miss the one that is being restored. */
    public static boolean awaitsOffsets(MetadataImage image, String name) {
        TopicImage topic = image == null || topicIds(image).isEmpty() ? null : image.topic(name);
        return topic != null && of(image, topic.id()).filter(restore -> restore.stage == Stage.CONSUMER_GROUPS).isPresent();
    }

    /** Stores a restore, or removes it for null, and returns the next image for the caller to publish. */
    public static MetadataImage write(MetadataStore store, MetadataImage image, Uuid topicId, TopicRestore restore) {
        return MetadataKinds.TOPIC_RESTORES.write(store, image, topicId, restore == null ? Map.of() : restore.encode(), Set.of());
    }

    public TopicRestore at(Stage nextStage, long nextRestored, String nextProblem) {
        return new TopicRestore(source, point, pointMs, records, nextStage, nextRestored, nextProblem);
    }

    private Map<String, String> encode() {
        Map<String, String> entries = new HashMap<>(Map.of("source", source, "point", point, "point.ms", String.valueOf(pointMs),
                "records", String.valueOf(records), "stage", stage.name(), "restored", String.valueOf(restored), "problem", problem));
        entries.values().removeIf(String::isEmpty);
        return entries;
    }

    private static TopicRestore decode(Map<String, String> entries) {
        return new TopicRestore(entries.get("source"), entries.get("point"), Long.parseLong(entries.get("point.ms")),
                Long.parseLong(entries.get("records")), Stage.valueOf(entries.get("stage")), Long.parseLong(entries.get("restored")),
                entries.getOrDefault("problem", ""));
    }
}
