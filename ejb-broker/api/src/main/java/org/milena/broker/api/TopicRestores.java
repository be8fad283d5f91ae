package org.milena.broker.api;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;

/**
 * Restores single topics from recovery points into the running cluster. A restored topic is a new topic, which clients cannot use until its restore
 * is complete. Deleting it cancels the restore. Failures are {@link OperationException}s whose messages can be shown to the user.
 */
public interface TopicRestores {

    /**
     * Reads the last complete point at or before a time from the bucket. Requires the role administrator.
     *
     * @param at null for the newest point
     */
    CompletionStage<PointTopics> topics(Caller caller, Instant at);

    /**
     * Creates the topic and starts to fill it. Requires the role administrator, and is audited. Fails with {@code TOPIC_ALREADY_EXISTS} if the name
     * is taken, {@code INVALID_TOPIC_EXCEPTION} if it is invalid or reserved, and {@code UNKNOWN_TOPIC_OR_PARTITION} if the point lacks the topic.
     *
     * @param point the {@link PointTopics#id}
     * @param topic its name in the point
     * @param name  of the topic to create
     */
    CompletionStage<Void> start(Caller caller, String point, String topic, String name);

    /** Lists the running and the failed restores of topics that the caller may see, sorted by name. It does not read the bucket. */
    CompletionStage<List<Job>> jobs(Caller caller);

    /**
     * The topics of a recovery point that can be restored. Internal topics and those of the services are omitted.
     *
     * @param topics sorted by name
     */
    record PointTopics(String id, Instant time, List<Topic> topics) {

        public PointTopics {
            topics = List.copyOf(topics);
        }
    }

    /**
     * A topic as it was at a point.
     *
     * @param records the offsets between the start and the end of its partitions; compaction and transaction markers make the true count lower
     */
    record Topic(String name, int partitions, long records, Presence presence) {
    }

    /** What has become of a topic since the point. */
    enum Presence {
        /** It was deleted, and its name is free. */
        DELETED,
        /** It was deleted, and a topic with another id has its name. */
        RECREATED,
        /** It still exists. */
        EXISTS
    }

    /**
     * A restore that is not complete.
     *
     * @param name     of the new topic
     * @param source   the topic's name in the point
     * @param restored of {@code records}, counted like {@link Topic#records}; it is updated every few seconds
     * @param problem  in English: why the restore has failed, or what it waits for; empty if there is none
     * @param failed   whether the restore has stopped for good; the topic then stays unavailable until it is deleted
     */
    record Job(String name, String source, String point, Instant pointTime, long restored, long records, String problem, boolean failed) {
    }
}
