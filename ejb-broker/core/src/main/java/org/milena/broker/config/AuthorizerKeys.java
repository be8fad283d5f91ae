package org.milena.broker.config;

/** The broker keys for ACLs and super users. */
final class AuthorizerKeys {

    private AuthorizerKeys() {
    }

    static void define(ConfigKeys keys) {
    }
}
