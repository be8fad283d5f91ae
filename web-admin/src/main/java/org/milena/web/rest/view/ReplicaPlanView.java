package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.operation.TopicOperations.ReplicaPlan;

/**
 * A plan to increase the replication factor of topics.
 *
 * @param started           false for a dry run
 * @param replicationFactor the new replication factor of these topics
 * @param partitions        the number of partitions that gain replicas
 * @param bytes             the total number of bytes to copy to the new replicas
 */
public record ReplicaPlanView(boolean started, int replicationFactor, int partitions, long bytes, List<GrowingTopicView> topics) {

    /** A topic that gains replicas. */
    public record GrowingTopicView(String name, int partitions, long bytes) {
    }

    public static ReplicaPlanView of(ReplicaPlan plan, boolean started) {
        return new ReplicaPlanView(started, plan.replicationFactor(), plan.partitions(), plan.bytes(), plan.topics().stream()
                .map(topic -> new GrowingTopicView(topic.name(), topic.partitions(), topic.bytes())).toList());
    }
}
