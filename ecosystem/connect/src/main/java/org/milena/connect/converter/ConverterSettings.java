package org.milena.connect.converter;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.connect.errors.DataException;
import org.milena.common.config.ConfigKeys;
import org.milena.service.RegistryAccess;

/** A converter's config. The keys that Confluent's converters also have keep their names and meanings. */
final class ConverterSettings extends AbstractConfig {

    static final String URL = "schema.registry.url";
    static final String USER_INFO = "basic.auth.user.info";
    static final String AUTO_REGISTER = "auto.register.schemas";
    static final String RETRY_TIMEOUT = "schema.registry.retry.timeout.ms";
    /** The worker sets {@code url}, {@code user} and {@code password} under this prefix: its cluster's registry and the creator's login. */
    static final String OWN_REGISTRY = "milena.registry.";

    private static final String STRATEGY = ".subject.name.strategy";
    private static final String BY_TOPIC = "TopicNameStrategy";
    private static final String BY_RECORD = "RecordNameStrategy";
    private static final List<String> STRATEGIES = List.of(BY_TOPIC, BY_RECORD, "TopicRecordNameStrategy");
    /** Confluent's keys that would change which schema is used. Ignoring them would write other data than the user asked for. */
    private static final Map<String, String> UNSUPPORTED = Map.of("use.latest.version", "false", "use.schema.id", "-1");

    private final String role;

    ConverterSettings(ConfigDef definition, Map<String, ?> config, boolean isKey) {
        super(definition, config, false);
        role = isKey ? "key" : "value";
        UNSUPPORTED.forEach((key, standard) -> {
            if (config.get(key) != null && !standard.equalsIgnoreCase(config.get(key).toString())) {
                throw new ConfigException(key, config.get(key), "This converter always writes with the schema of the record. Remove the key.");
            }
        });
    }

    /** The keys of both converters. */
    static ConfigKeys keys() {
        ConfigKeys keys = new ConfigKeys();
        keys.key(URL, Type.LIST, "").low().add("The URLs of another schema registry, which never gets the creator's login. By default, the "
                + "converter uses Milena's registry with the rights of the connector's creator.");
        keys.key(USER_INFO, Type.PASSWORD, null).low().add("USER:PASSWORD for the registry in " + URL + ".");
        keys.key(AUTO_REGISTER, Type.BOOLEAN, "true")
                .add("Whether to register new schemas. If false, a record whose schema is not registered is an error.");
        keys.key(RETRY_TIMEOUT, Type.LONG, "300000").between(0, Integer.MAX_VALUE).low().add("How long to wait for a registry that is unavailable.");
        for (String role : List.of("key", "value")) {
            keys.key(role + STRATEGY, Type.STRING, BY_TOPIC).low().check(ConfigDef.LambdaValidator.with((key, value) -> {
                if (!STRATEGIES.contains(simpleName(String.valueOf(value)))) {
                    throw new ConfigException(key, value, "Expected one of " + STRATEGIES);
                }
            }, STRATEGIES::toString))
                    .add("How the subject of a " + role + " is named: " + String.join(", ", STRATEGIES) + ". Confluent's class names work too.");
        }
        return keys;
    }

    private static String simpleName(String strategy) {
        return strategy.substring(strategy.lastIndexOf('.') + 1);
    }

    /** The creator's login goes only to Milena's registry, never to a URL from the connector's config. */
    List<RegistryAccess> registries() {
        if (!getList(URL).isEmpty()) {
            Password userInfo = getPassword(USER_INFO);
            String[] login = userInfo == null ? new String[2] : userInfo.value().split(":", 2);
            if (login.length < 2) {
                throw new ConfigException(USER_INFO + " must have the form USER:PASSWORD");
            }
            return getList(URL).stream().map(url -> new RegistryAccess(uri(url), login[0], login[1])).toList();
        }
        Map<String, Object> own = originalsWithPrefix(OWN_REGISTRY);
        if (own.get("url") == null) {
            throw new ConfigException("This worker knows no schema registry. Set " + role + ".converter." + URL + " in the connector's config.");
        }
        return List.of(new RegistryAccess(uri(own.get("url").toString()), (String) own.get("user"), (String) own.get("password")));
    }

    private static URI uri(String url) {
        try {
            URI uri = new URI(url.replaceFirst("/+$", ""));
            if (uri.getHost() != null && uri.getUserInfo() == null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                return uri;
            }
        } catch (URISyntaxException e) {
            // reported below, without the text, which may contain a password
        }
        throw new ConfigException(URL + " must be an http or https URL without a login. The login belongs in " + USER_INFO + ".");
    }

    Duration retryTimeout() {
        return Duration.ofMillis(getLong(RETRY_TIMEOUT));
    }

    /** @param recordName null if the schema is not that of a record */
    String subject(String topic, String recordName) {
        String strategy = simpleName(getString(role + STRATEGY));
        if (strategy.equals(BY_TOPIC)) {
            return topic + "-" + role;
        }
        if (recordName == null) {
            throw new DataException(strategy + " needs a struct with a name");
        }
        return strategy.equals(BY_RECORD) ? recordName : topic + "-" + recordName;
    }

    /** {@code key} or {@code value}. */
    String role() {
        return role;
    }
}
