package org.milena.broker.access;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Derives keys from passwords and verifies passwords. A password that has been verified once is recognized afterwards by a fast HMAC with a
 * per-process key, because scripts log in with every request and Kafka clients with every connection. Thread-safe.
 */
final class Passwords {

    /**
     * The PBKDF2 iterations for a generated password: Kafka's default. More would not strengthen a random password, and a SCRAM client computes them
     * for every connection.
     */
    static final int GENERATED_ITERATIONS = 4096;
    static final int SALT_BYTES = 16;
    /** For passwords that a person chose: OWASP's recommendation for PBKDF2 with SHA-512. */
    static final int CHOSEN_ITERATIONS = 210_000;

    private final byte[] hmacKey = Secrets.randomBytes(32);
    private final int chosenIterations;

    Passwords(int chosenIterations) {
        this.chosenIterations = chosenIterations;
    }

    int chosenIterations() {
        return chosenIterations;
    }

    /**
     * Derives the keys of both SCRAM mechanisms, with new salts. Slow.
     *
     * @param withLegacyHash whether to add the hash that brokers of release 0.2 need to verify the password
     */
    Password derive(String text, Password.Origin origin, boolean withLegacyHash) {
        int iterations = origin == Password.Origin.GENERATED ? GENERATED_ITERATIONS : chosenIterations;
        List<ScramKeys> keys = new ArrayList<>();
        String legacyHash = null;
        for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_512, ScramMechanism.SCRAM_SHA_256)) {
            byte[] salt = Secrets.randomBytes(SALT_BYTES);
            byte[] salted = ScramKeys.saltedPassword(mechanism, iterations, salt, text);
            keys.add(ScramKeys.of(mechanism, iterations, salt, salted));
            if (withLegacyHash && mechanism == ScramMechanism.SCRAM_SHA_512) {
                legacyHash = Password.legacyHash(iterations, salt, salted);
            }
        }
        return Password.of(origin, keys, legacyHash);
    }

    /**
     * Verifies the password. Slow. After a mismatch, dummy PBKDF2 iterations make the call take as long as for a password that a person chose, so
     * that timing does not reveal whether a user exists.
     *
     * @param text     the plaintext that the client has sent
     * @param password the stored keys; null if there is no such user, or it has no password
     */
    boolean matches(String text, Password password) {
        if (password != null && matchesUnpadded(text, password)) {
            return true;
        }
        int remaining = chosenIterations - (password == null ? 0 : password.primary().iterations());
        if (remaining > 0) {
            ScramKeys.saltedPassword(ScramMechanism.SCRAM_SHA_512, remaining, new byte[SALT_BYTES], text);
        }
        return false;
    }

    /** Like {@link #matches}, without padding the duration of a failure. */
    boolean matchesUnpadded(String text, Password password) {
        boolean matches = password.primary().matches(text);
        if (matches) {
            password.verified(quickHash(text)); // remembered for matchedBefore
        }
        return matches;
    }

    /** Returns whether this text has already been verified against the password, which may be null. Takes microseconds. */
    boolean matchedBefore(String text, Password password) {
        return MessageDigest.isEqual(quickHash(text), password == null ? null : password.quickHash());
    }

    private byte[] quickHash(String text) {
        return ScramKeys.hmac(ScramMechanism.SCRAM_SHA_256, hmacKey, text);
    }
}
