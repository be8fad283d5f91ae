package org.milena.connect.security;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.SaslConfigs;

/**
 * Keeps logins out of stored task configs. Most connectors copy their whole config to their tasks; the added keys are then removed, and
 * {@link LoginInjection} adds them again when a task starts. A login that a connector passes on in any other way is replaced by a reference.
 */
final class TaskLogins {

    static final String REFERENCE = "${milena.login:";

    private static final Pattern DERIVED = Pattern.compile("username=\"(_milena-connect/[^\"]+)\" password=\"([^\"]+)\"");
    /** Only an operator's registry login for Apache Kafka can be shorter, and replacing a common word would make the config unreadable. */
    private static final int SHORTEST_WITHIN_VALUE = 16;

    private TaskLogins() {
    }

    /** Workers of release 0.3 can start the result. */
    static Map<String, String> withoutAddedKeys(Map<String, String> task) {
        return task.containsKey(Creator.KEY) ? LoginInjection.removeFrom(task) : task;
    }

    /** @param running the connector's config with its logins */
    static Map<String, String> withReferences(Map<String, String> task, Map<String, String> running) {
        Map<String, String> stored = new HashMap<>(task);
        secrets(running).entrySet().stream().sorted(Comparator.comparingInt(secret -> -secret.getValue().length()))
                .forEach(secret -> stored.replaceAll((key, value) -> {
                    boolean isCopy = value != null && (secret.getValue().length() >= SHORTEST_WITHIN_VALUE
                            || value.equals(secret.getValue()) && secret.getKey().equals(REFERENCE + key + "}"));
                    return isCopy ? value.replace(secret.getValue(), secret.getKey()) : value;
                }));
        return stored;
    }

    static boolean hasReferences(Map<String, String> task) {
        return task.values().stream().anyMatch(value -> value != null && value.contains(REFERENCE));
    }

    /** The reverse of {@link #withReferences}, with the connector's current logins. */
    static Map<String, String> resolve(Map<String, String> task, Map<String, String> running) {
        Map<String, String> resolved = new HashMap<>(task);
        secrets(running).forEach((reference, secret) -> resolved.replaceAll((key, value) -> value == null ? null : value.replace(reference, secret)));
        return resolved;
    }

    /** By their references, in an order that is the same on every worker. */
    private static Map<String, String> secrets(Map<String, String> running) {
        Map<String, String> own = LoginInjection.removeFrom(running);
        Map<String, String> secrets = new TreeMap<>();
        running.forEach((key, value) -> {
            if (!own.containsKey(key) && (key.endsWith(SaslConfigs.SASL_JAAS_CONFIG) || key.endsWith(".user") || Secrets.isSecretName(key))) {
                secrets.put(REFERENCE + key + "}", value);
                Matcher login = DERIVED.matcher(value);
                if (login.find()) {
                    secrets.put(REFERENCE + key + ":name}", login.group(1));
                    secrets.put(REFERENCE + key + ":password}", login.group(2));
                }
            }
        });
        return secrets;
    }
}
