package org.milena.broker.access;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.authentication.Step;

/**
 * SCRAM-SHA-256 or SCRAM-SHA-512 (RFC 5802). The client does the slow hashing, so each step takes microseconds. A name without a credential gets an
 * invented salt and fails at the proof, like a wrong password.
 */
final class ScramServer implements Mechanism {

    private static final int NONCE_BYTES = 24;
    /** Kafka's admin client uses a number of this size, written in base 36, as the salt. */
    private static final int ADMIN_CLIENT_SALT_BITS = 130;

    private final ScramMechanism mechanism;
    private final KafkaLogins logins;
    private final byte[] saltKey;
    private final int chosenIterations;

    /** @param saltKey secret, and the same on all brokers and after a restart, so that invented salts are as stable as real ones */
    ScramServer(ScramMechanism mechanism, KafkaLogins logins, byte[] saltKey, int chosenIterations) {
        this.mechanism = mechanism;
        this.logins = logins;
        this.saltKey = saltKey.clone();
        this.chosenIterations = chosenIterations;
    }

    @Override
    public String name() {
        return mechanism.mechanismName();
    }

    @Override
    public Exchange begin(Client client) {
        return new ScramExchange(client.address().getHostAddress());
    }

    /** Keys that no proof matches. They look like those of a chosen password, a generated one, or one set by {@code kafka-configs}. */
    private ScramKeys invent(String name) {
        byte[] seed = ScramKeys.hmac(mechanism, saltKey, name);
        int look = Byte.toUnsignedInt(seed[seed.length - 1]) % 3;
        byte[] salt = look < 2 ? Arrays.copyOf(seed, Passwords.SALT_BYTES)
                : new BigInteger(1, seed).shiftRight(seed.length * Byte.SIZE - ADMIN_CLIENT_SALT_BITS).toString(Character.MAX_RADIX)
                        .getBytes(StandardCharsets.US_ASCII);
        byte[] noKey = new byte[ScramKeys.keyLength(mechanism)];
        return new ScramKeys(mechanism, look == 0 ? chosenIterations : Passwords.GENERATED_ITERATIONS, salt, noKey, noKey);
    }

    /**
     * The state between the two messages of the client.
     *
     * @param account empty if the keys are invented
     */
    private record Challenged(ScramMessages.First first, String nonce, String serverFirst, ScramKeys keys, Optional<Account> account) {
    }

    private final class ScramExchange implements Exchange {

        private final String address;
        private volatile Challenged state;

        ScramExchange(String address) {
            this.address = address;
        }

        @Override
        public CompletionStage<Step> evaluate(byte[] token) {
            try {
                if (state != null) {
                    return CompletableFuture.completedFuture(verify(ScramMessages.last(token, state.first(), state.nonce())));
                }
                ScramMessages.First first = ScramMessages.first(token);
                return logins.find(first.name()).thenApply(account -> challenge(first, account));
            } catch (SaslText.MalformedException e) {
                return e.refusal();
            }
        }

        private Step challenge(ScramMessages.First first, Optional<Account> account) {
            Optional<ScramKeys> stored = account.map(Account::password).flatMap(password -> password.keys(mechanism));
            ScramKeys keys = stored.orElse(invent(first.name()));
            String nonce = first.nonce() + Base64.getUrlEncoder().encodeToString(Secrets.randomBytes(NONCE_BYTES));
            String serverFirst = "r=" + nonce + ",s=" + ScramKeys.base64(keys.salt()) + ",i=" + keys.iterations();
            state = new Challenged(first, nonce, serverFirst, keys, stored.isPresent() ? account : Optional.empty());
            return new Step.Challenge(serverFirst.getBytes(StandardCharsets.UTF_8));
        }

        private Step verify(ScramMessages.Final last) {
            String authMessage = state.first().bare() + "," + state.serverFirst() + "," + last.withoutProof();
            boolean proved = state.keys().isProvedBy(last.proof(), authMessage);
            byte[] serverFinal = ("v=" + ScramKeys.base64(state.keys().serverSignature(authMessage))).getBytes(StandardCharsets.UTF_8);
            return logins.conclude(state.first().name(), address, proved ? state.account() : Optional.empty(), mechanism, serverFinal);
        }
    }
}
