package org.milena.broker.access;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.milena.broker.authentication.Login;

/** The tokens of stored users as credentials on the Kafka port. Thread-safe; no method blocks. */
public final class ServiceTokens {

    private final UserDirectory users;

    ServiceTokens(UserDirectory users) {
        this.users = users;
    }

    /** Whether the text has the form of a token of this product, as opposed to a JWT. */
    public static boolean isToken(String text) {
        return Secrets.isToken(text);
    }

    /** The login of the token's user, from memory; empty if the token is unknown, revoked or expired. */
    public Optional<Login> authenticate(String token) {
        return users.kafkaLogin(token);
    }

    /** Like {@link #authenticate}, for mechanisms, which can wait for the result. */
    public CompletionStage<Optional<Login>> lookUp(String token) {
        return CompletableFuture.completedFuture(authenticate(token));
    }
}
