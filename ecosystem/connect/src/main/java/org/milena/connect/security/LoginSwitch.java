package org.milena.connect.security;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.runtime.AbstractStatus;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.RestartRequest;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorStateInfo;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.storage.StatusBackingStore;
import org.apache.kafka.connect.util.FutureCallback;
import org.milena.connect.runtime.RunningWorker;
import org.milena.service.BrokerUnavailableException;
import org.milena.service.JobLogins;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the connectors of an upgraded cluster to logins that end with them. The leader has the brokers bind new logins, restarts every connector,
 * and then has them refuse the old logins. Restart requests also reach workers of release 0.3, which obtain the new logins like any others.
 * Only {@link #begin} may be called by several threads.
 */
final class LoginSwitch {

    private static final Logger LOG = LoggerFactory.getLogger(LoginSwitch.class);
    private static final Duration POLL = Duration.ofSeconds(5);
    /** A task that takes longer to restart loses its last commit, as after a crash. */
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(1);

    private final JobLogins jobs;
    private final ConfigBackingStore store;
    private final CreatorLogins logins;
    private final Supplier<RunningWorker> worker;
    private final Supplier<Herder> herder;
    /** The statuses that each connector and its tasks had before their restart. */
    private final Map<String, List<AbstractStatus<?>>> restarted = new HashMap<>();
    private volatile JobLogins.Stage stage = JobLogins.Stage.UNBOUND;
    private volatile long begunNanos;
    private long polledNanos = System.nanoTime() - POLL.toNanos();
    private long restartedNanos;

    /** @param herder Kafka's own, without the checks for REST requests */
    LoginSwitch(JobLogins jobs, ConfigBackingStore store, CreatorLogins logins, Supplier<RunningWorker> worker, Supplier<Herder> herder) {
        this.jobs = jobs;
        this.store = store;
        this.logins = logins;
        this.worker = worker;
        this.herder = herder;
    }

    /** Begins the switch if the brokers allow it. Without connectors, that completes it. */
    synchronized JobLogins.Stage begin() {
        if (stage == JobLogins.Stage.UNBOUND) {
            JobLogins.Stage next = jobs.bind();
            Set<String> connectors = store.snapshot().connectors();
            if (next != JobLogins.Stage.UNBOUND) {
                connectors.forEach(logins::expire);
            }
            begunNanos = System.nanoTime();
            stage = next == JobLogins.Stage.SWITCHING && connectors.isEmpty() ? jobs.refuseUnbound() : next;
        }
        return stage;
    }

    void step() throws InterruptedException, ExecutionException, TimeoutException {
        if (stage == JobLogins.Stage.UNBOUND && hasPassed(POLL, polledNanos)) {
            polledNanos = System.nanoTime();
            begin();
        }
        if (stage != JobLogins.Stage.SWITCHING) {
            return;
        }
        Set<String> connectors = store.snapshot().connectors();
        // A worker of release 0.3 restarts a connector with its cached login while that is fresh.
        if (!hasPassed(CreatorLogins.FRESH, begunNanos) && !connectors.stream().allMatch(this::runsOnlyHere)) {
            return;
        }
        for (String connector : connectors) {
            if (!restarted.containsKey(connector)) {
                restarted.put(connector, restart(connector));
                restartedNanos = System.nanoTime();
            }
        }
        if (connectors.stream().allMatch(this::hasRestarted) || hasPassed(RESTART_TIMEOUT, restartedNanos)) {
            stage = jobs.refuseUnbound();
            LOG.info("All connectors now have logins that end with them. The brokers refuse their earlier logins.");
        }
    }

    private boolean runsOnlyHere(String connector) {
        return worker.get().worker().connectorNames().contains(connector)
                && worker.get().worker().taskIds().containsAll(store.snapshot().tasks(connector));
    }

    private List<AbstractStatus<?>> restart(String connector) throws InterruptedException, ExecutionException, TimeoutException {
        try {
            store.snapshot().connectorConfig(connector);
        } catch (KafkaException e) {
            if (e.getCause() instanceof BrokerUnavailableException) {
                throw e;
            }
            LOG.warn("The connector {} cannot restart with a new login, and loses its current one. Correct its config and restart it.", connector);
            return List.of();
        }
        List<AbstractStatus<?>> before = statuses(connector);
        LOG.info("Restarting the connector {} and its tasks with a login that ends with the connector", connector);
        FutureCallback<ConnectorStateInfo> accepted = new FutureCallback<>();
        herder.get().restartConnectorAndTasks(new RestartRequest(connector, false, true), accepted);
        accepted.get(RESTART_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        return before;
    }

    /** The store creates a new object for each status record, even for an equal one. */
    private boolean hasRestarted(String connector) {
        return statuses(connector).stream().noneMatch(now -> now.state() == AbstractStatus.State.RESTARTING
                || restarted.get(connector).stream().anyMatch(before -> before == now));
    }

    private List<AbstractStatus<?>> statuses(String connector) {
        StatusBackingStore statuses = herder.get().statusBackingStore();
        List<AbstractStatus<?>> all = new ArrayList<>(statuses.getAll(connector));
        Optional.ofNullable(statuses.get(connector)).ifPresent(all::add);
        return all;
    }

    private static boolean hasPassed(Duration duration, long sinceNanos) {
        return System.nanoTime() - sinceNanos >= duration.toNanos();
    }
}
