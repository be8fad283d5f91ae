package org.milena.web.page;

import java.util.Optional;
import java.util.regex.Pattern;
import org.milena.broker.api.security.QuotaOperations.Entity;

/** Why a quota's name, which is compared literally, would not match the clients that were meant. The Kafka API accepts such names. */
public enum QuotaNameMistake {

    /** It begins or ends with a space or an invisible character. */
    PADDED,
    /** It is meant as a pattern or as the default. */
    WILDCARD,
    /** It is a principal instead of a user's name. */
    PRINCIPAL;

    private static final Pattern INVISIBLE_END = Pattern.compile("^[\\s\\p{Z}\\p{Cf}]|[\\s\\p{Z}\\p{Cf}]\\z");
    private static final Pattern USER_PREFIX = Pattern.compile("user\\s*:", Pattern.CASE_INSENSITIVE);

    /** @param name null for the default */
    public static Optional<QuotaNameMistake> of(String entityType, String name) {
        if (name == null) {
            return Optional.empty();
        } else if (INVISIBLE_END.matcher(name).find()) {
            return Optional.of(PADDED);
        } else if (name.endsWith("*") || name.equalsIgnoreCase("<default>")) {
            return Optional.of(WILDCARD);
        }
        return entityType.equals(Entity.USER) && USER_PREFIX.matcher(name).lookingAt() ? Optional.of(PRINCIPAL) : Optional.empty();
    }
}
