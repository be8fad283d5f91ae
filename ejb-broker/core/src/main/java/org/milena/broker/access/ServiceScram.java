package org.milena.broker.access;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.milena.broker.authentication.Login;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.authentication.Step;

/**
 * SCRAM-SHA-512 for {@link ServiceLogins}. Their passwords cannot be guessed, so failures are not throttled. Any other name goes to the listener's
 * own mechanism, and is refused if the listener has none.
 */
final class ServiceScram implements Mechanism {

    private static final int NONCE_BYTES = 24;
    private static final String INVALID = "Authentication failed: Invalid username or password";

    private final ServiceLogins logins;
    private final HashingQueue queue;
    private final Mechanism ofUsers;

    /** @param ofUsers null if the listener does not offer SCRAM-SHA-512 */
    ServiceScram(ServiceLogins logins, HashingQueue queue, Mechanism ofUsers) {
        this.logins = logins;
        this.queue = queue;
        this.ofUsers = ofUsers;
    }

    @Override
    public String name() {
        return ServiceLogins.MECHANISM;
    }

    @Override
    public Exchange begin(Client client) {
        return new ServiceExchange(client);
    }

    private final class ServiceExchange implements Exchange {

        private final Client client;
        /** Evaluates the tokens after the first. */
        private volatile Exchange next;

        ServiceExchange(Client client) {
            this.client = client;
        }

        @Override
        public CompletionStage<Step> evaluate(byte[] token) {
            if (next != null) {
                return next.evaluate(token);
            }
            ScramMessages.First first;
            try {
                first = ScramMessages.first(token);
            } catch (SaslText.MalformedException e) {
                return e.refusal();
            }
            if (ServiceLogins.isLoginName(first.name())) {
                return logins.find(first.name()).thenCompose(found -> found.isEmpty() ? refusal(INVALID, "the user or job of a service login is gone")
                        : logins.withKeys(first.name(), client.address().getHostAddress(), queue, keys -> challenge(first, found.get(), keys)));
            }
            if (ofUsers == null) {
                return refusal("Authentication failed: " + name() + " is not enabled on this listener",
                        "the listener accepts " + name() + " only from milena-connect and milena-sql");
            }
            next = ofUsers.begin(client);
            return next.evaluate(token);
        }

        private Step challenge(ScramMessages.First first, Login login, List<ScramKeys> keys) {
            String nonce = first.nonce() + Base64.getUrlEncoder().encodeToString(Secrets.randomBytes(NONCE_BYTES));
            String serverFirst = "r=" + nonce + ",s=" + ScramKeys.base64(keys.get(0).salt()) + ",i=" + keys.get(0).iterations();
            next = token -> {
                try {
                    ScramMessages.Final last = ScramMessages.last(token, first, nonce);
                    return verify(login, keys, first.bare() + "," + serverFirst + "," + last.withoutProof(), last.proof());
                } catch (SaslText.MalformedException e) {
                    return e.refusal();
                }
            };
            return new Step.Challenge(serverFirst.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static CompletionStage<Step> verify(Login login, List<ScramKeys> accepted, String authMessage, byte[] proof) {
        ScramKeys keys = accepted.stream().filter(each -> each.isProvedBy(proof, authMessage)).findFirst().orElse(null);
        if (keys == null || login.revoked().getAsBoolean()) {
            return refusal(INVALID, "wrong password for a login of milena-" + login.service().service().key());
        }
        byte[] serverFinal = ("v=" + ScramKeys.base64(keys.serverSignature(authMessage))).getBytes(StandardCharsets.UTF_8);
        return CompletableFuture.completedFuture(new Step.Success(serverFinal, login));
    }

    private static CompletionStage<Step> refusal(String message, String reason) {
        return CompletableFuture.completedFuture(new Step.Refusal(message, reason));
    }
}
