package org.milena.broker.access;

import java.util.Optional;

/**
 * Names the user on whose behalf a service runs a job. It is no secret. A user that is deleted and created again has another grant.
 *
 * @param userId see {@link AccessStore.StoredUser#id}
 */
public record Grant(long userId, String name) {

    static Grant of(Account account) {
        return new Grant(account.stored().id(), account.name());
    }

    /** Empty if the text is not a grant. */
    public static Optional<Grant> parse(String text) {
        int colon = text.indexOf(':');
        try {
            return colon < 0 ? Optional.empty()
                    : Optional.of(new Grant(Long.parseUnsignedLong(text.substring(0, colon), 16), text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return Long.toHexString(userId) + ":" + name;
    }
}
