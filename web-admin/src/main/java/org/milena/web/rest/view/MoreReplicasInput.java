package org.milena.web.rest.view;

import java.util.List;

/**
 * A request to raise the replication factor of topics to the cluster's default, that is, the replication factor that a new topic gets. The client
 * does not choose the target; the response reports it in {@link ReplicaPlanView#replicationFactor}.
 *
 * @param topics the topic names; null or empty for all topics that the caller may access
 */
public record MoreReplicasInput(List<String> topics) {

    public MoreReplicasInput {
        topics = topics == null ? List.of() : topics;
    }
}
