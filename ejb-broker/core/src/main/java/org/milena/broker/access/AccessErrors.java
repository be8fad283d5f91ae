package org.milena.broker.access;

import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.access.InvalidUserNameException;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;

/** Builds the exceptions and messages for operations that are unauthorized or invalid, and checks for the administrator role. */
final class AccessErrors {

    private AccessErrors() {
    }

    /** Returns an exception with the code, name and retriability of a Kafka error. */
    static OperationException refused(Errors error, String message) {
        return new OperationException(error.code(), error.name(), error.exception() instanceof RetriableException, message);
    }

    /** Returns an {@code INVALID_REQUEST} exception. */
    static OperationException invalidRequest(String message) {
        return refused(Errors.INVALID_REQUEST, message);
    }

    /** Returns an {@code INVALID_REQUEST} exception whose type shows that the user name is at fault. */
    static OperationException invalidUserName(String message) {
        return new InvalidUserNameException(invalidRequest(message));
    }

    /**
     * Throws {@code CLUSTER_AUTHORIZATION_FAILED} unless the caller is an administrator.
     *
     * @param user the stored user with the caller's name; empty if there is none
     */
    static void checkAdministrator(Optional<User> user, Caller caller) {
        if (user.isEmpty() || user.get().role() != Role.ADMINISTRATOR) {
            throw refused(Errors.CLUSTER_AUTHORIZATION_FAILED, user.map(known -> missingRoleMessage(known, Role.ADMINISTRATOR))
                    .orElse(unknownUserMessage(caller.name())));
        }
    }

    static String missingRoleMessage(User user, Role role) {
        return "This operation requires the role " + name(role) + ", but " + user.name() + " has the role " + name(user.role());
    }

    static String unknownUserMessage(String name) {
        return "There is no user " + name + ". Log in";
    }

    private static String name(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }
}
