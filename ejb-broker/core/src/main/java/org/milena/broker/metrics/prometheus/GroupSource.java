package org.milena.broker.metrics.prometheus;

import java.util.Collection;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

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
     * @param finished  how many records after each start offset a share group has already finished
     */
    record GroupSnapshot(String groupId, String state, int members, Map<TopicPartition, Long> committed, Map<TopicPartition, Long> lag,
                         boolean share, Map<TopicPartition, Long> finished) {

        /** A consumer group. */
        public GroupSnapshot(String groupId, String state, int members, Map<TopicPartition, Long> committed, Map<TopicPartition, Long> lag) {
            this(groupId, state, members, committed, lag, false, Map.of());
        }
    }
}
