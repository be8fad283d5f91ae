package org.milena.web.rest.view;

import org.milena.broker.api.access.OidcIdentity;

/** The single sign-on identity to which a user is bound. */
public record IdentityView(String issuer, String subject) {

    public static IdentityView of(OidcIdentity identity) {
        return new IdentityView(identity.issuer(), identity.subject());
    }
}
