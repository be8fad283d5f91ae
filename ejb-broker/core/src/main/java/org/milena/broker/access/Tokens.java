package org.milena.broker.access;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.access.AccessStore.StoredToken;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;

/** Creates, revokes and verifies the tokens of users. Thread-safe. */
final class Tokens {

    private static final int MOST_TOKENS = 100;

    private final Accounts accounts;
    private final UserChanges changes;

    Tokens(Accounts accounts, UserChanges changes) {
        this.accounts = accounts;
        this.changes = changes;
    }

    /** Finds a valid token by its secret, in memory, and records its use. */
    Optional<StoredToken> use(String secret) {
        Optional<StoredToken> token = Optional.ofNullable(accounts.token(Secrets.hash(secret))).filter(this::isValid);
        token.ifPresent(found -> accounts.tokenUsed(found, changes.now()));
        return token;
    }

    /** Whether the token is neither revoked nor expired. */
    boolean isValid(StoredToken token) {
        return accounts.token(token.hash()) != null && accounts.get(token.user()) != null
                && (token.token().expiresAt() == null || token.token().expiresAt().isAfter(changes.now()));
    }

    List<Users.Token> list(Caller caller, String user) {
        changes.checkSelfOrAdministrator(caller, user);
        return accounts.tokensOf(user).map(StoredToken::token).sorted(Comparator.comparing(Users.Token::name)).toList();
    }

    String create(Caller caller, String user, String name, Instant expiresAt, Instant loginExpiry) {
        String secret = Secrets.newToken();
        changes.run(caller, "CreateToken", name + " of " + user, null, expiresAt == null ? null : "expires=" + expiresAt, () -> {
            changes.checkSelfOrAdministrator(caller, user);
            if (loginExpiry != null && (expiresAt == null || expiresAt.isAfter(loginExpiry))) {
                throw AccessErrors.refused(Errors.CLUSTER_AUTHORIZATION_FAILED,
                        "A token cannot create a token that outlives it. Set expiresAt to " + loginExpiry + " or earlier");
            }
            accounts.reloadIfChanged();
            UserChanges.existing(user, accounts.get(user));
            UserChanges.checkTokenName(name);
            List<Users.Token> others = list(caller, user);
            if (others.stream().anyMatch(token -> token.name().equals(name))) {
                throw AccessErrors.refused(Errors.DUPLICATE_RESOURCE, user + " already has a token named " + name + ". Revoke it first, or choose "
                        + "another name");
            }
            if (others.size() >= MOST_TOKENS) {
                throw AccessErrors.invalidRequest(user + " already has the maximum of " + MOST_TOKENS + " tokens. Revoke those that are not in use");
            }
            accounts.add(new StoredToken(user, Secrets.hash(secret), new Users.Token(name, changes.now(), expiresAt, null)));
        });
        return secret;
    }

    void revoke(Caller caller, String user, String name) {
        changes.run(caller, "RevokeToken", name + " of " + user, null, null, () -> {
            changes.checkSelfOrAdministrator(caller, user);
            accounts.deleteToken(user, name);
        });
    }
}
