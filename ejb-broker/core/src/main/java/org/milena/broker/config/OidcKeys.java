package org.milena.broker.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.api.access.OidcSettings;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.ConfigKeys;

/** The broker keys for the console's login by OpenID Connect. */
public final class OidcKeys {

    private static final String ISSUER = "milena.login.oidc.issuer";
    private static final String CLIENT_ID = "milena.login.oidc.client.id";
    private static final String CLIENT_SECRET = "milena.login.oidc.client.secret";
    private static final String SCOPES = "milena.login.oidc.scopes";
    private static final String NAME_CLAIM = "milena.login.oidc.name.claim";
    private static final String GROUPS_CLAIM = "milena.login.oidc.groups.claim";
    private static final String CONSOLE_URL = "milena.login.oidc.console.url";
    private static final String TIMEOUT = "milena.login.oidc.timeout.ms";
    private static final String ROLES = "milena.login.roles";

    private OidcKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.securityKey(ISSUER, Type.STRING, null)
                .add("The issuer URL of the OpenID Connect provider at which users log in to the console. Default: no single sign-on.");
        keys.securityKey(CLIENT_ID, Type.STRING, null).add("The client id of the console at the OpenID Connect provider.");
        keys.securityKey(CLIENT_SECRET, Type.PASSWORD, null)
                .add("The client secret of the console at the OpenID Connect provider. Default: none, and the console is a public client.");
        keys.securityKey(SCOPES, Type.LIST, "openid,profile,email").low()
                .add("The OpenID Connect scopes that the console requests. openid is always included.");
        keys.securityKey(NAME_CLAIM, Type.STRING, "preferred_username").check(new ConfigDef.NonEmptyString())
                .add("The OpenID Connect claim that contains the user name. Choose one that users cannot change themselves.");
        keys.securityKey(GROUPS_CLAIM, Type.STRING, "groups")
                .add("The claim that holds the user's groups, which milena.login.roles maps to roles. Dots select a nested claim, as in "
                        + "realm_access.roles. If it is empty, groups are not read.");
        keys.securityKey(CONSOLE_URL, Type.STRING, null)
                .add("The URL at which browsers reach the console, such as https://kafka.example.com/milena. Default: the URL of the request.");
        keys.securityKey(TIMEOUT, Type.INT, "10000").between(100, 120_000).in(ConfigKey.Unit.MILLISECONDS).low()
                .add("How long the console waits for a response from the OpenID Connect provider.");
    }

    /**
     * Empty if no issuer is configured.
     *
     * @throws ConfigException if the keys are incomplete or a URL cannot be used
     */
    public static Optional<OidcSettings> settings(BrokerConfig config) {
        String issuer = orNull(config.text(ISSUER));
        if (issuer == null) {
            Stream.of(CLIENT_ID, CLIENT_SECRET, SCOPES, NAME_CLAIM, GROUPS_CLAIM, CONSOLE_URL, TIMEOUT)
                    .filter(key -> config.isSet(key) && !config.effective(key).isEmpty()).findFirst().ifPresent(key -> {
                        throw new ConfigException(key + " has no effect without " + ISSUER + ". Set both, or neither");
                    });
            return Optional.empty();
        }
        if (!OidcSettings.isProtected(url(ISSUER, issuer))) {
            throw new ConfigException(ISSUER, issuer, "It must use https, unless the provider runs on localhost");
        }
        if (issuer.contains("/.well-known/")) {
            throw new ConfigException(ISSUER, issuer, "It must be the issuer itself: remove /.well-known/ and what follows");
        }
        if (orNull(config.text(CLIENT_ID)) == null || config.list(ROLES).isEmpty()) {
            throw new ConfigException(ISSUER, issuer, "It requires " + CLIENT_ID + " and " + ROLES);
        }
        String consoleUrl = orNull(config.text(CONSOLE_URL));
        List<String> scopes = Stream.concat(Stream.of("openid"), config.list(SCOPES).stream().flatMap(text -> Stream.of(text.split("\\s+"))))
                .filter(scope -> !scope.isEmpty()).distinct().toList();
        return Optional.of(new OidcSettings(issuer, config.text(CLIENT_ID), orNull(config.password(CLIENT_SECRET)), scopes, config.text(NAME_CLAIM),
                orNull(config.text(GROUPS_CLAIM)), consoleUrl == null ? null : url(CONSOLE_URL, consoleUrl).toASCIIString().replaceFirst("/+$", ""),
                Duration.ofMillis(config.intValue(TIMEOUT))));
    }

    /** The message omits the value, which may contain credentials. */
    private static URI url(String key, String text) {
        String rule = key + " must be an http or https URL without credentials, query or fragment";
        try {
            URI url = new URI(text);
            if (!text.matches("https?://[^?#]+") || url.getHost() == null || url.getUserInfo() != null) {
                throw new ConfigException(rule);
            }
            return url;
        } catch (URISyntaxException e) {
            throw new ConfigException(rule + ": " + e.getReason());
        }
    }

    private static String orNull(String text) {
        return text == null || text.isEmpty() ? null : text;
    }
}
