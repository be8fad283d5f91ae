package org.milena.broker.config;

import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;

/** The broker keys for SASL and its mechanisms. */
final class SaslKeys {

    static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI");

    private SaslKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.securityKey("sasl.enabled.mechanisms", Type.LIST, null).perListener().high()
                .check(ConfigDef.ValidList.in(MECHANISMS.toArray(String[]::new)))
                .add("The SASL mechanisms that a listener accepts.");
        keys.securityKey("sasl.jaas.config", Type.PASSWORD, null).perMechanism()
                .add("Options of a mechanism in JAAS syntax, as in Kafka. The login module that it names is never loaded.");
    }
}
