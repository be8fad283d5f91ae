package org.milena.broker.network.tls;

import java.util.Optional;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * What the handlers of an accepted socket know of its listener.
 *
 * @param tls         empty on a plaintext listener
 * @param interBroker empty on a standalone broker
 */
record Port(SecurityProtocol protocol, Optional<TlsListener> tls, Optional<InterBrokerAcceptor> interBroker, long handshakeTimeoutMs,
            HandshakeFailures failures) {
}
