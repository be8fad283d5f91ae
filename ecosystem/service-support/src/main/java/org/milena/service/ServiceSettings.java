package org.milena.service;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.ConfigFile;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.ConfigLiteral;
import org.milena.common.config.ConfigLiteral.Refuse;
import org.milena.common.config.ConfigProblem;
import org.milena.common.config.ConfigUnits;
import org.milena.common.config.ConfigValues;
import org.milena.common.config.services.SqlKeys;
import org.milena.common.text.NearestName;

/**
 * The settings of one service, from the broker's sources: system properties, environment variables and the application server's MicroProfile
 * Config, and then {@code milena.properties} in the data directory. All methods take keys without the service's prefix: {@code max.queries} stands
 * for {@code milena.sql.max.queries}. An empty value counts as not set. An invalid value causes a {@link ConfigException} that names the full key.
 */
public final class ServiceSettings {

    private static final String FILE = "milena.properties";
    private static final String DATA_DIR = "milena.data.dir";
    private static final String IN_SERVER = "the server's system properties or environment";
    /** The environment variables that Kubernetes sets for a service named {@code milena-connect} or {@code milena-sql}. */
    private static final Pattern OF_KUBERNETES = Pattern.compile("service\\.(host|port(\\..+)?)|port(\\.\\d+\\..+)?");

    private final ServiceKind kind;
    private final SettingSource server;
    private final ConfigFile file;
    private final Path dataDirectory;

    private ServiceSettings(ServiceKind kind, SettingSource server, ConfigFile file, Path dataDirectory) {
        this.kind = kind;
        this.server = server;
        this.file = file;
        this.dataDirectory = dataDirectory;
    }

    /**
     * Reads the settings of this application server. Call it with the deployment's context class loader.
     *
     * @throws ConfigException if the data directory is unknown or its {@code milena.properties} cannot be read, or if a path with shell
     *                         syntax would be created
     */
    public static ServiceSettings ofThisServer(ServiceKind kind) {
        SettingSource server = SettingSource.ofThisServer();
        server.find(DATA_DIR).ifPresent(value -> ConfigLiteral.ofDataDirectory(DATA_DIR, value, IN_SERVER).check(Refuse.ALL));
        Path directory = server.find(DATA_DIR).map(Path::of)
                .or(() -> Optional.ofNullable(System.getProperty("jboss.server.data.dir", System.getProperty("com.sun.aas.instanceRoot")))
                        .map(parent -> Path.of(parent, "milena")))
                .orElseThrow(() -> new ConfigException(DATA_DIR, null,
                        "The data directory of this application server is unknown. Set the key to a directory that the server may write to"));
        ServiceSettings settings = of(kind, server, directory);
        settings.problems().forEach(ConfigProblem::log);
        return settings;
    }

    /** Settings without an application server. The keys of {@code values} have no prefix. */
    public static ServiceSettings of(ServiceKind kind, Map<String, String> values, Path dataDirectory) {
        Map<String, String> prefixed = values.entrySet().stream()
                .collect(Collectors.toMap(entry -> kind.settingPrefix() + entry.getKey(), Map.Entry::getValue));
        return new ServiceSettings(kind, new SettingSource.Plain(prefixed, Map.of()), new ConfigFile(dataDirectory.resolve(FILE), List.of()),
                dataDirectory);
    }

    static ServiceSettings of(ServiceKind kind, SettingSource server, Path dataDirectory) {
        Path directory = dataDirectory.toAbsolutePath().normalize();
        return new ServiceSettings(kind, server, ConfigFile.read(directory.resolve(FILE)), directory);
    }

    /** @throws ConfigException if a path with shell syntax would be created */
    List<ConfigProblem> problems() {
        return kind.configs().problems(keys().map(this::fullKey).toList(), name -> findFull(name).orElse(null), this::placeOf, Refuse.CREATED);
    }

