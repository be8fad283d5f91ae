package org.milena.broker.config;

import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.common.config.ConfigKeys;

/** The broker keys for the connections between brokers. {@link InterBrokerConfig} checks their values. */
final class InterBrokerKeys {

    static final String LISTENER = "inter.broker.listener.name";
    static final String PROTOCOL = "security.inter.broker.protocol";

    private InterBrokerKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.securityKey(LISTENER, Type.STRING, null)
                .add("The listener whose advertised addresses this broker uses to connect to other brokers. Default: the listener that " + PROTOCOL
                        + " selects, or else the first listener. Unlike in Kafka, brokers need no SASL credentials or client certificates for it.");
        keys.securityKey(PROTOCOL, Type.STRING, null)
                .add("Selects the inter-broker listener by its protocol. SSL and SASL_SSL also encrypt the traffic between brokers if no "
                        + "listener uses TLS; the other values do not turn encryption off.");
    }
}
