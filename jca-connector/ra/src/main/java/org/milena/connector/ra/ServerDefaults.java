package org.milena.connector.ra;

import java.util.Locale;
import org.milena.client.Endpoint;

/**
 * What a server says for its beans and connection factories that say nothing themselves, so that an application runs unchanged beside the broker and far
 * from it: by system properties, or environment variables of the same name in capitals, with underscores.
 */
final class ServerDefaults {

    static final String BOOTSTRAP_SERVERS = "milena.connector.bootstrap.servers";
    static final String CLIENT_CONFIG_FILE = "milena.connector.client.config.file";
    static final String SCHEMA_REGISTRY_URL = "milena.connector.schema.registry.url";
    static final String SCHEMA_REGISTRY_USER_INFO = "milena.connector.schema.registry.user.info";
    static final String SERVER_NAME = "milena.connector.server.name";

    private ServerDefaults() {
    }

    /**
     * @param own what the bean or factory says, or null
     * @return null: the broker in this server
     * @throws IllegalArgumentException naming what is wrong
     */
    static String bootstrapServers(String own) {
        String servers = own == null ? value(BOOTSTRAP_SERVERS) : own;
        if (servers != null) {
            Endpoint.parse(own == null ? BOOTSTRAP_SERVERS : "bootstrapServers", servers);
        }
        return servers;
    }

    /** What the server is to be called in branches and groups, or null. @throws IllegalArgumentException naming what it may be */
    static String serverName() {
        String name = value(SERVER_NAME);
        ResourceManagers.check(SERVER_NAME, name);
        return name;
    }

    static String value(String key) {
        String property = System.getProperty(key);
        String value = property == null ? System.getenv(key.replace('.', '_').toUpperCase(Locale.ROOT)) : property;
        return value == null || value.isBlank() ? null : value.strip();
    }
}
