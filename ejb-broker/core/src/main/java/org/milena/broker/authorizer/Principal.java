package org.milena.broker.authorizer;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The sender of a request. A forwarded request keeps the principal of its first sender.
 *
 * @param identity the authenticated name, or {@link KafkaPrincipal#ANONYMOUS}
 * @param host     the sender's address; the wildcard address if it has none
 */
public record Principal(KafkaPrincipal identity, InetAddress host, Origin origin) {

    /** How a request entered the cluster. */
    public enum Origin {
        /** A Kafka connection. */
        CLIENT,
        /** The web console. */
        CONSOLE,
        /** The REST API. */
        REST,
        /** The Java API, called by an application in the broker's server. */
        APPLICATION
    }

    public String name() {
        return identity.getName();
    }
}
