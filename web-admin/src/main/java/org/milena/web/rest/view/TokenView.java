package org.milena.web.rest.view;

import java.time.Instant;
import org.milena.broker.api.access.Users.Token;

/**
 * A token, without its secret.
 *
 * @param expiresAt null if the token never expires
 * @param usedAt    the time of the last use, accurate to an hour; null if the token has never been used
 */
public record TokenView(String name, Instant createdAt, Instant expiresAt, Instant usedAt) {

    public static TokenView of(Token token) {
        return new TokenView(token.name(), token.createdAt(), token.expiresAt(), token.usedAt());
    }
}
