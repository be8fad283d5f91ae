package org.milena.broker.metrics;

import java.util.Collection;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.group.share.state.ShareState;

/** What the group coordinator knows, for metrics. */
@FunctionalInterface
public interface GroupSource {

    /** The groups this broker coordinates, as they are now. Called by scrapes: must not wait long for a coordinator that hangs. */
    Collection<GroupSnapshot> groups();

    /**
     * One group at one moment.
     *
     * @param state     as ListGroups names it: {@code Stable}, {@code Empty}, {@code PreparingRebalance}, {@code Assigning}…
     * @param committed the committed offsets
     * @param lag       how many records there were to read after them, of the partitions whose leader is known and has responded
     * @param share     whether it is a share group; {@code committed} then holds its start offsets
     * @param states    the durable state of each partition of a share group
     * @param uncommitted the records in each partition that a consumer group's members consume without a committed offset; -1 if unknown
     */
    record GroupSnapshot(String groupId, String state, int members, Map<TopicPartition, Long> committed, Map<TopicPartition, Long> lag,
                         boolean share, Map<TopicPartition, SharePosition> states, Map<TopicPartition, Long> uncommitted) {
    }

    /**
     * The durable state of a share-partition at one time.
     *
     * @param delayed        whether the group has delayed delivery
     * @param logStartOffset -1 if the leader has not responded
     */
    record SharePosition(ShareState state, boolean delayed, long logStartOffset, long wallMs) {
    }
}
