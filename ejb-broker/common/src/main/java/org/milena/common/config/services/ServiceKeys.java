package org.milena.common.config.services;

import java.net.URI;
import java.net.URISyntaxException;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.common.config.ConfigKeys;

/** The keys that both services have: how they reach the cluster, and how they are reached. */
public final class ServiceKeys {

    public static final String ADVERTISED_URL = "advertised.url";
    public static final String URL = "url";
    public static final String LISTENER = "listener";
    public static final String MILENA_URL = "milena.url";
    public static final String MILENA_TOKEN = "milena.token";
    public static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
    public static final String CLIENT_PREFIX = "client.";
    public static final String REGISTRY_URL = "registry.url";
    public static final String REGISTRY_USER = "registry.user";
    public static final String REGISTRY_PASSWORD = "registry.password";
    public static final String ADMIN_USER = "admin.user";
    public static final String ADMIN_PASSWORD = "admin.password";

    private static final String HTTP_URL = "an http or https URL with a host, and without a login, a query or a fragment";

    private ServiceKeys() {
    }

    /** A new set of these keys, to which a service adds its own. */
    static ConfigKeys define() {
        ConfigKeys keys = new ConfigKeys();
        keys.key(ADVERTISED_URL, Type.STRING, null).require(HTTP_URL, ServiceKeys::isHttpUrl)
                .add("The URL at which the console and other servers reach this service, with its path. Default: the server's listener. Set "
                        + "it behind NAT, for HTTPS between servers, or in a cluster whose host names resolve to a loopback address.");
        keys.key(URL, Type.STRING, null)
                .add("Read by the broker: the URL at which its console calls the service. Default: the service on the same server.");
        keys.key(LISTENER, Type.STRING, null)
                .add("The name of the Kafka listener that the service's clients use. By default, the broker chooses it.");
        keys.key(MILENA_URL, Type.STRING, null).require(HTTP_URL, ServiceKeys::isHttpUrl)
                .add("The console's URL, for a Milena on another server.");
        keys.key(MILENA_TOKEN, Type.PASSWORD, null)
                .add("With milena.url: an administrator's API token.");
        keys.key(BOOTSTRAP_SERVERS, Type.STRING, null)
                .add("The brokers of an Apache Kafka cluster. It cannot be combined with milena.url.");
        keys.key(CLIENT_PREFIX + "*", Type.STRING, null)
                .add("Properties of all Kafka clients, such as client.ssl.keystore.location for a listener that requires a certificate. "
                        + "security.protocol and the SASL properties need bootstrap.servers.");
        keys.key(REGISTRY_URL, Type.STRING, null).require(HTTP_URL, ServiceKeys::isHttpUrl)
                .add("The schema registry's URL. Default: Milena's registry. With Milena, it receives the users' service logins. Set it for "
                        + "an external Flink if the server listens on all interfaces.");
        keys.key(REGISTRY_USER, Type.STRING, null)
                .add("With bootstrap.servers: the user of a Basic login for the registry.");
        keys.key(REGISTRY_PASSWORD, Type.PASSWORD, null)
                .add("The password of registry.user.");
        keys.key(ADMIN_USER, Type.STRING, "admin")
                .add("With bootstrap.servers: the only user of the REST API.");
        keys.key(ADMIN_PASSWORD, Type.PASSWORD, null)
                .add("The password of admin.user. Until it is set, that user cannot log in.");
        return keys;
    }

    private static boolean isHttpUrl(String text) {
        try {
            URI url = new URI(text);
            return ("http".equals(url.getScheme()) || "https".equals(url.getScheme())) && url.getHost() != null && url.getUserInfo() == null
                    && url.getQuery() == null && url.getFragment() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
