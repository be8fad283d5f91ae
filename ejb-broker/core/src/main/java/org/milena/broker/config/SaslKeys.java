package org.milena.broker.config;

import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.broker.config.ConfigKey.Unit;

/** The broker keys for SASL and its mechanisms. */
final class SaslKeys {

    static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI");

    private SaslKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.securityKey("sasl.enabled.mechanisms", Type.LIST, null).perListener().high()
                .check(ConfigDef.ValidList.in(MECHANISMS.toArray(String[]::new)))
                .add("The SASL mechanisms that a listener accepts. If it is not set: SCRAM-SHA-512 and SCRAM-SHA-256, PLAIN with TLS, "
                        + "and GSSAPI if a keytab is configured.");
        keys.securityKey("sasl.jaas.config", Type.PASSWORD, null).perMechanism()
                .add("Options of a mechanism in JAAS syntax, as in Kafka. The login module that it names is never loaded.");
        limits(keys);
    }

    private static void limits(ConfigKeys keys) {
        keys.securityKey("connections.max.reauth.ms", Type.LONG, "0").perMechanism().atLeast(0).in(Unit.MILLISECONDS)
                .add("The longest lifetime of a SASL session; 0 for no limit. A connection that has not re-authenticated by then is closed at its "
                        + "next request.");
        keys.securityKey("connection.failed.authentication.delay.ms", Type.INT, "100").perListener().atLeast(0).low().in(Unit.MILLISECONDS)
                .add("How long the response to a failed SASL authentication is delayed.");
        keys.securityKey("sasl.server.max.receive.size", Type.INT, "524288").perListener().atLeast(1024).in(Unit.BYTES)
                .add("The largest request that a connection may send before it has authenticated.");
        keys.securityKey("milena.authentication.timeout.ms", Type.INT, "30000").atLeast(1).in(Unit.MILLISECONDS)
                .add("A connection is closed if its TLS handshake and SASL login together take longer than this.");
        keys.securityKey("milena.max.unauthenticated.connections", Type.INT, "2048").atLeast(1)
                .add("The most connections that may be in their TLS handshake or SASL login at a time. At this limit, a new connection replaces "
                        + "the oldest one of the address that has the most.");
        keys.securityKey("milena.max.unauthenticated.connections.per.ip", Type.INT, "256").atLeast(1)
                .add("The most connections of one address, or one IPv6 /64 network, that may be in their TLS handshake or SASL login at a time.");
    }
}
