package org.milena.web.topics;

import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.web.page.Await;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/** Checks, plans and performs the deletion of messages and topics, for one topic's page and for bulk actions. */
public record Deletions(TopicOperations topics, RecordOperations records, Caller caller) {

    /**
     * The messages to delete from a partition.
     *
     * @param first  the log start offset
     * @param before the new log start offset
     */
    public record Cut(int partition, long first, long before) implements Serializable {

        public long messages() {
            return Math.max(0, before - first);
        }
    }

    /** Why the broker would refuse to delete the topic. */
    Optional<String> topicObstacle(TopicOverview topic) {
        return obstacle(!mayDelete(topic) ? "denied" : Await.result(topics.defaults(caller)).deletionEnabled() ? null : "disabled");
    }

    /** Why the broker would refuse to delete any messages of the topic. */
    Optional<String> messageObstacle(TopicOverview topic) {
        if (!mayDelete(topic)) {
            return obstacle("denied");
        } else if (topic.internal()) {
            return obstacle("internal");
        } else if (topic.retention() != null && topic.retention().held()) {
            return obstacle("held");
        }
        return obstacle(isCompactedOnly(topic) ? "compacted" : null);
    }

    /** The statistics of other brokers lag by two seconds, so the configs decide if the caller may read them. */
    boolean isCompactedOnly(TopicOverview topic) {
        if (!Await.result(topics.authorizedOperations(caller, topic.name())).contains("DESCRIBE_CONFIGS")) {
            return topic.retention() != null && topic.retention().compact() && !topic.retention().delete();
        }
        return Await.result(topics.settings(caller, topic.name())).stream().anyMatch(config -> config.name().equals(ConfigEffects.POLICY)
                && config.value().contains("compact") && !config.value().contains("delete"));
    }

    private boolean mayDelete(TopicOverview topic) {
        return Await.result(topics.authorizedOperations(caller, topic.name())).contains("DELETE");
    }

    private static Optional<String> obstacle(String key) {
        return Optional.ofNullable(key).map(present -> Texts.of("Topics", "obstacle." + present));
    }

    /** What the deletion of the topic affects. */
    static String contents(TopicOverview topic) {
        return Texts.of("Topics", "delete.contents", Format.count(topic.partitions()), Format.count(topic.messages()),
                Format.bytes(topic.totalBytes()), Format.count(topic.readerCount()));
    }

    /** All messages that the topic has now. */
    List<Cut> planAll(TopicOverview topic) {
        return plan(topic, partition -> records.offsets(caller, topic.name(), partition)
                .thenApply(offsets -> new Cut(partition, offsets.first(), offsets.end())));
    }

    List<Cut> plan(TopicOverview topic, IntFunction<CompletionStage<Cut>> cut) {
        List<CompletionStage<Cut>> requests = IntStream.range(0, topic.partitions()).mapToObj(cut).toList();
        return requests.stream().map(Await::result).toList();
    }

    static long messages(List<Cut> cuts) {
        return cuts.stream().mapToLong(Cut::messages).sum();
    }

    /** Refuses a topic that was deleted and created again after the preview. */
    void requireSameTopic(String topic, String previewedId) {
        if (!Await.result(topics.describe(caller, topic)).id().equals(previewedId)) {
            throw new InputException(Texts.of("Topics", "obstacle.recreated"));
        }
    }

    /**
     * Deletes the planned messages, and none that arrived later.
     *
     * @throws InputException if a partition fails; the message says how much had been deleted by then
     */
    void deleteMessages(String topic, List<Cut> cuts) {
        long deleted = 0;
        for (Cut cut : cuts.stream().filter(each -> each.messages() > 0).toList()) {
            try {
                Await.result(records.deleteBefore(caller, topic, cut.partition(), cut.before()));
            } catch (OperationException e) {
                throw new InputException(Texts.of("Topics", "cleanup.partial", Format.count(deleted), e.getMessage()));
            }
            deleted += cut.messages();
        }
    }
}
