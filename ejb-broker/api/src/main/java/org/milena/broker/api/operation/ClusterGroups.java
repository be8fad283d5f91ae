package org.milena.broker.api.operation;

import java.util.List;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;

/**
 * A page of the groups of all brokers.
 *
 * @param missing the brokers whose groups are absent, entirely or in part; empty if the list is complete
 */
public record ClusterGroups(Page<GroupOverview> page, List<MissingBroker> missing) {

    public ClusterGroups {
        missing = List.copyOf(missing);
    }
}
