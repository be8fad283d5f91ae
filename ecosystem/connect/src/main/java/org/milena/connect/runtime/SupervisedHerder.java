package org.milena.connect.runtime;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedHerder;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.storage.StatusBackingStore;
import org.milena.connect.logging.LogLevels;

/** Kafka's herder, which reports the error that ends its thread. Kafka's own only logs the error and exits. */
final class SupervisedHerder extends DistributedHerder {
    private final Consumer<Throwable> onFailure;
    private Throwable cause;
    private volatile boolean leads;

    SupervisedHerder(DistributedConfig config, Worker worker, StatusBackingStore statuses, ConfigBackingStore configs, WorkerSetup setup,
                     ConnectorClientConfigOverridePolicy policy, Consumer<Throwable> onFailure) {
        // The herder appends relative paths to the leader's URL.
        super(config, Time.SYSTEM, worker, config.kafkaClusterId(), statuses, configs, setup.url().toString().replaceFirst("/*$", "/"),
            new WorkerRestClient(config, setup.cluster()), policy, List.of());
        this.onFailure = onFailure;
    }

    @Override
    public void run() {
        try {
            super.run();
        } catch (RuntimeException | Error e) {
            onFailure.accept(cause == null ? e : cause);
        }
    }

    @Override
    protected void startServices() {
        rememberFailure(super::startServices);
    }

    @Override
    public void tick() {
        rememberFailure(super::tick);
    }

    @Override
    protected void rebalanceSuccess() {
        leads = isLeader();
    }

    /** May be called by any thread. */
    boolean leads() {
        return leads;
    }

    /** Called when another worker has set a level for the whole cluster. */
    @Override
    public List<String> setWorkerLoggerLevel(String namespace, String level) {
        return LogLevels.set(namespace, level.toUpperCase(Locale.ROOT));
    }

    private void rememberFailure(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            cause = e;
            throw e;
        }
    }

    /** Kafka stops the services one after the other and gives up at the first error, relying on the exit to end the threads of the rest. */
    @Override
    protected void stopServices() {
        if (cause != null) {
            // While the status store can still record that they stopped.
            RunningWorker.quietly("connectors", worker::stopAndAwaitConnectors);
            RunningWorker.quietly("tasks", worker::stopAndAwaitTasks);
        }
        try {
            super.stopServices();
        } catch (RuntimeException e) {
            stopEachService();
        }
    }

    /**
     * May be repeated. A store whose reader has not ended yet throws if the thread is interrupted, and leaves its clients open. Kafka's own
     * method comes last, because only it can end the threads that validate configs.
     */
    void stopEachService() {
        for (Runnable stop : List.<Runnable>of(statusBackingStore::stop, configBackingStore::stop, worker::stop, super::stopServices)) {
            Thread.interrupted();
            RunningWorker.quietly("herder's service", stop);
        }
    }
}
