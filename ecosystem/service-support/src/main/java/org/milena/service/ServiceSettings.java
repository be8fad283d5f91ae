package org.milena.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.ConfigValues;
import org.milena.common.config.PropertiesFiles;

/**
 * The settings of one service, from the broker's sources: system properties, environment variables and the application server's MicroProfile
 * Config, and then {@code milena.properties} in the data directory. All methods take keys without the service's prefix: {@code max.queries} stands
 * for {@code milena.sql.max.queries}. An empty value counts as not set. An invalid value causes a {@link ConfigException} that names the full key.
 */
public final class ServiceSettings {

    private static final String FILE = "milena.properties";
    private static final String DATA_DIR = "milena.data.dir";
    /** The environment variables that Kubernetes sets for a service named {@code milena-connect} or {@code milena-sql}. */
    private static final Pattern OF_KUBERNETES = Pattern.compile("service\\.(host|port(\\..+)?)|port(\\.\\d+\\..+)?");

    private final ServiceKind kind;
    private final SettingSource server;
    private final Map<String, String> file;
    private final Path dataDirectory;

    private ServiceSettings(ServiceKind kind, SettingSource server, Map<String, String> file, Path dataDirectory) {
        this.kind = kind;
        this.server = server;
        this.file = file;
        this.dataDirectory = dataDirectory;
    }

    /**
     * Reads the settings of this application server. Call it with the deployment's context class loader.
     *
     * @throws ConfigException if the data directory is unknown or its {@code milena.properties} cannot be read
     */
    public static ServiceSettings ofThisServer(ServiceKind kind) {
        SettingSource server = SettingSource.ofThisServer();
        Path directory = server.find(DATA_DIR).map(Path::of)
                .or(() -> Optional.ofNullable(System.getProperty("jboss.server.data.dir", System.getProperty("com.sun.aas.instanceRoot")))
                        .map(parent -> Path.of(parent, "milena")))
                .orElseThrow(() -> new ConfigException(DATA_DIR, null,
                        "The data directory of this application server is unknown. Set the key to a directory that the server may write to"));
        return of(kind, server, directory);
    }

    /** Settings without an application server. The keys of {@code values} have no prefix. */
    public static ServiceSettings of(ServiceKind kind, Map<String, String> values, Path dataDirectory) {
        Map<String, String> prefixed = values.entrySet().stream()
                .collect(Collectors.toMap(entry -> kind.settingPrefix() + entry.getKey(), Map.Entry::getValue));
        return new ServiceSettings(kind, new SettingSource.Plain(Map.of(), Map.of()), prefixed, dataDirectory);
    }

    static ServiceSettings of(ServiceKind kind, SettingSource server, Path dataDirectory) {
        Path directory = dataDirectory.toAbsolutePath().normalize();
        Path path = directory.resolve(FILE);
        try {
            Properties file = Files.exists(path) ? PropertiesFiles.parseStrictly(Files.readAllBytes(path)) : new Properties();
            Map<String, String> values = file.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, file::getProperty));
            return new ServiceSettings(kind, server, values, directory);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException("The configuration file " + path + " cannot be read: " + e.getMessage());
        }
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
        return new ConfigValues(kind.keys(), kind.settingPrefix(), name -> findFull(name).orElse(null));
    }

    /** The validated value of a string or a password, or else its default. */
    public Optional<String> find(String key) {
        return Optional.ofNullable(values().getString(key));
    }

    /** Looks up a key that does not belong to the service, such as {@code milena.web.context.root}. */
    Optional<String> findFull(String name) {
        return server.find(name).or(() -> Optional.ofNullable(file.get(name))).map(String::strip).filter(value -> !value.isEmpty());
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
                .forEach(key -> findFull(fullKey(key)).ifPresent(value -> found.put(key.substring(prefix.length()), value)));
        return found;
    }

    /** Logs a warning that names the settings that are set but not declared, such as misspelled ones. */
    public void warnAboutUnknown() {
        List<String> unknown = unknown();
        if (!unknown.isEmpty()) {
            System.getLogger(ServiceSettings.class.getName()).log(Level.WARNING,
                    "Ignoring {0}: milena-{1} has no such setting. Check the spelling against the manual.", String.join(", ", unknown), kind.id());
        }
    }

    List<String> unknown() {
        return keys().filter(key -> !isDeclared(key) && !OF_KUBERNETES.matcher(key).matches()).map(this::fullKey).distinct().sorted().toList();
    }

    private boolean isDeclared(String key) {
        return kind.keys().all().keySet().stream().anyMatch(name -> name.endsWith("*") ? key.startsWith(name.replace("*", "")) : key.equals(name));
    }

    /** The keys that are set, without the service's prefix. */
    private Stream<String> keys() {
        return Stream.concat(StreamSupport.stream(server.names().spliterator(), false), file.keySet().stream())
                .map(name -> name.startsWith("MILENA_") ? name.toLowerCase(Locale.ROOT).replace('_', '.') : name)
                .filter(name -> name.startsWith(kind.settingPrefix())).map(name -> name.substring(kind.settingPrefix().length()));
    }
}
