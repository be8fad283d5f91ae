package org.milena.web.groups;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.milena.broker.api.operation.StreamsTask;

/**
 * A task in the table of a Streams group's page.
 *
 * @param lag the sum over its partitions; -1 if the lag of none is known
 */
public record TaskRow(StreamsTask task, long lag) {

    /** The table has no pages. The partition list below it shows every partition with its owner. */
    static final int MAX_ROWS = 200;

    /** Returns the tasks in their own order. If there are too many, those with the largest lag are kept. */
    static List<TaskRow> of(List<StreamsTask> tasks, List<PartitionRow> partitions) {
        Map<String, Long> lags = new HashMap<>();
        partitions.stream().filter(row -> row.lag() >= 0).forEach(row -> lags.put(row.name(), row.lag()));
        List<TaskRow> rows = tasks.stream().map(task -> new TaskRow(task,
                task.partitions().stream().map(lags::get).filter(Objects::nonNull).reduce(Long::sum).orElse(-1L))).toList();
        return rows.size() <= MAX_ROWS ? rows : rows.stream().sorted(Comparator.comparingLong(TaskRow::lag).reversed()).limit(MAX_ROWS).toList();
    }
}
