package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.access.Role;
import org.milena.web.rest.json.InvalidFieldException;

/**
 * A request to create or update a user.
 *
 * @param topics   the prefixes of the topics that the user may access; empty for all topics; null keeps the current prefixes
 * @param groups   consumer group prefixes, with the same rules
 * @param password null keeps the current password
 */
public record UserUpdateInput(Role role, List<String> topics, List<String> groups, String password) {

    public UserUpdateInput {
        if (role == null) {
            throw new InvalidFieldException("role", "is missing");
        }
    }
}
