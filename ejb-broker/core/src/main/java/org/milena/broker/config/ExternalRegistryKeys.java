package org.milena.broker.config;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.api.ExternalRegistrySettings;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.ConfigKeys;

/** The broker keys for an external schema registry, with which the console decodes and produces messages. */
public final class ExternalRegistryKeys {

    private static final String URL = "milena.schema.registry.url";
    private static final String USER_INFO = "milena.schema.registry.basic.auth.user.info";
    private static final String TOKEN = "milena.schema.registry.bearer.auth.token";

    private ExternalRegistryKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.key(URL, Type.STRING, null, ConfigKey.Scope.BROKER).check(Validators.httpAddress())
                .add("The URL of an external Confluent-compatible schema registry, such as http://registry:8081, or several URLs of one registry "
                        + "separated by commas. The console and the REST API decode and produce messages with its schemas. "
                        + "Default: they use the built-in registry.");
        keys.securityKey(USER_INFO, Type.PASSWORD, null).add("The login at the external schema registry, as user:password.");
        keys.securityKey(TOKEN, Type.PASSWORD, null).add("A bearer token for the external schema registry, instead of a user and password.");
    }

    /**
     * Empty if no URL is configured.
     *
     * @throws ConfigException if the credentials cannot be used; the message does not contain them
     */
    public static Optional<ExternalRegistrySettings> settings(BrokerConfig config) {
        String authorization = authorization(stripped(config.password(USER_INFO)), stripped(config.password(TOKEN)));
        List<String> urls = Arrays.stream(stripped(config.text(URL)).split(",")).map(String::strip).filter(url -> !url.isEmpty()).toList();
        if (urls.isEmpty() && authorization != null) {
            throw new ConfigException("The login at an external schema registry has no effect without " + URL + ". Set both, or neither");
        }
        return urls.isEmpty() ? Optional.empty() : Optional.of(new ExternalRegistrySettings(urls, authorization));
    }

    private static String authorization(String userInfo, String token) {
        if (!userInfo.isEmpty() && !token.isEmpty()) {
            throw new ConfigException("Set either " + USER_INFO + " or " + TOKEN + ", not both");
        }
        if (!token.isEmpty()) {
            if (!token.matches("\\p{Graph}+")) {
                throw new ConfigException(TOKEN + " must consist of ASCII characters without spaces. Leave out the word Bearer");
            }
            return "Bearer " + token;
        }
        if (!userInfo.isEmpty() && !userInfo.contains(":")) {
            throw new ConfigException(USER_INFO + " must have the form user:password");
        }
        return userInfo.isEmpty() ? null : "Basic " + Base64.getEncoder().encodeToString(userInfo.getBytes(StandardCharsets.UTF_8));
    }

    private static String stripped(String value) {
        return value == null ? "" : value.strip();
    }
}
