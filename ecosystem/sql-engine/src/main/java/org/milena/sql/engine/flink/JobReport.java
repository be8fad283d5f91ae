package org.milena.sql.engine.flink;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.sql.engine.drop.DropCause;
import org.milena.sql.message.DroppedRecords;

/** Reads the checkpoints, failures and metrics of one job. */
public final class JobReport {
    /** A figure of a job: the sum of the operators' metrics whose names match. */
    public enum Figure {
        LAG("Source__.*\\.pendingRecords|Merge\\.waitingRecords"),
        RECORDS_IN("Source__.*\\.numRecordsIn"),
        RECORDS_IN_PER_SECOND("Source__.*\\.numRecordsInPerSecond"),
        RECORDS_OUT(".*__Writer\\.numRecordsIn"),
        RECORDS_OUT_PER_SECOND(".*__Writer\\.numRecordsInPerSecond"),
        LATE_RECORDS(".*\\." + DropCause.LATE.metric()),
        UNREADABLE_RECORDS(".*\\." + DropCause.UNREADABLE.metric()),
        FAILED_RECORDS(".*\\." + DropCause.FAILED.metric());

        private final Pattern metric;

        Figure(String metric) {
            this.metric = Pattern.compile(metric);
        }

        public long countIn(Map<Figure, Double> figures) {
            return figures.getOrDefault(this, 0.0).longValue();
        }
    }

    /** A completed checkpoint: its time in epoch milliseconds, and the size of all state that it refers to. */
    public record Checkpoint(long id, @JsonProperty("latest_ack_timestamp") long time, @JsonProperty("state_size") long stateBytes) {
    }

    /** A failure of the job: its time in epoch milliseconds, and its stack trace. */
    public record Incident(@JsonProperty("timestamp") long time, @JsonProperty("stacktrace") String stackTrace) {
    }

    /** The ids of all metrics of the job, and the figures for which it has metrics. */
    public record Metrics(List<String> ids, Map<Figure, Double> figures) {
    }

    private record Checkpoints(Latest latest) {
        record Latest(Checkpoint completed) {
        }
    }

    private record Exceptions(History exceptionHistory) {
        record History(List<Incident> entries) {
        }
    }

    private record Details(String state, List<Vertex> vertices) {
    }

    private record Vertex(String id, int parallelism, Map<String, Integer> tasks) {
    }

    private record Metric(String id, double sum) {
    }

    private record Accumulators(@JsonProperty("user-task-accumulators") List<Entry> entries) {
        record Entry(String name, String value) {
        }

        long count(DropCause cause) {
            return entries.stream().filter(entry -> entry.name().equals(cause.metric())).mapToLong(entry -> Long.parseLong(entry.value())).sum();
        }
    }

    private final FlinkRest rest;
    private final String path;
    private final Map<String, Optional<Figure>> figuresById = new ConcurrentHashMap<>();

    public JobReport(FlinkRest rest, String job) {
        this.rest = rest;
        this.path = "/jobs/" + job;
    }

    /** Returns null before the job's first checkpoint. */
    public Checkpoint lastCheckpoint() {
        return rest.get(path + "/checkpoints", Checkpoints.class).latest().completed();
    }

    /** Returns null if the job has never failed. */
    public Incident lastIncident() {
        return rest.get(path + "/exceptions?maxExceptions=1", Exceptions.class).exceptionHistory().entries().stream().findFirst().orElse(null);
    }

    /** Whether every task of the job processes records. Flink's job state is RUNNING already while tasks wait for slots or restore state. */
    public boolean allTasksRun() {
        return rest.get(path, Details.class).vertices().stream()
                .allMatch(vertex -> vertex.tasks().getOrDefault("RUNNING", 0) + vertex.tasks().getOrDefault("FINISHED", 0) >= vertex.parallelism());
    }

    /** Waits until the reports show the end of a job that has ended. Flink serves them from a cache. */
    public JobReport ended() {
        rest.await("report the end of " + path, () -> FlinkRest.isTerminal(rest.get(path, Details.class).state()));
        return this;
    }

    /** Returns the exact counts of a job that has ended. */
    public DroppedRecords finalDrops() {
        ended();
        Accumulators all = rest.get(path + "/accumulators", Accumulators.class);
        return new DroppedRecords(all.count(DropCause.LATE), all.count(DropCause.UNREADABLE), all.count(DropCause.FAILED));
    }

    public static DroppedRecords dropsIn(Map<Figure, Double> figures) {
        return new DroppedRecords(Figure.LATE_RECORDS.countIn(figures), Figure.UNREADABLE_RECORDS.countIn(figures),
                Figure.FAILED_RECORDS.countIn(figures));
    }

    public Metrics metrics() {
        List<String> ids = new ArrayList<>();
        Map<Figure, Double> sums = new EnumMap<>(Figure.class);
        for (Vertex vertex : rest.get(path, Details.class).vertices()) {
            String metrics = path + "/vertices/" + vertex.id() + "/subtasks/metrics";
            List<String> wanted = new ArrayList<>();
            for (Metric metric : rest.get(metrics, Metric[].class)) {
                ids.add(metric.id());
                if (figure(metric) != null) {
                    wanted.add(URLEncoder.encode(metric.id(), StandardCharsets.UTF_8));
                }
            }
            if (!wanted.isEmpty()) {
                for (Metric metric : rest.get(metrics + "?agg=sum&get=" + String.join(",", wanted), Metric[].class)) {
                    sums.merge(figure(metric), metric.sum(), Double::sum);
                }
            }
        }
        return new Metrics(ids, sums);
    }

    /** A job has hundreds of metrics and is polled every second, so each name is matched only once. */
    private Figure figure(Metric metric) {
        return figuresById.computeIfAbsent(metric.id(),
                id -> Stream.of(Figure.values()).filter(figure -> figure.metric.matcher(id).matches()).findFirst()).orElse(null);
    }
}
