package org.milena.web.oidc;

/** A login by OpenID Connect failed. The message names the cause, contains no secret, and may be shown to the user. */
public class OidcException extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean providerFailure;

    private OidcException(String message, boolean providerFailure) {
        super(message);
        this.providerFailure = providerFailure;
    }

    /** The provider works, but this attempt does not identify a user. */
    static OidcException refused(String message) {
        return new OidcException(message, false);
    }

    /** The provider is unreachable or misconfigured, which affects all users. */
    static OidcException unavailable(String cause) {
        return new OidcException("Single sign-on is unavailable: " + cause + ". Try again later, or log in with a password.", true);
    }

    public boolean isProviderFailure() {
        return providerFailure;
    }
}
