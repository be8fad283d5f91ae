package org.milena.broker.group;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A group's committed offsets at one moment, with what is needed to judge whether they should advance.
 *
 * @param absentMs as {@link GroupLag#absentMs}
 */
public record GroupActivity(String groupId, int members, long absentMs, List<Commit> commits) {

    /**
     * The committed offset of one partition.
     *
     * @param subscribed        whether a member subscribes to the topic; meaningless for a group without members
     * @param pendingProducerId the producer whose open transaction holds a newer offset, or -1
     * @param finished          for a share group, the records after the offset that are already acknowledged or archived
     * @param commitTimestamp   when a consumer group committed the offset; {@link #SHARE_GROUP} for a start offset
     */
    public record Commit(TopicPartition partition, long offset, boolean subscribed, long pendingProducerId, long finished, long commitTimestamp) {

        public static final long SHARE_GROUP = Long.MIN_VALUE;

        /** The start offset of a share group. */
        public Commit(TopicPartition partition, long offset, boolean subscribed, long pendingProducerId, long finished) {
            this(partition, offset, subscribed, pendingProducerId, finished, SHARE_GROUP);
        }
    }
}
