package org.milena.broker.metadata;

import java.util.HashMap;
import java.util.Map;

/**
 * What a broker registers together with its addresses, so that the others know how to connect to it before they do.
 *
 * @param fingerprint   of the certificate that this start presents to other brokers; null for a release without TLS between brokers
 * @param listener      its inter-broker listener; null if it has not registered one
 * @param requiresTls   it has a TLS listener, or is configured to encrypt the traffic between brokers
 * @param plaintextOnly all of its listeners have the protocol PLAINTEXT
 */
public record BrokerSecurity(String fingerprint, String listener, boolean requiresTls, boolean plaintextOnly) {

    /** Of a broker that has registered nothing but addresses, as release 0.2 does. */
    public static final BrokerSecurity NONE = new BrokerSecurity(null, null, false, true);

    /** Whether the broker accepts TLS from other brokers, and connections that they relay for applications. */
    public boolean hasKey() {
        return fingerprint != null;
    }

    /** The stored form, which is one line without a colon. Only for a broker that {@link #hasKey}. */
    public String encode() {
        return "sha256=" + fingerprint + ";listener=" + listener + ";requires-tls=" + requiresTls + ";plaintext-only=" + plaintextOnly;
    }

    /** Ignores fields that a later release has added. */
    public static BrokerSecurity decode(String stored) {
        Map<String, String> fields = new HashMap<>();
        for (String field : stored.split(";")) {
            String[] parts = field.split("=", 2);
            fields.put(parts[0], parts[parts.length - 1]);
        }
        return new BrokerSecurity(fields.get("sha256"), fields.get("listener"), Boolean.parseBoolean(fields.get("requires-tls")),
                Boolean.parseBoolean(fields.get("plaintext-only")));
    }
}
