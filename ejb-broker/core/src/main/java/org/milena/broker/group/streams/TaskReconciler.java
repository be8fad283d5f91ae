package org.milena.broker.group.streams;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.milena.broker.group.record.StreamsGroupValue.Current;
import org.milena.broker.group.record.StreamsGroupValue.State;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;

/**
 * Moves a member one step towards its target. The member first gives up what it is not to keep, in its old epoch. It then advances to the target's
 * epoch, and is granted each task once the task is free.
 *
 * <p>This keeps two invariants. A task is active on at most one member. A process holds a task in at most one thread and role, because its threads
 * share the task's state directory.
 */
final class TaskReconciler {

    private TaskReconciler() {
    }

    /**
     * @param member   with its new metadata and target
     * @param storedId the id under which the group has the member's tasks. It differs for a static member that replaces its predecessor
     * @param owned    what the member reports that it is running; null if it has not reported that
     * @param joining  the member runs nothing, and may be in another process than before
     */
    static Current next(StreamsGroup group, StreamsMember member, String storedId, int targetEpoch, Tasks owned, boolean joining) {
        Current current = member.current();
        if (!current.revoking().isEmpty() && (owned == null || owned.overlaps(current.revoking()))) {
            return current;
        }
        if (!joining && current.memberEpoch() == targetEpoch && current.state() == State.STABLE) {
            return current;
        }
        Tasks unwanted = current.assigned().minus(member.target());
        Tasks kept = current.assigned().minus(unwanted);
        if (!unwanted.isEmpty() && (owned == null || owned.overlaps(unwanted))) {
            return step(current, current.memberEpoch(), State.UNREVOKED_TASKS, kept, unwanted);
        }
        Function<TaskId, Stream<StreamsMember>> others = task -> group.holders(task).filter(holder -> !holder.memberId().equals(storedId));
        Predicate<StreamsMember> inSameProcess = other -> other.processId().equals(member.processId());
        Tasks running = joining ? Tasks.NONE : kept;
        Tasks assigned = member.target().filter(
                task -> running.active().contains(task) || others.apply(task).noneMatch(inSameProcess.or(other -> other.holdsActive(task))),
                task -> running.standby().contains(task) || others.apply(task).noneMatch(inSameProcess));
        return step(current, targetEpoch, assigned.equals(member.target()) ? State.STABLE : State.UNRELEASED_TASKS, assigned, Tasks.NONE);
    }

    /** A task keeps its assignment epoch only if it has been assigned without a break. */
    private static Current step(Current from, int epoch, State state, Tasks assigned, Tasks revoking) {
        Map<TaskId, Integer> epochs = new HashMap<>();
        for (Tasks tasks : List.of(assigned, revoking)) {
            tasks.active().forEach(task -> epochs.put(task, from.assigned().active().contains(task) ? from.assignmentEpochs().get(task) : epoch));
        }
        return new Current(epoch, epoch == from.memberEpoch() ? from.previousMemberEpoch() : from.memberEpoch(), state, assigned, revoking, epochs);
    }
}
