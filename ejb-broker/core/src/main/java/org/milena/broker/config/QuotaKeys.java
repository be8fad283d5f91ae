package org.milena.broker.config;

/** The broker keys for quotas and connection rates. */
final class QuotaKeys {

    private QuotaKeys() {
    }

    static void define(ConfigKeys keys) {
    }
}
