package org.milena.web.rest.view;

import org.milena.web.rest.json.InvalidFieldException;

/** The single sign-on identity to which a user is to be bound. */
public record NewIdentityInput(String issuer, String subject) {

    public NewIdentityInput {
        if (issuer == null || subject == null) {
            throw new InvalidFieldException(issuer == null ? "issuer" : "subject", "is missing");
        }
    }
}
