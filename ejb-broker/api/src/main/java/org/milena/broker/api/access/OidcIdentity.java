package org.milena.broker.api.access;

import java.util.Objects;

/**
 * A person at an OpenID Connect provider. Unlike a name, this pair is never given to another person. Both parts are compared exactly.
 *
 * @param issuer the ID token's {@code iss} claim
 * @param subject the ID token's {@code sub} claim
 */
public record OidcIdentity(String issuer, String subject) {

    public OidcIdentity {
        Objects.requireNonNull(issuer, "issuer");
        Objects.requireNonNull(subject, "subject");
    }
}
