package org.milena.connect.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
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
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.milena.connect.runtime.RunningWorker;
import org.milena.connect.runtime.WorkerState;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.service.MetricFamilies.Family;
import org.milena.service.ServiceStatus;
import org.milena.service.ServiceStatus.Failure;
import org.milena.service.ServiceStatus.Metric;

/**
 * The status for the overview and {@code /metrics}, from memory. States cover the whole Connect cluster, counters only this worker's tasks. The
 * cause of a flagged entry is a word that the console translates: {@code plugins}, {@code records} or {@code unassigned}.
 */
public final class ConnectStatus implements Supplier<ServiceStatus> {
    private static final List<State> STATES = List.of(State.RUNNING, State.PAUSED, State.STOPPED, State.FAILED, State.UNASSIGNED, State.RESTARTING);
    private static final Pattern EXCEPTION = Pattern.compile("(?:\\A|\\nCaused by: )([\\w.$]+(?:Exception|Error))\\b");
    private static final List<Counter> COUNTERS = List.of(
        new Counter(TaskFigures.RECORDS, ConnectMetricFamilies.TASK_RECORDS),
        new Counter(TaskFigures.ERRORS, ConnectMetricFamilies.TASK_ERRORS),
        new Counter(TaskFigures.DEAD_LETTERS, ConnectMetricFamilies.TASK_DEAD_LETTERS));

    private final WorkerSupervisor supervisor;
    private final RecentErrors recentErrors = new RecentErrors();

    public ConnectStatus(WorkerSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    @Override
    public ServiceStatus get() {
        WorkerState state = supervisor.state();
        boolean running = state.phase() == WorkerState.Phase.RUNNING;
        List<Failure> failures = new ArrayList<>();
        List<Failure> flagged = new ArrayList<>();
        Map<ConnectorTaskId, Double> errors = new HashMap<>();
        List<Metric> metrics = new ArrayList<>();
        metrics.add(ConnectMetricFamilies.WORKER_RUNNING.sample(running ? 1 : 0));
        metrics.add(ConnectMetricFamilies.WORKER_FAILURES.sample(supervisor.failures()));
        metrics.add(ConnectMetricFamilies.BROKEN_PLUGINS.sample(supervisor.pluginProblems().size()));
        if (!supervisor.pluginProblems().isEmpty()) {
            flagged.add(new Failure("", -1, "plugins")); // the causes name paths, which only the list of plugins shows
        }
        supervisor.running().ifPresent(worker -> {
            addStates(worker, failures, flagged, metrics);
            TaskFigures.of(worker.worker()).forEach((task, figures) -> {
                String[] labels = {task.connector(), String.valueOf(task.task())};
                COUNTERS.forEach(counter -> metrics.add(counter.family.sample(TaskFigures.number(figures, counter.figure), labels)));
                errors.put(task, TaskFigures.number(figures, TaskFigures.ERRORS));
                double blocked = TaskFigures.number(figures, TaskFigures.BLOCKED_SECONDS);
                metrics.add(ConnectMetricFamilies.TASK_BLOCKED_SECONDS.sample(blocked, labels));
                if (blocked > 0) {
                    failures.add(new Failure(task.connector(), task.task(), "it cannot write to a topic, and keeps trying"));
                }
            });
        });
        recentErrors.tasks(errors, System.nanoTime()).forEach(task -> flagged.add(new Failure(task.connector(), task.task(), "records")));
        ServiceStatus.State shown = state.phase() == WorkerState.Phase.STOPPED ? ServiceStatus.State.WAITING
            : ServiceStatus.State.valueOf(state.phase().name());
        return new ServiceStatus(shown, running ? "" : state.message(), failures, flagged, metrics);
    }

    private static void addStates(RunningWorker worker, List<Failure> failures, List<Failure> flagged, List<Metric> metrics) {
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
            tasks.stream().filter(task -> task.state() == State.UNASSIGNED)
                .forEach(task -> flagged.add(new Failure(name, task.id().task(), "unassigned")));
            for (State state : STATES) {
                if (state != State.STOPPED) {
                    metrics.add(ConnectMetricFamilies.TASKS.sample(tasks.stream().filter(task -> task.state() == state).count(), name, label(state)));
                }
            }
        }
        STATES.forEach(state -> metrics.add(ConnectMetricFamilies.CONNECTORS
            .sample(connectors.stream().filter(state::equals).count(), label(state))));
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

    /** A figure of a task that is exported as a metric. */
    private record Counter(String figure, Family family) {
    }
}
