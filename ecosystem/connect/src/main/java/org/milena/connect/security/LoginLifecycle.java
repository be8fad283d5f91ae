package org.milena.connect.security;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.milena.connect.runtime.RunningWorker;
import org.milena.service.BrokerUnavailableException;
import org.milena.service.JobLogins;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's duties for logins (decision 49): it ends those of deleted connectors, empties their task configs, and drives the {@link LoginSwitch}.
 * Each step can be repeated, and a new leader finds the remaining work in the config topic.
 *
 * <p>It has a thread of its own. Its monitor orders its changes with the herder's, so it never touches a connector that was just created again.
 */
final class LoginLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(LoginLifecycle.class);
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration RETRY = Duration.ofSeconds(5);

    /**
     * A deleted connector whose tasks still need the login to commit offsets and end transactions.
     *
     * @param local whether it ran only on this worker, which then sees when it has stopped
     */
    private record Stopping(long deadlineNanos, boolean local) {
    }

    private final ConfigBackingStore store;
    private final JobLogins jobs;
    private final LoginSwitch upgrade;
    private final Supplier<RunningWorker> worker;
    private final Map<String, Stopping> stopping = new ConcurrentHashMap<>();
    private final Thread thread = new Thread(this::run, "milena-connect-logins");
    private volatile boolean stopped;
    private volatile boolean swept;

    LoginLifecycle(ConfigBackingStore store, JobLogins jobs, LoginSwitch upgrade, Supplier<RunningWorker> worker) {
        this.store = store;
        this.jobs = jobs;
        this.upgrade = upgrade;
        this.worker = worker;
    }

    void start() {
        thread.setDaemon(true);
        thread.start();
    }

    /** May be repeated. */
    void stop() {
        stopped = true;
        thread.interrupt();
        try {
            thread.join(RETRY.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    boolean bindsLogins() {
        return upgrade.begin() != JobLogins.Stage.UNBOUND;
    }

    /** Removes what an earlier connector of this name has left. If that fails, so does the creation. */
    synchronized void creating(String connector) throws TimeoutException {
        if (!swept || stopping.containsKey(connector)) {
            emptyTasks(connector, ConfigTopicContents.read(worker.get().config()));
        }
        try {
            upgrade.begin();
            jobs.end(connector);
        } catch (BrokerUnavailableException e) {
            throw new ConnectRestException(503, e.getMessage());
        }
        stopping.remove(connector);
    }

    synchronized void deleting(String connector) {
        RunningWorker running = worker.get();
        long graceMs = running.config().getLong(WorkerConfig.TASK_SHUTDOWN_GRACEFUL_TIMEOUT_MS_CONFIG)
                + running.config().getInt(DistributedConfig.HEARTBEAT_INTERVAL_MS_CONFIG);
        stopping.put(connector, new Stopping(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(graceMs),
                running.worker().taskIds().containsAll(store.snapshot().tasks(connector))));
    }

    private void run() {
        boolean failing = false;
        try {
            while (!stopped) {
                Thread.sleep((failing ? RETRY : TICK).toMillis());
                try {
                    step();
                    failing = false;
                } catch (RuntimeException | TimeoutException | ExecutionException e) {
                    if (!failing && !stopped) {
                        LOG.warn("Obsolete logins and task configs of connectors cannot be removed now. The worker keeps trying: {}", e.toString());
                    }
                    failing = true;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step() throws TimeoutException, ExecutionException, InterruptedException {
        if (!worker.get().isLeader()) {
            swept = false;
            return;
        }
        Map<String, Stopping> due = new HashMap<>(stopping);
        due.entrySet().removeIf(entry -> !hasStopped(entry.getKey(), entry.getValue()));
        if (!swept || !due.isEmpty()) {
            sweep(due);
        }
        upgrade.step();
    }

    /** Kafka's worker unlists a task before it waits for its end. The herder removes the connector's status only afterwards. */
    private boolean hasStopped(String connector, Stopping since) {
        RunningWorker running = worker.get();
        return System.nanoTime() - since.deadlineNanos() > 0 || since.local() && running.herder().statusBackingStore().get(connector) == null
                && running.worker().taskIds().stream().noneMatch(task -> task.connector().equals(connector));
    }

    private void sweep(Map<String, Stopping> due) throws TimeoutException {
        ConfigTopicContents contents = ConfigTopicContents.read(worker.get().config());
        List<String> withLogins = jobs.jobs();
        store.refresh(RETRY.toMillis(), TimeUnit.MILLISECONDS);
        for (String connector : contents.connectors()) {
            synchronized (this) {
                if (!store.contains(connector) && Objects.equals(stopping.get(connector), due.get(connector))) {
                    if (withLogins.contains(connector)) {
                        jobs.end(connector);
                    }
                    emptyTasks(connector, contents);
                }
            }
        }
        due.forEach(stopping::remove);
        swept = true;
    }

    /** Every worker would log a tombstone as an error, whereas it ignores the task configs of a connector that does not exist. */
    private void emptyTasks(String connector, ConfigTopicContents contents) {
        Integer count = contents.taskCounts().get(connector);
        if (count != null) {
            store.putTaskConfigs(connector, Collections.nCopies(count, Map.of()));
        }
    }
}
