package org.milena.broker.authorizer;

import org.milena.broker.api.access.User;

/** The stored users and the rights of their roles. As an {@link Authorizer} it decides for the console and the REST API, without any ACLs. */
public interface Roles extends Authorizer {

    /** The stored user whose role applies to the principal; null if there is none. */
    User userOf(Principal principal);

    /** Changes whenever {@link #userOf} may return something else. */
    long version();

    /** Whether the user's role and prefixes allow the operation to a Kafka client. */
    boolean grants(User user, Operation operation, Resource resource);
}
