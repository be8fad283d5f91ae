package org.milena.broker.group.record;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The active and the standby tasks of a member of a Streams group. Immutable. */
public record Tasks(SortedSet<TaskId> active, SortedSet<TaskId> standby) {

    public static final Tasks NONE = new Tasks(new TreeSet<>(), new TreeSet<>());

    public Tasks {
        active = Collections.unmodifiableSortedSet(new TreeSet<>(active));
        standby = Collections.unmodifiableSortedSet(new TreeSet<>(standby));
    }

    public boolean isEmpty() {
        return active.isEmpty() && standby.isEmpty();
    }

    /** Whether the task is here in either role. */
    public boolean contains(TaskId task) {
        return active.contains(task) || standby.contains(task);
    }

    /** The tasks of both roles. */
    public Stream<TaskId> all() {
        return Stream.concat(active.stream(), standby.stream());
    }

    public Tasks filter(Predicate<TaskId> keepActive, Predicate<TaskId> keepStandby) {
        return new Tasks(filter(active, keepActive), filter(standby, keepStandby));
    }

    /** The tasks that {@code other} does not have in the same role. */
    public Tasks minus(Tasks other) {
        return filter(task -> !other.active.contains(task), task -> !other.standby.contains(task));
    }

    /** Whether some task has the same role in both. */
    public boolean overlaps(Tasks other) {
        return active.stream().anyMatch(other.active::contains) || standby.stream().anyMatch(other.standby::contains);
    }

    private static SortedSet<TaskId> filter(SortedSet<TaskId> tasks, Predicate<TaskId> keep) {
        return tasks.stream().filter(keep).collect(Collectors.toCollection(TreeSet::new));
    }
}
