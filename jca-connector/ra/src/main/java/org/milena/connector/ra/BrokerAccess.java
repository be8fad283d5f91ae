package org.milena.connector.ra;

import org.milena.client.ClientConfig;
import org.milena.client.security.SecurityConfig;

/**
 * Where a broker is, and as whom to connect to it. An address always means sockets, even if that broker runs in this server. Without an address
 * there is no login, so security settings are refused instead of being replaced by the identity of the server's applications.
 *
 * @param bootstrapServers null for the broker in this server
 */
record BrokerAccess(String bootstrapServers, SecurityConfig security) {

    BrokerAccess {
        if (bootstrapServers == null && !security.equals(SecurityConfig.PLAINTEXT)) {
            throw new IllegalArgumentException(security + " needs bootstrapServers. Without an address the connector uses the Milena in this server,"
                    + " with neither TLS nor a login. Set bootstrapServers to a listener, or securityProtocol to PLAINTEXT");
        }
    }

    /** For beans and declared topics, which a container does not sign on. */
    BrokerAccess requireCredentials() {
        if (security.lacksPassword()) {
            throw new IllegalArgumentException(security + " needs credentials. Set userName and password, or sasl.jaas.config in clientConfigFile");
        }
        return this;
    }

    ClientSettings with(ClientConfig config) {
        return new ClientSettings(bootstrapServers, config, security);
    }
}
