package org.milena.service;

import java.util.List;
import java.util.Map;

/**
 * What a service reports to the console's overview and to {@code /metrics}.
 *
 * @param message  the cause and the remedy if the service is not running, otherwise empty
 * @param failures the failed connectors, tasks or queries
 */
public record ServiceStatus(State state, String message, List<Failure> failures, List<Metric> metrics) {

    public ServiceStatus {
        message = message == null ? "" : message;
        failures = List.copyOf(failures);
        metrics = List.copyOf(metrics);
    }

    public static ServiceStatus of(State state, String message) {
        return new ServiceStatus(state, message, List.of(), List.of());
    }

    /** {@code WAITING} means that the service waits for the broker; an idle service is {@code RUNNING}. */
    public enum State { STARTING, WAITING, RUNNING, FAILED }

    /**
     * A failed job. Every user of the console sees it, so the cause must hold no secret and no record content.
     *
     * @param name  the connector's name or the query's id
     * @param task  the number of the connector's task, or -1
     * @param cause one line
     */
    public record Failure(String name, int task, String cause) {
    }

    /**
     * One sample.
     *
     * @param name in Prometheus's style, beginning with {@code milena_connect_} or {@code milena_sql_}; a name that ends with {@code _total} is
     *             a counter, and any other a gauge
     */
    public record Metric(String name, String help, Map<String, String> labels, double value) {

        public Metric {
            labels = Map.copyOf(labels);
        }
    }

    /** The form in which the status crosses to the broker's class loader. */
    Map<String, Object> toMap() {
        return Map.of("state", state.name(), "message", message,
                "failures", failures.stream()
                        .map(f -> Map.of("name", f.name(), "task", f.task(), "cause", f.cause() == null ? "" : f.cause())).toList(),
                "metrics", metrics.stream().map(m -> Map.of("name", m.name(), "help", m.help(), "labels", m.labels(), "value", m.value())).toList());
    }
}
