package org.milena.broker.access;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.authentication.Login;
import org.milena.broker.authorizer.Principal;

/** The tokens of stored users as credentials on the Kafka port. Thread-safe; no method blocks. */
public final class ServiceTokens {

    private final Tokens tokens;
    private final CatchUp catchUp;

    ServiceTokens(Tokens tokens, CatchUp catchUp) {
        this.tokens = tokens;
        this.catchUp = catchUp;
    }

    /** Whether the text has the form of a token of this product, as opposed to a JWT. */
    public static boolean isToken(String text) {
        return Secrets.hasTokenPrefix(text);
    }

    /** The login of the token's user, from memory; empty if the token is unknown, revoked or expired. */
    public Optional<Login> authenticate(String token) {
        return tokens.use(token).map(found -> new Login(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, found.user()), Principal.Source.STORED_USER,
                found.token().expiresAt() == null ? Login.NEVER : found.token().expiresAt().toEpochMilli(), () -> !tokens.isValid(found)));
    }

    /** Like {@link #authenticate}, but also finds a token that another broker has just created. */
    public CompletionStage<Optional<Login>> lookUp(String token) {
        Optional<Login> known = authenticate(token);
        return known.isPresent() ? CompletableFuture.completedFuture(known) : catchUp.await(false).thenApply(done -> authenticate(token));
    }
}
