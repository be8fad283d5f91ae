package org.milena.broker.network;

import java.util.List;
import java.util.Map;
import org.milena.broker.authentication.Mechanism;

/**
 * What a listener requires of a connection before it serves its requests.
 *
 * @param tls             whether a TLS handshake comes first
 * @param mechanisms      empty if the listener does not use SASL
 * @param maxReauthMs     {@code connections.max.reauth.ms} by the name of each mechanism; 0 for no limit
 * @param maxReceiveBytes {@code sasl.server.max.receive.size}
 * @param failureDelayMs  {@code connection.failed.authentication.delay.ms}
 */
public record LoginPolicy(boolean tls, List<Mechanism> mechanisms, Map<String, Long> maxReauthMs, int maxReceiveBytes, int failureDelayMs) {

    /** Of a PLAINTEXT listener. The size applies to a peer that has yet to prove that it is a broker. */
    static final LoginPolicy OPEN = new LoginPolicy(false, List.of(), Map.of(), LoginGate.MAX_PROOF_BYTES, 0);

    /** Null if it is not enabled. */
    Mechanism mechanism(String name) {
        return mechanisms.stream().filter(mechanism -> mechanism.name().equals(name)).findAny().orElse(null);
    }

    List<String> mechanismNames() {
        return mechanisms.stream().map(Mechanism::name).toList();
    }
}
