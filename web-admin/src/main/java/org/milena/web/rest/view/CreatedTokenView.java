package org.milena.web.rest.view;

import java.time.Instant;

/**
 * A newly created token.
 *
 * @param token     the secret, which is returned only in this response
 * @param expiresAt null if the token never expires
 */
public record CreatedTokenView(String name, String token, Instant expiresAt) {
}
