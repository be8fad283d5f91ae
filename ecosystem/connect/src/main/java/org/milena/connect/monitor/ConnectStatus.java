package org.milena.connect.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.runtime.AbstractStatus.State;
import org.apache.kafka.connect.runtime.ConnectorStatus;
import org.apache.kafka.connect.runtime.TaskStatus;
import org.apache.kafka.connect.storage.StatusBackingStore;
import org.milena.connect.runtime.RunningWorker;
import org.milena.connect.runtime.WorkerState;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.service.ServiceStatus;
import org.milena.service.ServiceStatus.Failure;
import org.milena.service.ServiceStatus.Metric;

/** The status for the overview and {@code /metrics}, from memory. States cover the whole Connect cluster, counters only this worker's tasks. */
public final class ConnectStatus implements Supplier<ServiceStatus> {
    private static final List<State> STATES = List.of(State.RUNNING, State.PAUSED, State.STOPPED, State.FAILED, State.UNASSIGNED, State.RESTARTING);
    private static final Pattern EXCEPTION = Pattern.compile("(?:\\A|\\nCaused by: )([\\w.$]+(?:Exception|Error))\\b");
    private static final List<Counter> COUNTERS = List.of(
        new Counter(TaskFigures.RECORDS, "task_records_total", "Records that a source task wrote to Kafka, or that a sink task received"),
        new Counter(TaskFigures.ERRORS, "task_errors_total", "Records that a task could not convert, transform or deliver"),
        new Counter(TaskFigures.DEAD_LETTERS, "task_dead_letters_total", "Records that a task sent to its dead letter topic"));

    private final WorkerSupervisor supervisor;

    public ConnectStatus(WorkerSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    @Override
    public ServiceStatus get() {
        WorkerState state = supervisor.state();
        boolean running = state.phase() == WorkerState.Phase.RUNNING;
        List<Failure> failures = new ArrayList<>();
        List<Metric> metrics = new ArrayList<>();
        metrics.add(metric("worker_running", "1 if the worker is running and connected, otherwise 0", Map.of(), running ? 1 : 0));
        metrics.add(metric("worker_failures_total", "Failures of the worker since the deployment", Map.of(), supervisor.failures()));
        metrics.add(metric("broken_plugins", "Plugins that could not be loaded", Map.of(), supervisor.pluginProblems().size()));
        supervisor.running().ifPresent(worker -> {
            addStates(worker, failures, metrics);
            TaskFigures.of(worker.worker()).forEach((task, figures) -> {
                Map<String, String> labels = Map.of("connector", task.connector(), "task", String.valueOf(task.task()));
                COUNTERS.forEach(counter -> metrics.add(metric(counter.name, counter.help, labels, TaskFigures.number(figures, counter.figure))));
                double blocked = TaskFigures.number(figures, TaskFigures.BLOCKED_SECONDS);
                metrics.add(metric("task_blocked_seconds", "How long a task has been unable to write to a topic, or 0", labels, blocked));
                if (blocked > 0) {
                    failures.add(new Failure(task.connector(), task.task(), "it cannot write to a topic, and keeps trying"));
                }
            });
        });
        ServiceStatus.State shown = state.phase() == WorkerState.Phase.STOPPED ? ServiceStatus.State.WAITING
            : ServiceStatus.State.valueOf(state.phase().name());
        return new ServiceStatus(shown, running ? "" : state.message(), failures, metrics);
    }

    private static void addStates(RunningWorker worker, List<Failure> failures, List<Metric> metrics) {
        StatusBackingStore store = worker.herder().statusBackingStore();
        List<State> connectors = new ArrayList<>();
        for (String name : new TreeSet<>(worker.herder().connectors())) {
            ConnectorStatus connector = store.get(name);
            connectors.add(connector == null ? State.UNASSIGNED : connector.state());
            if (connector != null && connector.state() == State.FAILED) {
                failures.add(new Failure(name, -1, rootException(connector.trace())));
            }
            Collection<TaskStatus> tasks = store.getAll(name);
            tasks.stream().filter(task -> task.state() == State.FAILED)
                .forEach(task -> failures.add(new Failure(name, task.id().task(), rootException(task.trace()))));
            for (State state : STATES) {
                if (state != State.STOPPED) {
                    metrics.add(metric("tasks", "Tasks in the Connect cluster, by connector and state",
                        Map.of("connector", name, "state", label(state)), tasks.stream().filter(task -> task.state() == state).count()));
                }
            }
        }
        STATES.forEach(state -> metrics.add(metric("connectors", "Connectors in the Connect cluster, by state", Map.of("state", label(state)),
            connectors.stream().filter(state::equals).count())));
    }

    /** Only the type: every user sees the overview, and a message may quote a password or a record. */
    static String rootException(String trace) {
        String type = "an unknown error";
        for (Matcher cause = EXCEPTION.matcher(trace == null ? "" : trace); cause.find();) {
            type = cause.group(1).substring(cause.group(1).lastIndexOf('.') + 1);
        }
        return type;
    }

    private static String label(State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    private static Metric metric(String name, String help, Map<String, String> labels, double value) {
        return new Metric("milena_connect_" + name, help, labels, value);
    }

    /** A figure of a task that is exported as a metric. */
    private record Counter(String figure, String name, String help) {
    }
}
