package org.milena.connect.security;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.ConnectorConfig;
import org.apache.kafka.connect.runtime.TaskConfig;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.milena.connect.converter.RegistryConverter;
import org.milena.connect.runtime.RunningWorker;

/**
 * Turns a stored connector or task config into the one that runs: it resolves the placeholders, applies the {@link ConfigPolicy} to the result, and
 * adds the creator's login. An exception fails the connector or task that is starting, as that of a config provider does.
 */
final class CreatorTransformer extends WorkerConfigTransformer {

    private final Worker worker;
    private final Plugins plugins;
    private final WorkerConfigTransformer providers;
    private final ConfigPolicy policy;
    private final CreatorLogins logins;
    private final OwnLogins ownLogins;
    private final Map<String, String> workerConfig;
    private final Supplier<RunningWorker> running;

    CreatorTransformer(Worker worker, WorkerConfigTransformer providers, ConfigPolicy policy, CreatorLogins logins, OwnLogins ownLogins,
                       Map<String, String> workerConfig, Supplier<RunningWorker> running) {
        super(worker, Map.of());
        this.worker = worker;
        this.ownLogins = ownLogins;
        this.running = running;
        this.plugins = worker.getPlugins();
        this.providers = providers;
        this.policy = policy;
        this.logins = logins;
        this.workerConfig = Map.copyOf(workerConfig);
    }

    /**
     * Kafka leaves a connector in the state RESTARTING, with the cause only in the log, if its config fails here during a restart.
     *
     * @throws BadRequestException with the reason why the connector would not start
     */
    void requireStartable(String connector, Map<String, String> stored) {
        try {
            Creator.grant(stored).ifPresent(grant -> logins.refresh(grant, job(connector, stored)));
            transform(connector, stored);
        } catch (KafkaException e) {
            throw new BadRequestException("The connector cannot start. " + e.getMessage());
        }
    }

    /** @param connector null when the herder compares an earlier config with the current one */
    @Override
    public Map<String, String> transform(String connector, Map<String, String> stored) {
        if (stored == null) {
            return null;
        }
        if (connector != null && stored.containsKey(TaskConfig.TASK_CLASS_CONFIG) && TaskLogins.hasReferences(stored)) {
            return complete(connector, TaskLogins.resolve(stored, complete(connector, running.get().storedConfig(connector))));
        }
        return complete(connector, stored);
    }

    private Map<String, String> complete(String connector, Map<String, String> stored) {
        String grant = Creator.grant(stored).orElse(null);
        if (grant == null && stored.containsKey(TaskConfig.TASK_CLASS_CONFIG)) {
            return providers.transform(connector, stored); // a task config that the connector has built from scratch
        }
        if (grant == null) {
            throw new ConnectException("The connector has no creator, because it was not created through this REST API. An administrator can take it "
                    + "over by saving its config again");
        }
        Map<String, String> resolved = new HashMap<>(providers.transform(connector, LoginInjection.removeFrom(stored)));
        resolved.put(Creator.KEY, grant);
        String name = connector == null ? stored.get(ConnectorConfig.NAME_CONFIG) : connector;
        if (connector != null) { // an earlier config must not keep its corrected successor from starting
            Map<String, String> violations = policy.violations(resolved);
            if (!violations.isEmpty()) {
                throw new ConnectException(ConfigPolicy.describe(violations));
            }
        }
        try {
            return withLogins(name, grant, resolved);
        } catch (KafkaException | IllegalArgumentException e) {
            if (connector == null) {
                return resolved;
            }
            throw e;
        }
    }

    private Map<String, String> withLogins(String connector, String grant, Map<String, String> config) {
        String job = job(connector, config);
        LoginInjection injection = new LoginInjection(config, logins.of(grant, job), workerConfig, this::isBundledConverter);
        injection.setConverterLoginUrls(policy.sources().converterLoginUrls());
        injection.setPluginLogin(() -> logins.of(grant, connector + CreatorLogins.SINK)); // MirrorMaker must not copy the offsets topic
        if (job.equals(connector) && worker.config().exactlyOnceSourceEnabled()) {
            ownLogins.grants(connector, config).forEach((prefix, own) -> injection.replaceLogin(prefix, logins.of(own, job)));
        }
        return injection.result();
    }

    /** Confluent's class names mean a bundled converter only while Confluent's plugin is not installed. */
    private boolean isBundledConverter(String name) {
        try {
            return RegistryConverter.class.isAssignableFrom(plugins.pluginClass(name));
        } catch (ClassNotFoundException | ConnectException | LinkageError missingOrBroken) {
            return false; // Kafka reports that when it starts the task
        }
    }

    private String job(String connector, Map<String, String> config) {
        String type = config.get(ConnectorConfig.CONNECTOR_CLASS_CONFIG);
        try {
            return type != null && SinkConnector.class.isAssignableFrom(plugins.connectorClass(type)) ? connector + CreatorLogins.SINK : connector;
        } catch (ConnectException | LinkageError missingOrBroken) {
            return connector; // Kafka reports that when it starts the connector
        }
    }
}
