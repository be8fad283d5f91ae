package org.milena.web.rest.view;

import java.util.Optional;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;

/** One topic. The fields are described in {@link TopicSummary}. */
public record TopicView(String name, String id, boolean internal, int partitions, int replicationFactor, int offlinePartitions,
                        int underReplicatedPartitions, Long messages, long bytes, Optional<TieredUsageView> tiered) {

    public static TopicView of(TopicOverview topic) {
        return new TopicView(topic.name(), topic.id(), topic.internal(), topic.partitions(), topic.replicationFactor(), topic.withoutLeader(),
                topic.underReplicated(), ViewNumbers.orNull(topic.messages()), topic.bytes(), TieredUsageView.ofTopic(topic.tiered()));
    }
}
