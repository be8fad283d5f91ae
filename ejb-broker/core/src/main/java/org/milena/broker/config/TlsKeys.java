package org.milena.broker.config;

/** The broker keys for TLS on the listeners. */
final class TlsKeys {

    private TlsKeys() {
    }

    static void define(ConfigKeys keys) {
    }
}
