package org.milena.web.rest.view;

import java.util.List;

/**
 * A request to increase the replication factor of topics.
 *
 * @param topics the topic names; null or empty for all topics
 */
public record MoreReplicasInput(List<String> topics) {

    public MoreReplicasInput {
        topics = topics == null ? List.of() : topics;
    }
}
