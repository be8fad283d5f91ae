package org.milena.common.config.services;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.ConfigKeys;
import org.milena.common.config.ConfigLiteral;
import org.milena.common.config.ConfigLiteral.Refuse;
import org.milena.common.config.ConfigProblem;
import org.milena.common.text.NearestName;

/**
 * Checks the configs of Connect or SQL, by their full names. The service logs the problems, and the broker lists them for the console.
 *
 * @param prefix such as {@code milena.sql.}
 */
public record ServiceConfigs(String prefix, ConfigKeys keys) {

    public static final ServiceConfigs CONNECT = new ServiceConfigs("milena.connect.", ConnectKeys.KEYS);
    public static final ServiceConfigs SQL = new ServiceConfigs("milena.sql.", SqlKeys.KEYS);

    private static final String WILDCARD = "*";
    /** The keys without which a key has no effect. */
    private static final Map<String, List<String>> NEEDS = Map.of(
            ServiceKeys.MILENA_TOKEN, List.of(ServiceKeys.MILENA_URL),
            ServiceKeys.ADMIN_USER, List.of(ServiceKeys.BOOTSTRAP_SERVERS),
            ServiceKeys.ADMIN_PASSWORD, List.of(ServiceKeys.BOOTSTRAP_SERVERS),
            ServiceKeys.REGISTRY_USER, List.of(ServiceKeys.BOOTSTRAP_SERVERS, ServiceKeys.REGISTRY_URL),
            ServiceKeys.REGISTRY_PASSWORD, List.of(ServiceKeys.BOOTSTRAP_SERVERS, ServiceKeys.REGISTRY_USER));

    /** The declared names, without those that only stand for a prefix. */
    public List<String> names() {
        return keys.all().keySet().stream().filter(key -> !key.endsWith(WILDCARD)).map(prefix::concat).toList();
    }

    /** Whether the name is declared, or has a prefix whose keys are passed on, such as {@code client.}. */
    public boolean isKnown(String name) {
        return keys.all().keySet().stream().map(prefix::concat)
                .anyMatch(key -> key.endsWith(WILDCARD) ? name.startsWith(key.replace(WILDCARD, "")) : name.equals(key));
    }

    /** The declared name that is nearest to an unknown one with this service's prefix. */
    public Optional<String> nearest(String name) {
        List<String> declared = names().stream().map(this::withoutPrefix).toList();
        return NearestName.of(withoutPrefix(name), declared).map(prefix::concat);
    }

    /**
     * Finds the values with shell syntax, and the keys that lack another one.
     *
     * @param names   those that may be set; unknown ones are skipped
     * @param valueOf returns null for a name that is not set or is empty
     * @throws org.apache.kafka.common.config.ConfigException if a path is refused
     */
    public List<ConfigProblem> problems(Collection<String> names, UnaryOperator<String> valueOf, UnaryOperator<String> placeOf, Refuse refuse) {
        List<ConfigProblem> problems = new ArrayList<>();
        for (String name : names.stream().filter(each -> isKnown(each) && valueOf.apply(each) != null).distinct().sorted().toList()) {
            String place = placeOf.apply(name);
            literal(name, valueOf.apply(name), place).check(refuse).ifPresent(problems::add);
            NEEDS.getOrDefault(withoutPrefix(name), List.of()).stream().map(prefix::concat).filter(other -> valueOf.apply(other) == null).findFirst()
                    .ifPresent(other -> problems.add(ConfigProblem.needsOtherKey(name, place, other)));
        }
        return problems;
    }

    public ConfigLiteral literal(String name, String value, String place) {
        ConfigKey key = keys.get(withoutPrefix(name));
        return key == null ? ConfigLiteral.ofForeignKey(name, value, place) : ConfigLiteral.of(key, name, value, place);
    }

    private String withoutPrefix(String name) {
        return name.substring(prefix.length());
    }
}
