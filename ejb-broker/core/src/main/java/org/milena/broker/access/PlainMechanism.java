package org.milena.broker.access;

import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.milena.broker.authentication.Login;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.authentication.Step;

/** SASL PLAIN (RFC 4616). The password is that of a JAAS user, a token of the named user, or a stored user's password, tried in this order. */
final class PlainMechanism implements Mechanism {

    static final String NAME = "PLAIN";

    /** Digests, so that a comparison takes the same time whatever the lengths. */
    private final Map<String, byte[]> jaasUsers = new HashMap<>();
    private final KafkaLogins logins;
    private final ServiceTokens tokens;
    private final HashingQueue queue;

    /** @param jaasUsers passwords by user name */
    PlainMechanism(Map<String, String> jaasUsers, KafkaLogins logins, ServiceTokens tokens, HashingQueue queue) {
        jaasUsers.forEach((name, password) -> this.jaasUsers.put(name, Secrets.digest(password)));
        this.logins = logins;
        this.tokens = tokens;
        this.queue = queue;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Exchange begin(Client client) {
        return token -> {
            try {
                return evaluate(SaslText.decode(token), client);
            } catch (SaslText.MalformedException e) {
                return e.refusal();
            }
        };
    }

    private CompletionStage<Step> evaluate(String message, Client client) throws SaslText.MalformedException {
        String[] fields = message.split("\0", -1);
        SaslText.require(fields.length == 3, "a PLAIN message has three fields, separated by NUL");
        String name = fields[1];
        String password = fields[2];
        SaslText.checkNames(name, fields[0]);
        SaslText.require(!password.isEmpty(), "password not specified");
        if (MessageDigest.isEqual(Secrets.digest(password), jaasUsers.get(name))) {
            return CompletableFuture.completedFuture(success(Login.external(name, Login.NEVER)));
        }
        if (!Secrets.isWholeToken(password)) {
            return logins.verify(name, password, client.address().getHostAddress(), queue);
        }
        SaslText.require(client.encrypted(), "tokens are accepted only over TLS. Use a SASL_SSL listener");
        return tokens.lookUp(password).thenApply(login -> login.filter(found -> found.principal().getName().equals(name)).map(PlainMechanism::success)
                .orElse(new Step.Refusal("Authentication failed: Invalid username or password",
                        "the token is unknown, revoked, expired or another user's")));
    }

    private static Step success(Login login) {
        return new Step.Success(new byte[0], login);
    }
}
