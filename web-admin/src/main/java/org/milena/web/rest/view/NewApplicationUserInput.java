package org.milena.web.rest.view;

import org.milena.web.rest.json.InvalidFieldException;

/** An application user to create. */
public record NewApplicationUserInput(String name) {

    public NewApplicationUserInput {
        if (name == null) {
            throw new InvalidFieldException("name", "is missing");
        }
    }
}
