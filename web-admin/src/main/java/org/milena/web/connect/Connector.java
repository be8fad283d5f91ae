package org.milena.web.connect;

import jakarta.json.JsonObject;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * A connector with its tasks.
 *
 * @param type    {@code source}, {@code sink}, or {@code unknown} if its plugin is not installed
 * @param failure null unless the connector itself has failed
 * @param config  with masked secrets
 */
public record Connector(String name, String type, State state, String worker, Failure failure, List<Task> tasks, Figures figures,
        Map<String, String> config) {

    /**
     * A task of a connector.
     *
     * @param failure null unless it has failed
     * @param blocked null unless it is running but cannot write
     */
    public record Task(int id, State state, String worker, Failure failure, Figures figures, Blocked blocked) {
    }

    /**
     * A write that has not been acknowledged.
     *
     * @param topic empty if the user may not see it
     */
    public record Blocked(String topic, long seconds) {
    }

    /** Tasks that failed with the same root cause, and the failure of the first. */
    public record FailedTasks(List<Task> tasks, Failure failure) {

        public String ids() {
            return tasks.stream().map(task -> String.valueOf(task.id())).collect(Collectors.joining(", "));
        }
    }

    static Connector of(String name, JsonObject status, JsonObject info, JsonObject figures) {
        JsonObject instance = Fields.object(status, "connector");
        List<Task> tasks = Fields.objects(status, "tasks").stream().map(task -> task(task, Fields.object(figures, "tasks")))
                .sorted(Comparator.comparingInt(Task::id)).toList();
        Figures sum = tasks.stream().map(Task::figures).reduce(Figures.UNKNOWN, Figures::plus).withLag(Fields.count(figures, "lag"));
        return new Connector(name, status.getString("type", info.getString("type", "unknown")), State.of(Fields.text(instance, "state")),
                Fields.text(instance, "worker_id"), Failure.of(Fields.text(instance, "trace")), tasks, sum,
                ConfigText.of(Fields.object(info, "config")));
    }

    private static Task task(JsonObject task, JsonObject figures) {
        int id = task.getInt("id");
        JsonObject own = Fields.object(figures, String.valueOf(id));
        State state = State.of(Fields.text(task, "state"));
        long seconds = Fields.count(own, "blockedSeconds");
        Blocked blocked = state == State.RUNNING && seconds > 0 ? new Blocked(Fields.text(own, "blockedTopic"), seconds) : null;
        return new Task(id, blocked == null ? state : State.BLOCKED, Fields.text(task, "worker_id"), Failure.of(Fields.text(task, "trace")),
                Figures.of(own), blocked);
    }

    public String pluginClass() {
        return config.getOrDefault(ConfigText.CLASS, "");
    }

    public String pluginName() {
        return Plugin.simpleName(pluginClass());
    }

    public boolean isSink() {
        return type.equals("sink");
    }

    /** Connect reports a connector as running even if all its tasks have failed. The console shows it as failed if any has. */
    public State overallState() {
        return failedTasks() > 0 ? State.FAILED : blockedTasks().isEmpty() ? state : State.BLOCKED;
    }

    public List<Task> blockedTasks() {
        return tasks.stream().filter(task -> task.blocked() != null).toList();
    }

    public long failedTasks() {
        return tasks.stream().filter(task -> task.state() == State.FAILED).count();
    }

    public long runningTasks() {
        return tasks.stream().filter(task -> task.state() == State.RUNNING).count();
    }

    /** The failure of the connector, or else of its first failed task; null if there is none. */
    public Failure firstFailure() {
        return failure != null ? failure : tasks.stream().map(Task::failure).filter(Objects::nonNull).findFirst().orElse(null);
    }

    public List<FailedTasks> failedByCause() {
        return tasks.stream().filter(task -> task.failure() != null)
                .collect(Collectors.groupingBy(task -> task.failure().rootCause(), LinkedHashMap::new, Collectors.toList())).values().stream()
                .map(alike -> new FailedTasks(alike, alike.get(0).failure())).toList();
    }

    /** The topics that a sink's config names. */
    public List<String> subscribedTopics() {
        String topics = isSink() ? config.getOrDefault("topics", "") : "";
        return Arrays.stream(topics.split(",")).map(String::strip).filter(topic -> !topic.isEmpty()).toList();
    }

    /** Empty for a source. */
    public String group() {
        return isSink() ? config.getOrDefault("consumer.override.group.id", "connect-" + name).strip() : "";
    }

    /** Empty if it has none. */
    public String deadLetterTopic() {
        return isSink() ? config.getOrDefault("errors.deadletterqueue.topic.name", "").strip() : "";
    }

    /** Whether dead letters name their origin and cause, which the console needs to explain and replay them. */
    public boolean hasDeadLetterHeaders() {
        return Boolean.parseBoolean(config.getOrDefault("errors.deadletterqueue.context.headers.enable", "").strip());
    }
}
