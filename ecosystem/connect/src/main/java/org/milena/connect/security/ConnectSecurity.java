package org.milena.connect.security;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;
import org.milena.connect.runtime.WorkerExtension;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;

/**
 * Secures a worker in three places. {@link RouteGuard} admits and audits requests, {@link GuardedHerder} checks the configs that enter and masks
 * those that leave, and {@link CreatorTransformer} gives a connector its creator's login when it starts.
 */
public final class ConnectSecurity implements WorkerExtension {

    private final ServiceOperations operations;
    private final AllowedSources sources;
    /** These belong to the worker that is starting. */
    private Map<String, String> workerConfig;
    private ConfigPolicy policy;
    private CreatorTransformer creators;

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
        creators = new CreatorTransformer(worker, transformer, policy, new CreatorLogins(operations), workerConfig);
        return creators;
    }

    @Override
    public Herder herder(Herder herder) {
        return GuardedHerder.of(herder, policy, creators, operations);
    }

    @Override
    public Set<Object> restSingletons(WorkerSupervisor supervisor) {
        return Set.of(new RouteGuard(operations));
    }
}
