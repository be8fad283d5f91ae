package org.milena.broker.ejb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.api.Configuration.Setting;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.config.KeySynonyms;
import org.milena.broker.config.KeysWithoutEffect;
import org.milena.broker.config.UrlCredentials;
import org.milena.common.config.ConfigFile;
import org.milena.common.config.ConfigLiteral;
import org.milena.common.config.ConfigLiteral.Refuse;
import org.milena.persistence.DatabaseSettings;

/**
 * Where settings come from, strongest first: what the server configures by MicroProfile Config (system property, environment
 * variable, the server's own sources), then {@code milena.properties} in the data directory. Kafka's keys may have {@code milena.}
 * before them in either; such a one wins over all without it, which may be meant for another application of the server.
 */
final class Settings {

    static final String FILE = "milena.properties";
    /** Before one of Kafka's keys it says that Milena is meant. */
    static final String PREFIX = "milena.";
    private static final String DATA_DIR = "milena.data.dir";
    private static final String URL = "milena.datasource.url";
    private static final String JNDI = "milena.datasource.jndi";

    private final Function<String, Optional<Setting>> server;
    private final Path dataDirectory;
    private final ConfigFile file;

    /**
     * @param server        what the server configures
     * @param serversData   the server's own data directory, if it has one
     * @throws ConfigException the data directory can't be used, its file can't be read, or has a key that would not act
     */
    Settings(Function<String, Optional<Setting>> server, Optional<Path> serversData) {
        this.server = server;
        dataDirectory = usable(dataDirectory(serversData));
        file = ConfigFile.read(dataDirectory.resolve(FILE));
        refuseWhatCantActHere();
    }

    static Settings ofThisServer() {
        return new Settings(serverSource(), Optional.ofNullable(System.getProperty("jboss.server.data.dir"))
            .or(() -> Optional.ofNullable(System.getProperty("com.sun.aas.instanceRoot"))).map(Path::of));
    }

    private static Function<String, Optional<Setting>> serverSource() {
        try {
            return new MicroProfileSource();
        } catch (LinkageError | IllegalStateException e) {
            return new PlainSource(System::getProperty, System::getenv);
        }
    }

    Path dataDirectory() {
        return dataDirectory;
    }

    Optional<Setting> find(String key) {
        if (isPrefixed(key)) {
            return given(PREFIX + key);
        }
        return !key.startsWith(PREFIX) && BrokerKeys.KEYS.isSecurity(key) ? inFile(key) : given(key);
    }

    /** What the server says of a key by Kafka's name alone, where that counts. */
    Optional<Setting> bare(String key) {
        return key.startsWith(PREFIX) || isPrefixed(key) || BrokerKeys.KEYS.isSecurity(key) ? Optional.empty() : server.apply(key);
    }

    /** Somebody has set the key, or another that sets the same, with {@code milena.} before it. */
    private boolean isPrefixed(String key) {
        return !key.startsWith(PREFIX) && KeySynonyms.of(key).stream().anyMatch(same -> given(PREFIX + same).isPresent());
    }

    private Optional<Setting> given(String name) {
        return server.apply(name).or(() -> inFile(name));
    }

    private Optional<Setting> inFile(String name) {
        return file.find(name).map(value -> new Setting(value.trim(), file.path().toString()));
    }

    ConfigFile file() {
        return file;
    }

    /** Where a key that {@link #find} finds is set. For the file, this includes the line. */
    String placeOf(String key) {
        String source = find(key).orElseThrow().source();
        return source.equals(file.path().toString()) ? file.place(isPrefixed(key) ? PREFIX + key : key) : source;
    }

    /** @throws ConfigException names key, value and what is allowed */
    BrokerConfig brokerConfig() {
        BrokerConfig config = BrokerConfig.of(key -> find(key).map(Setting::value), dataDirectory);
        config.refuseKeysOfUnknownListeners(ofTheFile());
        return config;
    }

    /** The configuration of a broker that was given this id. */
    BrokerConfig brokerConfig(int nodeId) {
        return BrokerConfig.of(key -> key.equals("node.id") ? Optional.of(String.valueOf(nodeId)) : find(key).map(Setting::value), dataDirectory);
    }

    /** {@code node.id}, where somebody has set it, by its older name too. */
    OptionalInt nodeId() {
        boolean set = find("node.id").isPresent() || find("broker.id").filter(id -> !id.value().equals("-1")).isPresent();
        return set ? OptionalInt.of(brokerConfig().nodeId()) : OptionalInt.empty();
    }

