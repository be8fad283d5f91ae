package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.access.Role;
import org.milena.web.rest.json.InvalidFieldException;

/**
 * What a user is to be.
 *
 * @param topics   only topics whose names begin with one of these; all when it is empty; null to leave the limit as it is
 * @param groups   likewise for consumer groups
 * @param password null to leave it as it is
 */
public record UserUpdateInput(Role role, List<String> topics, List<String> groups, String password) {

    public UserUpdateInput {
        if (role == null) {
            throw new InvalidFieldException("role", "is missing");
        }
    }
}
