package org.milena.connect.security;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.connect.runtime.ConnectorConfig;
import org.milena.service.ClientAccess;
import org.milena.service.RegistryAccess;

/**
 * Adds a login to one connector config: for the clients that Connect creates, for those of MirrorMaker and Debezium, and for the bundled converters.
 * Connectors copy their config into those of their tasks, so the added keys are listed in it, for {@link TaskLogins} to remove.
 */
final class LoginInjection {

    static final String ADDED_KEYS = "milena.added.keys";

    private static final String BOOTSTRAP = CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;
    private static final String NO_LOGIN = PlainLoginModule.class.getName() + " required username=\"none\" password=\"none\";";
    private static final Pattern MIRROR_MAKER = Pattern.compile("(.*\\.)?Mirror(Source|Checkpoint|Heartbeat)(Connector)?");

    private final Map<String, String> config;
    private final ClientAccess login;
    private final Map<String, String> workerConfig;
    private final Predicate<String> bundledConverter;
    private final SortedSet<String> added = new TreeSet<>();
    private Supplier<ClientAccess> pluginLogin;
    private List<String> converterLoginUrls = List.of();

    /** @param bundledConverter whether a class name or alias means one of the bundled converters for the schema registry */
    LoginInjection(Map<String, String> config, ClientAccess login, Map<String, String> workerConfig, Predicate<String> bundledConverter) {
        this.config = new HashMap<>(config);
        this.login = login;
        this.workerConfig = workerConfig;
        this.bundledConverter = bundledConverter;
        this.pluginLogin = () -> login;
    }

    /** Sets another login for the clients that the plugin creates itself. */
    void setPluginLogin(Supplier<ClientAccess> access) {
        pluginLogin = access;
    }

    /** Sets the schema registries that get the login of the worker's converters, besides the worker's own. */
    void setConverterLoginUrls(List<String> urls) {
        converterLoginUrls = urls;
    }

    /** Replaces the login that the config has for one of Connect's clients. */
    void replaceLogin(String prefix, ClientAccess access) {
        config.keySet().removeIf(key -> key.startsWith(prefix + "bootstrap.")
                || key.startsWith(prefix) && ConfigPolicy.isSecurityKey(key.substring(prefix.length())));
        addLogin(prefix, access);
    }

    /** The config without what an injection has added. */
    static Map<String, String> removeFrom(Map<String, String> config) {
        Map<String, String> own = new HashMap<>(config);
        String keys = own.remove(ADDED_KEYS);
        if (keys != null) {
            Arrays.stream(keys.split(",")).forEach(own::remove);
        }
        return own;
    }

    Map<String, String> result() {
        ConfigPolicy.OVERRIDES.forEach(this::addToOverrides);
        if (MIRROR_MAKER.matcher(config.getOrDefault(ConnectorConfig.CONNECTOR_CLASS_CONFIG, "").strip()).matches()) {
            addCluster("source.cluster." + BOOTSTRAP, List.of("source.cluster."));
            addCluster("target.cluster." + BOOTSTRAP, List.of("target.cluster."));
        }
        if (config.containsKey("schema.history.internal.kafka.topic")) {
            addCluster("schema.history.internal.kafka." + BOOTSTRAP,
                    List.of("schema.history.internal.producer.", "schema.history.internal.consumer."));
        }
        if (config.containsKey("signal.kafka.topic")) {
            addCluster("signal.kafka." + BOOTSTRAP, List.of("signal.consumer."));
        }
        addToConverter(ConnectorConfig.KEY_CONVERTER_CLASS_CONFIG);
        addToConverter(ConnectorConfig.VALUE_CONVERTER_CLASS_CONFIG);
        config.put(ADDED_KEYS, String.join(",", added));
        return config;
    }

    /** Connect gives a connector's admin client the worker's own login unless it is overridden, and that must never reach another cluster. */
    private void addToOverrides(String prefix) {
        if (ConfigPolicy.hasOwnCluster(config, prefix)) {
            add(prefix + CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, CommonClientConfigs.DEFAULT_SECURITY_PROTOCOL);
            add(prefix + SaslConfigs.SASL_JAAS_CONFIG, NO_LOGIN);
        } else {
            addLogin(prefix, login);
        }
    }

    /** A connector that names no cluster for these clients means this one. */
    private void addCluster(String bootstrapKey, List<String> prefixes) {
        if (!config.containsKey(bootstrapKey) && prefixes.stream().noneMatch(prefix -> config.containsKey(prefix + BOOTSTRAP))) {
            add(bootstrapKey, workerConfig.get(BOOTSTRAP));
            prefixes.forEach(prefix -> addLogin(prefix, pluginLogin.get()));
        }
    }

    private void addLogin(String prefix, ClientAccess access) {
        access.properties().forEach((key, value) -> {
            if (!key.equals(BOOTSTRAP)) {
                add(prefix + key, value);
            }
        });
    }

    /** Connect ignores a connector's converter configs unless it also names the converter, so the worker's default is copied. */
    private void addToConverter(String key) {
        RegistryAccess registry = login.registry().orElse(null);
        String converter = config.getOrDefault(key, workerConfig.get(key));
        if (registry == null || converter == null || !bundledConverter.test(converter.strip())) {
            return;
        }
        if (!config.containsKey(key)) {
            boolean otherRegistry = !mayGetWorkersLogin(key + ".schema.registry.url");
            workerConfig.forEach((name, value) -> {
                if (name.equals(key) || name.startsWith(key + ".") && !(otherRegistry && name.endsWith(".user.info"))) {
                    add(name, value);
                }
            });
        }
        String prefix = key + ".milena.registry.";
        config.keySet().removeIf(name -> name.startsWith(prefix));
        add(prefix + "url", registry.url().toString());
        add(prefix + "user", registry.user());
        add(prefix + "password", registry.password());
    }

    /** The login has a password, and the connector's creator chooses the URLs. */
    private boolean mayGetWorkersLogin(String urlKey) {
        List<String> trusted = urls(workerConfig.getOrDefault(urlKey, "") + "," + String.join(",", converterLoginUrls));
        return trusted.containsAll(urls(Objects.toString(config.get(urlKey), "")));
    }

    private static List<String> urls(String list) {
        return Arrays.stream(list.split(",")).map(String::strip).filter(url -> !url.isEmpty())
                .map(url -> url.endsWith("/") ? url : url + "/").toList();
    }

    private void add(String key, String value) {
        if (value != null && !config.containsKey(key)) {
            config.put(key, value);
            added.add(key);
        }
    }
}
