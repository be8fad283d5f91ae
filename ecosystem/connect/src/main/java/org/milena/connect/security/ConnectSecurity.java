package org.milena.connect.security;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.milena.connect.runtime.RunningWorker;
import org.milena.connect.runtime.WorkerExtension;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.service.JobLogins;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;

/**
 * Secures a worker in four places. {@link RouteGuard} admits and audits requests, {@link GuardedHerder} checks the configs that enter and masks
 * those that leave, {@link CreatorTransformer} gives a connector its creator's login when it starts, and {@link GuardedConfigStore} keeps that
 * login out of the config topic.
 */
public final class ConnectSecurity implements WorkerExtension {

    private final ServiceOperations operations;
    private final AllowedSources sources;
    /** These belong to the worker that is starting. */
    private Map<String, String> workerConfig;
    private ConfigPolicy policy;
    private CreatorTransformer creators;
    private CreatorLogins logins;
    private AtomicReference<RunningWorker> running;
    private AtomicReference<Herder> unguarded;

    public ConnectSecurity(ServiceSettings settings, ServiceOperations operations) {
        this.operations = operations;
        this.sources = new AllowedSources(settings);
    }

    @Override
    public void configure(Map<String, String> config) {
        sources.limitProviders(config);
        workerConfig = config;
    }

    @Override
    public WorkerConfigTransformer configTransformer(Worker worker, WorkerConfigTransformer transformer) {
        policy = new ConfigPolicy(sources, transformer);
        logins = new CreatorLogins(operations);
        running = new AtomicReference<>();
        unguarded = new AtomicReference<>();
        creators = new CreatorTransformer(worker, transformer, policy, logins, new OwnLogins(operations, workerConfig), workerConfig, running::get);
        return creators;
    }

    @Override
    public ConfigBackingStore configStore(ConfigBackingStore store) {
        JobLogins jobs = operations.jobLogins();
        LoginSwitch upgrade = new LoginSwitch(jobs, store, logins, running::get, unguarded::get);
        return new GuardedConfigStore(store, new LoginLifecycle(store, jobs, upgrade, running::get), logins).proxy();
    }

    @Override
    public void starting(RunningWorker worker) {
        running.set(worker);
    }

    @Override
    public Herder herder(Herder herder) {
        unguarded.set(herder);
        return GuardedHerder.of(herder, policy, creators, operations, new ConnectorGroups(operations, running::get));
    }

    @Override
    public Set<Object> restSingletons(WorkerSupervisor supervisor) {
        return Set.of(new RouteGuard(operations));
    }
}
