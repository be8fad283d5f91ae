package org.milena.broker.group.streams;

import org.apache.kafka.common.errors.StaleMemberEpochException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.milena.broker.group.Group.CommitPartitionValidator;
import org.milena.broker.group.record.TaskId;

/** Decides which member of a Streams group may commit and fetch offsets. */
final class TaskFencing {

    /** The first version of OffsetCommit that carries a member epoch. */
    private static final short FIRST_EPOCH_VERSION = 9;

    private TaskFencing() {
    }

    /**
     * A member with an older epoch may commit for the tasks that it has held without a break since that epoch. A transactional commit needs the task
     * even in the current epoch, because a client may start a task after it has reported that it does not own it (decision 78).
     */
    static CommitPartitionValidator commit(StreamsGroup group, String memberId, String instanceId, int epoch, boolean transactional,
                                           short apiVersion) {
        if (epoch < 0 && group.isEmpty() || transactional && epoch == -1 && memberId.isEmpty() && instanceId == null) {
            return CommitPartitionValidator.ANY;
        }
        StreamsMember member = group.existingMember(memberId);
        if (!transactional && apiVersion < FIRST_EPOCH_VERSION) {
            throw new UnsupportedVersionException("Members of a Streams group must use OffsetCommit version 9 or later.");
        }
        if (epoch > member.epoch()) {
            throw wrongEpoch(member, epoch);
        }
        if (epoch == member.epoch() && !transactional) {
            return CommitPartitionValidator.ANY;
        }
        return (topic, topicId, partition) -> {
            TaskId task = group.taskOf(topic, partition);
            if (task == null && epoch == member.epoch()) {
                return;
            }
            Integer since = task == null ? null : member.current().assignmentEpochs().get(task);
            if (since == null || epoch < since) {
                throw new StaleMemberEpochException("Member " + memberId + " has not held the task of partition " + topic + "-" + partition
                        + " since epoch " + epoch + ".");
            }
        };
    }

    static void fetch(StreamsGroup group, String memberId, int epoch) {
        if ((memberId != null || epoch >= 0) && group.existingMember(memberId).epoch() != epoch) {
            throw wrongEpoch(group.existingMember(memberId), epoch);
        }
    }

    private static StaleMemberEpochException wrongEpoch(StreamsMember member, int epoch) {
        return new StaleMemberEpochException("Member " + member.memberId() + " sent epoch " + epoch + ", but its epoch is " + member.epoch() + ".");
    }
}
