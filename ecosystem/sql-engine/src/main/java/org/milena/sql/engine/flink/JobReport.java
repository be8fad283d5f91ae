package org.milena.sql.engine.flink;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the checkpoints, failures and metrics of one job. */
public final class JobReport {
    /** A figure of a job: the sum of the operators' metrics whose names match. */
    public enum Figure {
        LAG("Source__.*\\.pendingRecords"),
        RECORDS_IN("Source__.*\\.numRecordsIn"),
        RECORDS_IN_PER_SECOND("Source__.*\\.numRecordsInPerSecond"),
        RECORDS_OUT(".*__Writer\\.numRecordsIn"),
        RECORDS_OUT_PER_SECOND(".*__Writer\\.numRecordsInPerSecond"),
        LATE_RECORDS(".*\\.(numLateRecordsDropped|leftNumLateRecordsDropped|rightNumLateRecordsDropped)"),
        UNREADABLE_RECORDS(".*\\.unreadableRecords");

        private final Pattern metric;

        Figure(String metric) {
            this.metric = Pattern.compile(metric);
        }
    }

    /** A completed checkpoint: its time in epoch milliseconds, and the size of all state that it refers to. */
    public record Checkpoint(long time, long stateBytes) {
    }

    /** A failure of the job: its time in epoch milliseconds, and its stack trace. */
    public record Incident(long time, String stackTrace) {
    }

    private final FlinkRest rest;
    private final String path;

    public JobReport(FlinkRest rest, String job) {
        this.rest = rest;
        this.path = "/jobs/" + job;
    }

    /** Returns null before the job's first checkpoint. */
    public Checkpoint lastCheckpoint() {
        JsonNode last = rest.get(path + "/checkpoints").at("/latest/completed");
        return last.isObject() ? new Checkpoint(last.path("latest_ack_timestamp").asLong(), last.path("state_size").asLong()) : null;
    }

    /** Returns null if the job has never failed. */
    public Incident lastIncident() {
        JsonNode last = rest.get(path + "/exceptions?maxExceptions=1").at("/exceptionHistory/entries/0");
        return last.isObject() ? new Incident(last.path("timestamp").asLong(), last.path("stacktrace").asText()) : null;
    }

    /** Whether every task of the job processes records. Flink's job state is RUNNING already while tasks wait for slots or restore state. */
    public boolean allTasksRun() {
        for (JsonNode vertex : rest.get(path).path("vertices")) {
            if (vertex.at("/tasks/RUNNING").asInt() + vertex.at("/tasks/FINISHED").asInt() < vertex.path("parallelism").asInt()) {
                return false;
            }
        }
        return true;
    }

    /** Returns the figures for which the job has metrics. */
    public Map<Figure, Double> figures() {
        Map<Figure, Double> sums = new EnumMap<>(Figure.class);
        for (JsonNode vertex : rest.get(path).path("vertices")) {
            String metrics = path + "/vertices/" + vertex.path("id").asText() + "/subtasks/metrics";
            List<String> wanted = new ArrayList<>();
            for (JsonNode metric : rest.get(metrics)) {
                if (figure(metric) != null) {
                    wanted.add(URLEncoder.encode(metric.path("id").asText(), StandardCharsets.UTF_8));
                }
            }
            if (!wanted.isEmpty()) {
                for (JsonNode metric : rest.get(metrics + "?agg=sum&get=" + String.join(",", wanted))) {
                    sums.merge(figure(metric), metric.path("sum").asDouble(), Double::sum);
                }
            }
        }
        return sums;
    }

    private static Figure figure(JsonNode metric) {
        for (Figure figure : Figure.values()) {
            if (figure.metric.matcher(metric.path("id").asText()).matches()) {
                return figure;
            }
        }
        return null;
    }
}
