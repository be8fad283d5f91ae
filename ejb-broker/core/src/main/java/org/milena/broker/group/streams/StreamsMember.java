package org.milena.broker.group.streams;

import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.milena.broker.group.record.StreamsGroupValue.Current;
import org.milena.broker.group.record.StreamsGroupValue.Member;
import org.milena.broker.group.record.StreamsGroupValue.State;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;

/** A member of a Streams group: the values of its three records. */
record StreamsMember(String memberId, Member metadata, Tasks target, Current current) {

    static final int JOIN_EPOCH = 0;
    static final int LEAVE_EPOCH = -1;
    /** The epoch of a static member that has stopped, and whose tasks wait for its next instance. */
    static final int STATIC_LEAVE_EPOCH = -2;

    /** A member before its first record. After compaction, its records may be loaded in any order. */
    static StreamsMember blank(String memberId) {
        return new StreamsMember(memberId, new Member(null, null, "", "", -1, -1, "", null, Collections.emptySortedMap()), Tasks.NONE,
                new Current(JOIN_EPOCH, -1, State.STABLE, Tasks.NONE, Tasks.NONE, Map.of()));
    }

    StreamsMember with(Member next) {
        return new StreamsMember(memberId, next, target, current);
    }

    StreamsMember withTarget(Tasks next) {
        return new StreamsMember(memberId, metadata, next, current);
    }

    StreamsMember with(Current next) {
        return new StreamsMember(memberId, metadata, target, next);
    }

    int epoch() {
        return current.memberEpoch();
    }

    String processId() {
        return metadata.processId();
    }

    /** The tasks that it may be running, in either role: those assigned, and those being revoked. */
    Stream<TaskId> heldTasks() {
        return Stream.concat(current.assigned().all(), current.revoking().all());
    }

    boolean holdsActive(TaskId task) {
        return current.assignmentEpochs().containsKey(task);
    }
}
