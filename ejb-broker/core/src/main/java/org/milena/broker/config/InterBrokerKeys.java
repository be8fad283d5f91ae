package org.milena.broker.config;

/** The broker keys for the connections between brokers. */
final class InterBrokerKeys {

    private InterBrokerKeys() {
    }

    static void define(ConfigKeys keys) {
    }
}
