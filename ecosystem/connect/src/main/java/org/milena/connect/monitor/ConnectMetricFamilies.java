package org.milena.connect.monitor;

import org.milena.service.MetricFamilies;
import org.milena.service.MetricFamilies.Family;
import org.milena.service.ServiceKind;

/** The metrics that {@link ConnectStatus} reports. */
public final class ConnectMetricFamilies {

    public static final MetricFamilies ALL = new MetricFamilies(ServiceKind.CONNECT);

    static final Family WORKER_RUNNING = ALL.add("worker_running", "1 if the worker is running and connected, otherwise 0");
    static final Family WORKER_FAILURES = ALL.add("worker_failures_total", "Failures of the worker since the deployment");
    static final Family BROKEN_PLUGINS = ALL.add("broken_plugins", "Plugins that could not be loaded");
    static final Family TASKS = ALL.add("tasks", "Tasks in the Connect cluster, by connector and state", "connector", "state");
    static final Family CONNECTORS = ALL.add("connectors", "Connectors in the Connect cluster, by state", "state");
    static final Family TASK_RECORDS = ALL.add("task_records_total",
            "Records that a source task wrote to Kafka, or that a sink task received", "connector", "task");
    static final Family TASK_ERRORS = ALL.add("task_errors_total",
            "Records that a task could not convert, transform or deliver", "connector", "task");
    static final Family TASK_DEAD_LETTERS = ALL.add("task_dead_letters_total",
            "Records that a task sent to its dead letter topic", "connector", "task");
    static final Family TASK_BLOCKED_SECONDS = ALL.add("task_blocked_seconds",
            "How long a task has been unable to write to a topic, or 0", "connector", "task");

    private ConnectMetricFamilies() {
    }
}