    private String placeOf(String name) {
        return server.find(name).isPresent() ? IN_SERVER : file.place(name);
    }

    public ServiceKind kind() {
        return kind;
    }

    /** Milena's data directory, which may not exist yet. A service keeps its files in a subdirectory. */
    public Path dataDirectory() {
        return dataDirectory;
    }

    /** The key as an operator writes it, for messages. */
    public String fullKey(String key) {
        return kind.settingPrefix() + key;
    }

    /** The values of the service's declared keys. */
    public ConfigValues values() {
        return new ConfigValues(kind.keys(), kind.settingPrefix(), name -> findFull(name).map(text -> located(name, text, () -> {
            ConfigKey key = kind.keys().get(name.substring(kind.settingPrefix().length())).named(name);
            String plain = ConfigUnits.plain(key, text);
            key.parse(plain);
            return plain;
        })).orElse(null));
    }

    /** Adds the place of a value to the error about it. */
    private String located(String name, String text, Supplier<String> reader) {
        try {
            return reader.get();
        } catch (ConfigException e) {
            String hint = kind.configs().literal(name, text, placeOf(name)).hint().map(has -> ", and " + has + ", but is taken literally").orElse("");
            throw new ConfigException(e.getMessage() + " (it is set in " + placeOf(name) + hint + ")");
        }
    }

    /** The validated value of a string or a password, or else its default. */
    public Optional<String> find(String key) {
        return Optional.ofNullable(values().getString(key));
    }

    /** Looks up a key that does not belong to the service, such as {@code milena.web.context.root}. */
    Optional<String> findFull(String name) {
        return server.find(name).or(() -> file.find(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /**
     * All settings whose key begins with {@code prefix}, such as {@code "worker."}, by the rest of their key. In the name of an environment
     * variable, each underscore stands for a dot.
     */
    public Map<String, String> withPrefix(String prefix) {
        if (!kind.keys().contains(prefix + "*")) {
            throw new IllegalArgumentException("The config keys " + fullKey(prefix) + "* are not declared");
        }
        Map<String, String> found = new TreeMap<>();
        keys().filter(key -> key.startsWith(prefix) && key.length() > prefix.length())
                .forEach(key -> findFull(fullKey(key)).ifPresent(value -> found.put(key.substring(prefix.length()), foreign(key, value))));
        return found;
    }

    /** Flink parses units itself. */
    private String foreign(String key, String text) {
        String name = fullKey(key);
        return key.startsWith(SqlKeys.FLINK_CONFIG_PREFIX) ? text : located(name, text, () -> ConfigUnits.plainForeign(name, text));
    }

    /** Logs a warning that names the settings that are set but not declared, such as misspelled ones. */
    public void warnAboutUnknown() {
        List<String> unknown = unknown();
        if (!unknown.isEmpty()) {
            Optional<String> nearest = unknown.stream().flatMap(name -> kind.configs().nearest(name).stream()).reduce((a, b) -> a + ", " + b);
            System.getLogger(ServiceSettings.class.getName()).log(Level.WARNING,
                    "Ignoring {0}: milena-{1} has no such setting. Check the spelling against the manual.{2}", String.join(", ", unknown), kind.id(),
                    NearestName.suggestion(nearest));
        }
    }

    List<String> unknown() {
        return keys().filter(key -> !OF_KUBERNETES.matcher(key).matches()).map(this::fullKey).filter(name -> !kind.configs().isKnown(name))
                .distinct().sorted().toList();
    }

    /** The keys that are set, without the service's prefix. */
    private Stream<String> keys() {
        return Stream.concat(StreamSupport.stream(server.names().spliterator(), false), file.keys().stream())
                .map(name -> name.startsWith("MILENA_") ? name.toLowerCase(Locale.ROOT).replace('_', '.') : name)
                .filter(name -> name.startsWith(kind.settingPrefix())).map(name -> name.substring(kind.settingPrefix().length()));
    }
}
