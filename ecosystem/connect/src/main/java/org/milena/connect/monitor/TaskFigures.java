package org.milena.connect.monitor;

import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.milena.connect.runtime.PendingWrites;

/** Reads the figures of the tasks that run on this worker from Connect's metrics. The counters begin at zero when a task starts. */
final class TaskFigures {
    static final String RECORDS = "records";
    static final String ERRORS = "errors";
    static final String DEAD_LETTERS = "deadLetters";
    static final String BLOCKED_SECONDS = "blockedSeconds";

    private static final Map<String, String> BY_METRIC = Map.of(
        "source-task-metrics/source-record-write-rate", "recordsPerSecond",
        "sink-task-metrics/sink-record-send-rate", "recordsPerSecond",
        "source-task-metrics/source-record-write-total", RECORDS,
        "sink-task-metrics/sink-record-send-total", RECORDS,
        "task-error-metrics/total-record-errors", ERRORS,
        "task-error-metrics/deadletterqueue-produce-requests", DEAD_LETTERS);

    private TaskFigures() {
    }

    static Map<ConnectorTaskId, Map<String, Object>> of(Worker worker) {
        Map<ConnectorTaskId, Map<String, Object>> tasks = new TreeMap<>();
        worker.metrics().metrics().metrics().forEach((name, metric) -> {
            String figure = BY_METRIC.get(name.group() + "/" + name.name());
            if (figure != null && metric.metricValue() instanceof Double value && Double.isFinite(value)) {
                Number shown = name.name().endsWith("-rate") ? (Number) value : (Number) value.longValue();
                tasks.computeIfAbsent(taskOf(name), id -> new TreeMap<>()).put(figure, shown);
            }
        });
        tasks.forEach((task, figures) -> PendingWrites.blocked(task)
            .ifPresent(blocked -> figures.putAll(Map.of(BLOCKED_SECONDS, blocked.seconds(), "blockedTopic", blocked.topic()))));
        return tasks;
    }

    /** Zero if the task has no such figure. */
    static double number(Map<String, Object> figures, String name) {
        return figures.get(name) instanceof Number value ? value.doubleValue() : 0;
    }

    private static ConnectorTaskId taskOf(MetricName name) {
        return new ConnectorTaskId(name.tags().get("connector"), Integer.parseInt(name.tags().get("task")));
    }
}
