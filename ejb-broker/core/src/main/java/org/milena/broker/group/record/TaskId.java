package org.milena.broker.group.record;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A task of a Kafka Streams application: one partition number of all the source topics of a subtopology. */
public record TaskId(String subtopologyId, int partition) implements Comparable<TaskId> {

    /** Kafka Streams numbers its subtopologies, and this order is numeric for numbers. */
    public static final Comparator<String> SUBTOPOLOGY_ORDER = Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    @Override
    public int compareTo(TaskId other) {
        int order = SUBTOPOLOGY_ORDER.compare(subtopologyId, other.subtopologyId);
        return order != 0 ? order : Integer.compare(partition, other.partition);
    }

    /** Groups sorted tasks as Kafka's messages and records do. */
    public static Map<String, List<Integer>> bySubtopology(Collection<TaskId> tasks) {
        Map<String, List<Integer>> partitions = new LinkedHashMap<>();
        tasks.forEach(task -> partitions.computeIfAbsent(task.subtopologyId, id -> new ArrayList<>()).add(task.partition));
        return partitions;
    }

    /** The name that Kafka Streams uses in its logs, such as {@code 0_3}. */
    @Override
    public String toString() {
        return subtopologyId + "_" + partition;
    }
}
