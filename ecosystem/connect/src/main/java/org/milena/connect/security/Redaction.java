package org.milena.connect.security;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.runtime.rest.entities.ConfigInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConfigInfos;
import org.apache.kafka.connect.runtime.rest.entities.ConfigValueInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorStateInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorStateInfo.ConnectorState;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorStateInfo.TaskState;
import org.apache.kafka.connect.runtime.rest.entities.TaskInfo;

/**
 * Removes one connector's secrets from what the herder returns. Whatever a config provider has resolved counts as a secret too.
 *
 * @param config the connector's config as it is stored, or as it is being validated
 */
record Redaction(Secrets secrets, ConfigPolicy policy, Map<String, String> config) {

    ConnectorInfo info(ConnectorInfo info) {
        return info == null ? null : new ConnectorInfo(info.name(), secrets.mask(info.config()), info.tasks(), info.type());
    }

    /** A connector may pass a secret to its tasks under another name. */
    List<TaskInfo> tasks(List<TaskInfo> tasks) {
        Set<String> values = values();
        return tasks.stream().map(task -> {
            Map<String, String> masked = secrets.mask(task.config());
            masked.replaceAll((key, value) -> Objects.equals(config.get(key), task.config().get(key)) ? value : Secrets.scrub(value, values));
            return new TaskInfo(task.id(), masked);
        }).toList();
    }

    ConnectorStateInfo status(ConnectorStateInfo status) {
        return withTraces(status, this::text);
    }

    static ConnectorStateInfo withTraces(ConnectorStateInfo status, UnaryOperator<String> change) {
        ConnectorState connector = status.connector();
        return new ConnectorStateInfo(status.name(),
                new ConnectorState(connector.state(), connector.workerId(), change.apply(connector.trace()), connector.version()),
                status.tasks().stream().map(task -> withTrace(task, change)).toList(), status.type());
    }

    TaskState task(TaskState task) {
        return withTrace(task, this::text);
    }

    static TaskState withTrace(TaskState task, UnaryOperator<String> change) {
        return new TaskState(task.id(), task.state(), task.workerId(), change.apply(task.trace()), task.version());
    }

    /** @param violations are added as errors; the herder has validated the config without their keys */
    ConfigInfos validation(ConfigInfos result, Map<String, String> violations) {
        Set<String> values = values();
        Map<String, String> unreported = new TreeMap<>(violations);
        List<ConfigInfo> configs = new ArrayList<>();
        for (ConfigInfo info : result.configs()) {
            ConfigValueInfo value = info.configValue();
            if (value == null) {
                configs.add(info);
                continue;
            }
            String violation = unreported.remove(value.name());
            configs.add(new ConfigInfo(info.configKey(), new ConfigValueInfo(value.name(), shown(value, violation != null), value.recommendedValues(),
                    violation != null ? List.of(violation) : value.errors().stream().map(error -> Secrets.scrub(error, values)).toList(),
                    value.visible())));
        }
        unreported.forEach((key, violation) -> configs.add(new ConfigInfo(null,
                new ConfigValueInfo(key, secrets.mask(key, config.get(key)), List.of(), List.of(violation), true))));
        int errors = violations.isEmpty() ? result.errorCount()
                : configs.stream().map(ConfigInfo::configValue).filter(Objects::nonNull).mapToInt(value -> value.errors().size()).sum();
        return new ConfigInfos(result.name(), errors, result.groups(), configs);
    }

    /** Kafka reports the resolved value, which must not replace a placeholder. */
    private String shown(ConfigValueInfo value, boolean asGiven) {
        String given = config.get(value.name());
        return secrets.mask(value.name(), asGiven || given != null && given.contains("${") ? given : value.value());
    }

    String text(String text) {
        return text == null ? null : Secrets.scrub(text, values());
    }

    private Set<String> values() {
        Set<String> values = new HashSet<>(secrets.valuesIn(config));
        config.forEach((key, value) -> {
            if (value != null && value.contains("${")) {
                Secrets.placeholdersIn(value).forEach(placeholder -> values.addAll(resolved(placeholder)));
            }
        });
        return values;
    }

    private Set<String> resolved(String placeholder) {
        try {
            return secrets.valuesIn(policy.resolve(Map.of("secret", placeholder)));
        } catch (RuntimeException unreadable) {
            return Set.of(); // then no connector has seen its value either
        }
    }
}
