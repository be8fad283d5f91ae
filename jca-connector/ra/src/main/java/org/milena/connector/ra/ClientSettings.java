package org.milena.connector.ra;

import org.milena.client.ClientConfig;
import org.milena.client.security.SecurityConfig;

/**
 * What makes two connection factories share one client.
 *
 * @param bootstrapServers {@code bootstrap.servers}, or null for the broker in this server
 */
record ClientSettings(String bootstrapServers, ClientConfig config, SecurityConfig security) {

    /** {@code client.id} where nobody sets another. */
    static final String DEFAULT_CLIENT_ID = "milena-connector";

    ClientSettings(String bootstrapServers, ClientConfig config) {
        this(bootstrapServers, config, SecurityConfig.PLAINTEXT);
    }

    @Override
    public String toString() {
        return bootstrapServers == null ? "Milena in this server" : bootstrapServers;
    }
}