    /**
     * Which database holds the metadata: the server's data source, a URL, or an H2 file of our own.
     *
     * @throws ConfigException names key, value and what is allowed
     */
    DatabaseSettings database() {
        Optional<Setting> jndi = find(JNDI);
        Optional<Setting> url = find(URL);
        if (jndi.isPresent() && url.isPresent()) {
            throw new ConfigException(URL, UrlCredentials.mask(url.get().value()), "Only one of " + URL + " and " + JNDI + " can be set");
        }
        if (jndi.isPresent()) {
            return DatabaseSettings.jndi(jndi.get().value());
        }
        if (url.isEmpty()) {
            return ownDatabase();
        }
        if (!url.get().value().matches("jdbc:(postgresql:|h2:(?!mem:)).+")) {
            throw new ConfigException(URL, UrlCredentials.mask(url.get().value()),
                "It must begin with jdbc:postgresql: or jdbc:h2: (and not be in memory)");
        }
        return DatabaseSettings.url(url.get().value(), find("milena.datasource.user").map(Setting::value).orElse(null),
            find("milena.datasource.password").map(Setting::value).orElse(null));
    }

    /** Whether other servers may be brokers of the same cluster; of a data source only the open database tells. */
    boolean databaseMayBeShared() {
        DatabaseSettings database = database();
        return database.jndiName() != null || database.url().startsWith("jdbc:postgresql:");
    }

    /** The H2 file that is used where nothing else is set. */
    DatabaseSettings ownDatabase() {
        return DatabaseSettings.h2File(dataDirectory.resolve("metadata").resolve("milena"));
    }

    Path ownDatabaseFile() {
        return dataDirectory.resolve("metadata").resolve("milena.mv.db");
    }

    /** Where the web module is on the server's web port; read by the server when it deploys, not from the file. */
    String consolePath() {
        String path = server.apply("milena.web.context.root").map(Setting::value).orElse("/milena");
        return (path.startsWith("/") ? path : "/" + path) + (path.endsWith("/") ? "" : "/");
    }

    private void refuseWhatCantActHere() {
        if (file.find(DATA_DIR).isPresent()) {
            throw new ConfigException(file.place(DATA_DIR) + ": " + DATA_DIR + " cannot be set in this file, because it determines where it is. "
                    + "Set it as a system property or an environment variable");
        }
        for (String name : file.keys()) {
            try {
                BrokerConfig.refuseUnknown(Map.of(withoutPrefix(name), file.find(name).orElseThrow()));
            } catch (ConfigException e) {
                throw new ConfigException(file.place(name) + ": " + e.getMessage());
            }
        }
    }

    /** Names what a file copied from Apache Kafka has in it that does nothing here. */
    Optional<String> withoutEffect() {
        return KeysWithoutEffect.ignoredKeysMessage(ofTheFile()).map(notice -> dataDirectory.resolve(FILE) + ": " + notice);
    }

    private Map<String, String> ofTheFile() {
        Map<String, String> values = new HashMap<>();
        file.keys().forEach(name -> values.put(withoutPrefix(name), file.find(name).orElseThrow()));
        return values;
    }

    static String withoutPrefix(String name) {
        String key = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
        return BrokerKeys.KEYS.contains(key) && !key.startsWith(PREFIX) ? key : name;
    }

    private Path dataDirectory(Optional<Path> serversData) {
        Optional<Setting> configured = server.apply(DATA_DIR);
        configured.ifPresent(setting -> ConfigLiteral.ofDataDirectory(DATA_DIR, setting.value(), setting.source()).check(Refuse.ALL));
        try {
            return configured.map(setting -> Path.of(setting.value())).or(() -> serversData.map(dir -> dir.resolve("milena")))
                .orElseThrow(() -> new ConfigException(DATA_DIR, null, "The data directory of this application server is unknown. "
                        + "Set the key to a directory that the server may write to")).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw new ConfigException(DATA_DIR, configured.map(Setting::value).orElse(null), "It must be a valid file system path");
        }
    }

    private static Path usable(Path directory) {
        String needed = "It must be a directory that the server may write to";
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new ConfigException(DATA_DIR, directory, needed + ", and cannot be created: " + e);
        }
        if (!Files.isWritable(directory)) {
            throw new ConfigException(DATA_DIR, directory, needed);
        }
        return directory;
    }

    /** For a server without MicroProfile Config, with its rules. */
    record PlainSource(Function<String, String> properties, Function<String, String> environment) implements Function<String, Optional<Setting>> {

        @Override
        public Optional<Setting> apply(String key) {
            String value = properties.apply(key);
            if (value != null) {
                return Optional.of(new Setting(value, "system property " + key));
            }
            String variable = key.replaceAll("[^A-Za-z0-9]", "_");
            for (String name : new String[] {variable, variable.toUpperCase(Locale.ROOT)}) {
                value = environment.apply(name);
                if (value != null) {
                    return Optional.of(new Setting(value, "environment variable " + name));
                }
            }
            return Optional.empty();
        }
    }
}
