package org.milena.connect.runtime;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.milena.common.retry.Backoff;
import org.milena.connect.isolation.PluginDirectory;
import org.milena.connect.runtime.WorkerState.Phase;
import org.milena.service.BrokerUnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one Connect worker running, as a process manager would for a standalone one.
 *
 * <p>One thread owns the worker and the plugins. It waits for the broker, starts the worker and watches it. When the worker fails, the thread
 * stops what is left, publishes the cause as the {@link #state()} and tries again with a growing delay. A worker that only lost its broker is
 * kept, because its clients reconnect, unless the broker returns with other addresses, credentials or data. All methods are thread-safe.
 */
public final class WorkerSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerSupervisor.class);
    private static final long FIRST_RETRY_MS = 500;
    private static final Backoff WAITING_BACKOFF = new Backoff(FIRST_RETRY_MS, 2_000);
    private static final Backoff FAILED_BACKOFF = new Backoff(FIRST_RETRY_MS, 30_000);
    private static final long STARTING_POLL_MS = 50;
    private static final long PROBE_INTERVAL_MS = 3_000;
    private static final int PROBE_TIMEOUT_MS = 15_000;
    private static final int SLOW_PROBE_MS = 1_000;
    private static final Duration STOP_GRACE = Duration.ofSeconds(25);
    private static final long CLOSE_TIMEOUT_MS = 120_000;

    private final Supplier<WorkerSetup> setups;
    private final List<WorkerExtension> extensions;
    private final Thread thread = new Thread(this::supervise, "milena-connect-supervisor");
    private final Semaphore wakeUp = new Semaphore(0);
    private final AtomicBoolean restartRequested = new AtomicBoolean();
    private final AtomicLong failures = new AtomicLong();
    /** Held by the supervisor's thread from before the start of a worker until after its stop. */
    private final Lock workerLife = new ReentrantLock();
    private volatile boolean closed;
    private volatile boolean suspended;
    private volatile WorkerState state = WorkerState.STARTING;
    private volatile RunningWorker current;
    private volatile PluginDirectory plugins;
    private long retryMs = FIRST_RETRY_MS;

    /** @param setups called before each start; throws {@link BrokerUnavailableException} while there is no broker */
    public WorkerSupervisor(Supplier<WorkerSetup> setups, List<WorkerExtension> extensions) {
        this.setups = setups;
        this.extensions = List.copyOf(extensions);
    }

    /** Returns at once; the worker starts in the background. */
    public void start() {
        ExitGuard.install();
        thread.setContextClassLoader(WorkerSupervisor.class.getClassLoader());
        thread.start();
    }

    public WorkerState state() {
        return state;
    }

    public List<WorkerExtension> extensions() {
        return extensions;
    }

    /** How often the worker has failed since the deployment. */
    public long failures() {
        return failures.get();
    }

    /** One message for each plugin that could not be loaded. */
    public List<String> pluginProblems() {
        PluginDirectory scanned = plugins;
        return scanned == null ? List.of() : scanned.problems();
    }

    /** The worker, if it is running and connected. */
    public Optional<RunningWorker> running() {
        return state.phase() == Phase.RUNNING ? Optional.ofNullable(current) : Optional.empty();
    }

    /**
     * The worker, for a REST request.
     *
     * @throws ConnectRestException with status 503 and the cause, if it is not running
     */
    public RunningWorker require() {
        return running().orElseThrow(() -> new ConnectRestException(503, state.message()));
    }

    /** Stops the worker, scans the plugins again and starts a new worker, all in the background. */
    public synchronized void restart() {
        restartRequested.set(true);
        if (!closed) {
            state = WorkerState.STARTING;
        }
        wakeUp.release();
    }

    /** Stops the worker until {@link #resume}, and returns when it has stopped. */
    public void suspend() {
        suspended = true;
        wakeUp.release();
        try {
            if (workerLife.tryLock(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                workerLife.unlock();
            } else {
                LOG.warn("The Connect worker is still stopping. The broker stops without waiting for it.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public void resume() {
        suspended = false;
        wakeUp.release();
    }

    /** Stops the worker, releases the plugins and closes the extensions. */
    @Override
    public void close() {
        closed = true;
        wakeUp.release();
        try {
            thread.join(CLOSE_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            LOG.warn("The Connect worker is still stopping. The undeployment continues without waiting for it.");
        }
        extensions.forEach(extension -> RunningWorker.quietly("extension", extension::close));
    }

    private void supervise() {
        while (!closed) {
            if (restartRequested.getAndSet(false)) {
                releasePlugins();
                retryMs = FIRST_RETRY_MS;
            }
            if (suspended) {
                publish(WorkerState.SUSPENDED, null);
                wakeUp.acquireUninterruptibly();
                continue;
            }
            workerLife.lock();
            try {
                if (isWanted()) {
                    runWorker(setups.get());
                }
            } catch (BrokerUnavailableException e) {
                publish(WorkerState.waiting(e), null);
                backOff(WAITING_BACKOFF);
            } catch (RuntimeException | Error e) {
                failures.incrementAndGet();
                publish(WorkerState.failed(e), e);
                backOff(FAILED_BACKOFF);
            } finally {
                workerLife.unlock();
            }
        }
        releasePlugins();
        publish(WorkerState.STOPPED, null);
    }

    /** Returns when the worker has stopped: after a failure, or because it is no longer wanted. */
    private void runWorker(WorkerSetup setup) {
        Map<String, String> config = WorkerDefaults.workerConfig(setup, extensions);
        Map<String, Object> adminConfig = new HashMap<>(config);
        adminConfig.keySet().removeIf(key -> !AdminClientConfig.configNames().contains(key) || key.equals("config.providers"));
        adminConfig.put(AdminClientConfig.CLIENT_ID_CONFIG, WorkerDefaults.GROUP_ID + "-supervisor-" + setup.workerId());
        Admin admin = Admin.create(adminConfig);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        try {
            String clusterId = clusterId(admin, setup);
            if (state.phase() == Phase.WAITING) {
                publish(WorkerState.STARTING, null);
            }
            if (plugins == null) {
                plugins = new PluginDirectory(config);
            }
            if (isWanted()) {
                current = new RunningWorker(setup, config, plugins, admin, extensions, cause -> {
                    failure.set(cause);
                    wakeUp.release();
                });
                watch(current, clusterId, failure);
            }
        } finally {
            // Read before the stop, which may interrupt the herder.
            failure.set(isWanted() ? failure.get() : null);
            Throwable cause = failure.get();
            if (cause != null) {
                failures.incrementAndGet();
                publish(WorkerState.failed(cause), null);
            }
            stopWorker();
            admin.close(Duration.ZERO);
            if (cause != null) {
                backOff(FAILED_BACKOFF);
            }
        }
    }

    private void watch(RunningWorker worker, String clusterId, AtomicReference<Throwable> failure) {
        while (isWanted() && failure.get() == null) {
            try {
                if (!clusterId.equals(clusterId(worker.admin(), worker.setup()))) {
                    LOG.warn("The broker now belongs to another cluster than {}. The Connect worker restarts.", clusterId);
                    return;
                }
            } catch (BrokerUnavailableException e) {
                publish(WorkerState.waiting(e), null);
                if (isWanted() && hasChanged(worker.setup())) {
                    LOG.info("The Connect worker restarts with the broker's new addresses or credentials.");
                    return;
                }
                pause(FIRST_RETRY_MS);
                continue;
            }
            for (long ms = 0; !worker.isReady() && isWanted() && failure.get() == null && ms < PROBE_INTERVAL_MS; ms += STARTING_POLL_MS) {
                pause(STARTING_POLL_MS);
            }
            if (worker.isReady() && failure.get() == null) {
                publish(WorkerState.RUNNING, null);
                retryMs = FIRST_RETRY_MS;
                pause(PROBE_INTERVAL_MS);
            }
        }
    }

    private boolean hasChanged(WorkerSetup setup) {
        try {
            Map<String, String> before = new HashMap<>(setup.cluster().properties());
            Map<String, String> now = new HashMap<>(setups.get().cluster().properties());
            // One known broker is enough to find the others.
            return Collections.disjoint(List.of(before.remove("bootstrap.servers").split(",")), List.of(now.remove("bootstrap.servers").split(",")))
                || !before.equals(now);
        } catch (BrokerUnavailableException e) {
            return false;
        }
    }

    /** Also serves as the probe of the connection. */
    private String clusterId(Admin admin, WorkerSetup setup) {
        var id = admin.describeCluster(new DescribeClusterOptions().timeoutMs(PROBE_TIMEOUT_MS)).clusterId();
        id.whenComplete((value, error) -> wakeUp.release());
        while (!id.isDone() && isWanted()) {
            pause(SLOW_PROBE_MS);
            if (!id.isDone() && hasChanged(setup)) {
                throw new BrokerUnavailableException("The broker's addresses or credentials have changed.");
            }
        }
        wakeUp.drainPermits();
        try {
            if (id.isDone()) {
                return String.valueOf(id.get());
            }
            throw new BrokerUnavailableException("The worker is stopping.");
        } catch (ExecutionException | InterruptedException e) {
            throw new BrokerUnavailableException("Cannot connect to " + setup.cluster().bootstrapServers(), e.getCause());
        }
    }

    private void stopWorker() {
        RunningWorker worker = current;
        if (worker != null) {
            boolean waiting = state.phase() == Phase.WAITING;
            if (state.phase() == Phase.RUNNING) {
                publish(closed ? WorkerState.STOPPED : suspended ? WorkerState.SUSPENDED : WorkerState.STARTING, null);
            }
            current = null;
            long tasks = worker.config().getLong("task.shutdown.graceful.timeout.ms");
            worker.stop(STOP_GRACE.plusMillis(tasks), () -> waiting || isBrokerGone(worker));
        }
    }

    /** A broker of an earlier release does not wait for the worker. A slow broker is not gone, nor is a cluster with other brokers. */
    private boolean isBrokerGone(RunningWorker worker) {
        try {
            setups.get();
            return false;
        } catch (RuntimeException unavailable) {
            try {
                worker.admin().describeCluster(new DescribeClusterOptions().timeoutMs(SLOW_PROBE_MS)).clusterId().get();
                return false;
            } catch (ExecutionException | InterruptedException e) {
                return true;
            }
        }
    }

    private void releasePlugins() {
        PluginDirectory scanned = plugins;
        plugins = null;
        if (scanned != null) {
            scanned.close();
        }
    }

    private boolean isWanted() {
        return !closed && !suspended && !restartRequested.get();
    }

    private void backOff(Backoff backoff) {
        wakeUp.drainPermits();
        pause(Math.min(retryMs, backoff.maxMs()));
        retryMs = backoff.nextDelayMs(retryMs);
    }

    /** Ends early when there is something to do. */
    private void pause(long millis) {
        try {
            if (isWanted()) {
                wakeUp.tryAcquire(millis, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            LOG.debug("The supervisor was interrupted. Only an undeployment stops it.", e);
        }
    }

    /** Logs each state once. What a worker reports after it was told to restart or stop is outdated. */
    private synchronized void publish(WorkerState next, Throwable cause) {
        if (next.equals(state) || !isWanted() && next.phase() != Phase.STOPPED && !next.equals(WorkerState.SUSPENDED)) {
            return;
        }
        state = next;
        if (next.phase() == Phase.FAILED) {
            LOG.error(next.message(), cause);
        } else {
            LOG.info(next.message());
        }
    }
}
