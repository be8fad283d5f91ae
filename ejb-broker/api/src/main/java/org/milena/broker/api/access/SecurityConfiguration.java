package org.milena.broker.api.access;

import java.util.List;
import java.util.Optional;
import org.milena.broker.api.Monitoring;

/** How clients and console users authenticate at this broker. Every method returns at once, from memory. */
public interface SecurityConfiguration {

    /** Empty if the console has no login by OpenID Connect. */
    Optional<OidcSettings> oidc();

    /** In the order of the config {@code listeners}. */
    List<Listener> listeners();

    /** The connections to this broker, except those of other brokers, grouped and ordered by listener, user, address and client id. */
    List<Monitoring.Source> connections();

    /** The values of {@code ssl.client.auth}. */
    enum ClientAuth { NONE, REQUESTED, REQUIRED }

    /**
     * A listener of the Kafka port.
     *
     * @param protocol            {@code PLAINTEXT}, {@code SSL}, {@code SASL_PLAINTEXT} or {@code SASL_SSL}
     * @param mechanisms          empty without SASL
     * @param kerberosServiceName null without GSSAPI
     * @param bootstrapServers    the advertised {@code host:port} of each broker that has this listener
     */
    record Listener(String name, String protocol, List<String> mechanisms, ClientAuth clientAuth, String kerberosServiceName,
                    List<String> bootstrapServers) {

        public Listener {
            mechanisms = List.copyOf(mechanisms);
            bootstrapServers = List.copyOf(bootstrapServers);
        }

        public boolean usesTls() {
            return protocol.endsWith("SSL");
        }

        /** Whether a client can send requests without authenticating. */
        public boolean admitsAnonymous() {
            return mechanisms.isEmpty() && clientAuth != ClientAuth.REQUIRED;
        }
    }
}
