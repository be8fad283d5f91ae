package org.milena.web.rest.view;

import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.web.groups.GroupRow;
import org.milena.web.groups.LagTrend.Direction;

/**
 * A consumer group or share group in a list.
 *
 * @param type   the group protocol: {@code classic}, {@code consumer} or {@code share}
 * @param state  Kafka's name, e.g. {@code Stable}
 * @param topics the number of topics with committed offsets
 * @param lagMs  the age of the oldest unread record; null if it is unknown
 * @param trend  the direction in which the lag is changing
 * @param inFlight     the number of records that a share group's members or transactions have locked; null for a consumer group
 * @param redeliveries the number of times that a share group has delivered a record again; null for a consumer group
 * @param lagComplete  false if more than {@code lag} may be unread
 * @param uncommitted  the records in the assigned partitions without a committed offset
 */
public record GroupSummary(String name, String type, String state, int members, int topics, long lag, Long lagMs, Direction trend,
                           Long inFlight, Long redeliveries, boolean lagComplete, long uncommitted, NameOwner owner) {

    /** @param deliveries null for a consumer group */
    public static GroupSummary of(GroupRow row, Deliveries deliveries) {
        GroupOverview group = row.group();
        return new GroupSummary(group.name(), group.type(), group.state(), group.members(), group.topics(), row.lag().records(),
                ViewNumbers.orNull(row.lag().ageMs()), row.lag().trend().direction(), deliveries == null ? null : (Long) deliveries.inFlight(),
                deliveries == null ? null : (Long) deliveries.redeliveries(), !row.lag().partial(), row.lag().uncommitted(),
                NameOwner.ofGroup(group.name()));
    }
}
