package org.milena.broker.ejb;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.Configuration.Setting;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.config.DependentKeys;
import org.milena.broker.config.NearestKey;
import org.milena.common.config.ConfigFile;
import org.milena.common.config.ConfigLiteral;
import org.milena.common.config.ConfigLiteral.Refuse;
import org.milena.common.config.ConfigProblem;
import org.milena.common.config.services.ServiceConfigs;

/** Looks for the mistakes in valid settings, before anything is created, and tells where the keys that an error names are set. */
final class SettingsReview {

    private static final String META_PROPERTIES = "meta.properties";
    private static final Pattern KEY_NAME = Pattern.compile("[a-z][\\w.-]*\\w");

    private final Settings settings;

    SettingsReview(Settings settings) {
        this.settings = settings;
    }

    /**
     * The problems of the file and of the broker's keys.
     *
     * @throws org.apache.kafka.common.config.ConfigException if a path has shell syntax, and no earlier start can have used it
     */
    List<ConfigProblem> ofBroker(BrokerConfig config) {
        List<ConfigProblem> problems = new ArrayList<>(ofFile());
        Refuse refuse = isNewInstallation(config) ? Refuse.ALL : Refuse.CREATED;
        for (String key : Stream.concat(BrokerKeys.KEYS.all().keySet().stream(), config.listenerKeys().stream()).toList()) {
            boolean overridden = key.equals("log.dir") && !config.list("log.dirs").isEmpty();
            literal(key).flatMap(value -> value.check(overridden ? Refuse.NONE : refuse)).ifPresent(problems::add);
        }
        problems.addAll(DependentKeys.problems(config, settings::placeOf));
        return problems;
    }

    private List<ConfigProblem> ofFile() {
        ConfigFile file = settings.file();
        List<ConfigProblem> problems = new ArrayList<>(file.repeatedKeys());
        for (String name : file.keys()) {
            String key = Settings.withoutPrefix(name);
            if (!key.equals(name)) {
                file.overriding(name, key).ifPresent(problems::add);
            }
            NearestKey.ofIgnored(key).ifPresent(nearest -> problems.add(ConfigProblem.unknownKey(name, file.place(name), Optional.of(nearest))));
        }
        return problems;
    }

    /**
     * The problems of the keys of Connect and SQL, which log them themselves. Only the broker can tell that an installation is new.
     *
     * @throws org.apache.kafka.common.config.ConfigException if the installation is new, and a path has shell syntax
     */
    List<ConfigProblem> ofServices(BrokerConfig config) {
        List<ConfigProblem> problems = new ArrayList<>();
        Refuse refuse = isNewInstallation(config) ? Refuse.ALL : Refuse.NONE;
        for (ServiceConfigs service : List.of(ServiceConfigs.CONNECT, ServiceConfigs.SQL)) {
            List<String> inFile = settings.file().keys().stream().filter(name -> name.startsWith(service.prefix())).toList();
            List<String> names = Stream.concat(service.names().stream(), inFile.stream()).toList();
            problems.addAll(service.problems(names, this::valueOrNull, settings::placeOf, refuse));
            inFile.stream().filter(name -> !service.isKnown(name))
                    .forEach(name -> problems.add(ConfigProblem.unknownKey(name, settings.file().place(name), service.nearest(name))));
        }
        return problems;
    }

    /** Adds where each key in an error message is set, and whether its value has shell syntax. */
    String withPlaces(String message) {
        String places = KEY_NAME.matcher(message).results().map(MatchResult::group).distinct()
                .filter(key -> BrokerKeys.KEYS.contains(key) && settings.find(key).isPresent() && !message.contains(settings.placeOf(key)))
                .map(key -> key + " is set in " + settings.placeOf(key)
                        + literal(key).flatMap(ConfigLiteral::hint).map(hint -> ", and " + hint + ", but is taken literally").orElse(""))
                .collect(Collectors.joining("; "));
        return places.isEmpty() ? message : message + " (" + places + ")";
    }

    private Optional<ConfigLiteral> literal(String key) {
        return settings.find(key).map(setting -> ConfigLiteral.of(BrokerKeys.KEYS.get(key), key, setting.value(), settings.placeOf(key)));
    }

    private String valueOrNull(String name) {
        return settings.find(name).map(Setting::value).filter(value -> !value.isBlank()).orElse(null);
    }

    /** Whether no broker has started with this data directory or with one of these log directories. */
    private boolean isNewInstallation(BrokerConfig config) {
        Path data = settings.dataDirectory();
        Stream<Path> directories = Stream.concat(Stream.of(data, data.resolve("logs")), config.logDirs().stream());
        return !Files.exists(settings.ownDatabaseFile()) && directories.noneMatch(directory -> Files.exists(directory.resolve(META_PROPERTIES)));
    }
}
