package org.milena.web.rest.view;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.web.rest.json.InvalidFieldException;

/**
 * A request to reset a group's committed offsets. It has either one target for all selected partitions, or an offset for each partition.
 *
 * @param topics     selects all partitions of these topics
 * @param partitions selects individual partitions; each needs an offset if there is no common target
 * @param to         resets to the earliest or the latest offset
 * @param toTime     resets to the first record whose timestamp is at or after this time
 * @param toOffset   resets to the same offset in each partition
 * @param shiftBy    shifts the committed offsets by this many records; a negative number shifts backward
 * @param likeGroup  copies the committed offsets of another group
 * @param members    how to treat the group's active members; null means {@link Members#NONE}, which requires the group to be empty
 */
public record NewOffsetsInput(List<String> topics, List<PartitionTargetInput> partitions, End to, Instant toTime, Long toOffset, Long shiftBy,
                              String likeGroup, Members members) {

    /** The start or the end of a partition's log. */
    public enum End { EARLIEST, LATEST }

    /** @param offset the offset of the next record to consume; null if the request has a common target */
    public record PartitionTargetInput(String topic, Integer partition, Long offset) {

        public PartitionTargetInput {
            if (topic == null) {
                throw new InvalidFieldException("topic", "is missing");
            }
            if (partition == null || partition < 0) {
                throw new InvalidFieldException("partition", "must be 0 or more");
            }
            if (offset != null && offset < 0) {
                throw new InvalidFieldException("offset", "must be 0 or more");
            }
        }
    }

    public NewOffsetsInput {
        topics = topics == null ? List.of() : topics;
        partitions = partitions == null ? List.of() : partitions.stream().distinct().toList();
        members = members == null ? Members.NONE : members;
        if (topics.isEmpty() && partitions.isEmpty()) {
            throw new InvalidFieldException("topics", "or partitions is required to select the partitions to reset");
        }
        long targets = Stream.of(to, toTime, toOffset, shiftBy, likeGroup).filter(Objects::nonNull).count();
        boolean hasExplicitOffsets = topics.isEmpty() && partitions.stream().allMatch(partition -> partition.offset() != null);
        if (targets > 1 || targets == 0 && !hasExplicitOffsets) {
            throw new InvalidFieldException("to",
                    "or toTime, toOffset, shiftBy or likeGroup is required: specify exactly one of them, or an offset for each partition");
        }
        if (targets == 1 && partitions.stream().anyMatch(partition -> partition.offset() != null)) {
            throw new InvalidFieldException("partitions", "must not contain offsets if to, toTime, toOffset, shiftBy or likeGroup is specified");
        }
        Set<PartitionName> listed = new HashSet<>();
        for (PartitionTargetInput entry : partitions) {
            if (!listed.add(new PartitionName(entry.topic(), entry.partition()))) {
                throw new InvalidFieldException("partitions", "has different offsets for partition " + entry.topic() + "-" + entry.partition());
            }
        }
        if (toOffset != null && toOffset < 0) {
            throw new InvalidFieldException("toOffset", "must be 0 or more");
        }
    }

    /** Returns the common target, or null if each partition has its own offset. */
    public OffsetTarget target() {
        return to == End.EARLIEST ? new OffsetTarget.Earliest() : to == End.LATEST ? new OffsetTarget.Latest()
                : toTime != null ? new OffsetTarget.AtTime(toTime) : toOffset != null ? new OffsetTarget.AtOffset(toOffset)
                : shiftBy != null ? new OffsetTarget.ShiftedBy(shiftBy) : likeGroup != null ? new OffsetTarget.SameAs(likeGroup) : null;
    }
}
