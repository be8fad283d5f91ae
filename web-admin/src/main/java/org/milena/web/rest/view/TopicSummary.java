package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.Retention;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;

/**
 * A topic in a list.
 *
 * @param offlinePartitions the number of partitions without a leader
 * @param messages          end offset minus start offset, summed over the partitions; null if the offsets of any partition are unavailable
 * @param bytes             the size of the leaders' logs on their disks
 * @param lag               the largest lag of a consumer group
 * @param groups            at most ten consumer groups, the largest lag first
 * @param tiered            only for a topic with tiered storage
 */
public record TopicSummary(String name, String id, boolean internal, int partitions, int replicationFactor, int offlinePartitions,
                           int underReplicatedPartitions, Long messages, long bytes, double recordsPerSecond, double bytesPerSecond,
                           Keeping retention, long lag, List<GroupLag> groups, Optional<TieredUsageView> tiered, NameOwner owner) {

    /**
     * @param lag         in records
     * @param lagComplete false if the lag lacks a partition
     */
    public record GroupLag(String group, long lag, boolean lagComplete) {

        static GroupLag of(Reader reader) {
            return new GroupLag(reader.group(), reader.lag(), reader.complete());
        }
    }

    /**
     * The cleanup policy and the retention limits.
     *
     * @param delete whether old records are deleted; false while the broker suspends deletion because the topic's configs are unknown
     * @param ms     the retention time; null if unlimited
     * @param bytes  the retention size per partition; null if unlimited
     */
    public record Keeping(boolean delete, boolean compact, Long ms, Long bytes) {

        static Keeping of(Retention retention) {
            return retention == null ? null
                    : new Keeping(retention.delete() && !retention.held(), retention.compact(), ViewNumbers.orNull(retention.ms()),
                    ViewNumbers.orNull(retention.bytes()));
        }
    }

    public static TopicSummary of(TopicOverview topic) {
        return new TopicSummary(topic.name(), topic.id(), topic.internal(), topic.partitions(), topic.replicationFactor(), topic.withoutLeader(),
                topic.underReplicated(), ViewNumbers.orNull(topic.messages()), topic.bytes(),
                ViewNumbers.rounded(topic.recordsPerSecond()), ViewNumbers.rounded(topic.bytesPerSecond()), Keeping.of(topic.retention()),
                topic.lag(),
                topic.readers().stream().map(GroupLag::of).toList(), TieredUsageView.ofTopic(topic.tiered()), NameOwner.ofTopic(topic.name()));
    }
}
