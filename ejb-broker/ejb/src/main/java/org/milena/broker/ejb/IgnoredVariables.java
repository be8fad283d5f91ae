package org.milena.broker.ejb;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.BrokerKeys;
import org.milena.common.config.ConfigProblem;
import org.milena.common.text.NearestName;

/**
 * Finds {@code MILENA_} environment variables that have no effect: a misspelled name, or a value that the application server discards because it
 * cannot resolve an expression in it. An unknown key in {@code milena.properties} stops the start, but a variable only causes a warning, because
 * other programs set such variables too.
 */
final class IgnoredVariables {

    /** Read by the connector and by the application server. */
    private static final List<String> OTHER_KEYS = List.of("milena.connector.bootstrap.servers", "milena.connector.client.config.file",
            "milena.connector.schema.registry.url", "milena.connector.schema.registry.user.info", "milena.connector.server.name",
            "milena.web.context.root");

    /** Kubernetes sets these for each service whose name begins with "milena", and the build sets {@code MILENA_TEST_} variables. */
    private static final Pattern NOT_CONFIGS = Pattern.compile(".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT(_\\d+_.+)?)|MILENA_TEST_.*");

    /** Connect and SQL report their own unknown settings, and the connector those of an application's listeners, senders and topics. */
    private static final Pattern OF_SERVICES = Pattern.compile("MILENA_(CONNECT|SQL|CONNECTOR_(LISTENER|SENDER|TOPIC))_.+");

    private IgnoredVariables() {
    }

    /** Names the variables but not their values, which may be secrets. An empty value counts as not set. */
    static Optional<String> warning(Map<String, String> environment, Settings settings, BrokerConfig config) {
        List<ConfigProblem> ignored = problems(environment, settings, config);
        String names = ignored.stream().map(ConfigProblem::key).collect(Collectors.joining(", "));
        String nearest = ignored.stream().map(ConfigProblem::detail).filter(name -> !name.isEmpty()).collect(Collectors.joining(", "));
        return ignored.isEmpty() ? Optional.empty() : Optional.of("Ignoring the environment variables " + names
                + ": the name matches no config, or the value has an expression that cannot be resolved. "
                + "Check them against docs/reference/configuration.md." + NearestName.suggestion(Optional.of(nearest).filter(any -> !any.isEmpty())));
    }

    /** One problem for each variable of the {@link #warning}. */
    static List<ConfigProblem> problems(Map<String, String> environment, Settings settings, BrokerConfig config) {
        List<String> keys = Stream.of(BrokerKeys.KEYS.all().keySet(), config.listenerKeys(), OTHER_KEYS).flatMap(Collection::stream)
                .map(key -> key.startsWith(Settings.PREFIX) ? key : Settings.PREFIX + key).toList();
        Set<String> used = keys.stream().filter(key -> settings.find(key).isPresent()).map(IgnoredVariables::variable).collect(Collectors.toSet());
        List<String> known = keys.stream().map(IgnoredVariables::variable).toList();
        return environment.keySet().stream().filter(name -> name.startsWith("MILENA_") && !environment.get(name).isEmpty())
                .filter(name -> !used.contains(name) && !NOT_CONFIGS.matcher(name).matches() && !OF_SERVICES.matcher(name).matches()).sorted()
                .map(name -> known.contains(name) ? unresolved(name) : ConfigProblem.unknownKey(name, place(name), NearestName.of(name, known)))
                .toList();
    }

    private static ConfigProblem unresolved(String name) {
        return new ConfigProblem(ConfigProblem.Kind.UNKNOWN_KEY, name, place(name), "",
                "The " + place(name) + " is ignored, because its value has an expression that cannot be resolved. Correct or remove it.");
    }

    private static String place(String name) {
        return "environment variable " + name;
    }

    private static String variable(String key) {
        return key.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
    }
}
