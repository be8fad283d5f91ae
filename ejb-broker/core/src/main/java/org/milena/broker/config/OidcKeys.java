package org.milena.broker.config;

/** The broker keys for the console's login by OpenID Connect. */
final class OidcKeys {

    private OidcKeys() {
    }

    static void define(ConfigKeys keys) {
    }
}
