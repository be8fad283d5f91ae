package org.milena.broker.network;

/** What a server applies to each connection before its requests reach a handler. */
public record ConnectionPolicies(Encryption encryption, Authentication authentication, Throttler throttler) {

    /** Plaintext, anonymous and without quotas. */
    public static final ConnectionPolicies OPEN = new ConnectionPolicies(Encryption.NONE, Authentication.NONE, Throttler.NONE);
}
