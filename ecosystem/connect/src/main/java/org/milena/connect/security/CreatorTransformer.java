package org.milena.connect.security;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.ConnectorConfig;
import org.apache.kafka.connect.runtime.TaskConfig;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;

/**
 * Turns a stored connector or task config into the one that runs: it resolves the placeholders, applies the {@link ConfigPolicy} to the result, and
 * adds the creator's login. An exception fails the connector or task that is starting, as that of a config provider does.
 */
final class CreatorTransformer extends WorkerConfigTransformer {

    private final WorkerConfigTransformer providers;
    private final ConfigPolicy policy;
    private final CreatorLogins logins;
    private final Map<String, String> workerConfig;

    CreatorTransformer(Worker worker, WorkerConfigTransformer providers, ConfigPolicy policy, CreatorLogins logins,
                       Map<String, String> workerConfig) {
        super(worker, Map.of());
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
            Creator.grant(stored).ifPresent(grant -> logins.refresh(grant, connector));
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
            return new LoginInjection(resolved, logins.of(grant, name), workerConfig).result();
        } catch (ConnectException e) {
            if (connector == null) {
                return resolved;
            }
            throw e;
        }
    }
}
