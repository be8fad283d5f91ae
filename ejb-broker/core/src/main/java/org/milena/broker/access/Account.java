package org.milena.broker.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;

/**
 * A stored user as it is kept in memory.
 *
 * @param password null if it has none
 */
record Account(StoredUser stored, Password password) {

    private static final Logger LOG = System.getLogger(Account.class.getName());

    static Account of(StoredUser stored) {
        try {
            return new Account(stored, Password.decode(stored));
        } catch (RuntimeException e) { // its message may quote the keys
            LOG.log(Level.WARNING, "The stored password of user {0} cannot be read, so no password login succeeds. Set a new password",
                    stored.user().name());
            return new Account(stored, null);
        }
    }

    User user() {
        return stored.user();
    }

    String name() {
        return user().name();
    }

    /** Whether the user is an administrator who can log in to the console. */
    boolean canAdminister() {
        return user().role() == Role.ADMINISTRATOR && (password != null || user().company());
    }

    /** Whether the other has the same password, even if with new salts. */
    boolean hasPasswordOf(Account other) {
        return stored.id() == other.stored.id() && stored.passwordChangedAt().equals(other.stored.passwordChangedAt());
    }
}
