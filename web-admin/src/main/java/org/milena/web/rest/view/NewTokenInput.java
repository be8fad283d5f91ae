package org.milena.web.rest.view;

import java.time.Instant;
import org.milena.web.rest.json.InvalidFieldException;

/**
 * A request to create a bearer token, with which a user can call the REST API.
 *
 * @param name      identifies the token among the user's tokens
 * @param expiresAt null if the token never expires
 */
public record NewTokenInput(String name, Instant expiresAt) {

    public NewTokenInput {
        if (name == null) {
            throw new InvalidFieldException("name", "is missing");
        }
    }
}
