package org.milena.broker.group;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * An operator's request to set the committed offsets of a group. It is applied atomically: to all partitions or to none.
 *
 * @param offsets the new offset of each partition; not empty
 */
public record OffsetReset(String groupId, MemberHandling memberHandling, Map<TopicPartition, TargetOffset> offsets) {

    /** How the reset treats the group's members. The ordinal is sent in Milena's own ResetGroupOffsets request, so the order must not change. */
    public enum MemberHandling {
        /** The group must not exist. It is created without members. */
        NEW_GROUP,
        /** The group must exist and have no members. */
        REQUIRE_EMPTY,
        /** All members are removed together with the reset. Each learns of it from its next request, and rejoins. */
        REJOIN
    }

    /**
     * The new position of the group in one partition.
     *
     * @param offset the offset of the next record to consume
     */
    public record TargetOffset(Uuid topicId, long offset) {
    }

    /**
     * The result of a successful reset.
     *
     * @param removedMembers  the number of members that were removed
     * @param previousOffsets the previous committed offsets, for the partitions that had one
     */
    public record ResetResult(int removedMembers, Map<TopicPartition, Long> previousOffsets) {

        public ResetResult {
            previousOffsets = Map.copyOf(previousOffsets);
        }
    }

    public OffsetReset {
        offsets = Map.copyOf(offsets);
    }
}
