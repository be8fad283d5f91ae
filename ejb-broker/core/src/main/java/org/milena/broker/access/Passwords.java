package org.milena.broker.access;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Derives and verifies passwords. Once a password has been verified, a quick hash with a key of this process recognizes it, because scripts log in
 * with every request and clients with every connection. Thread-safe.
 */
final class Passwords {

    /** Kafka's default. More would add nothing to a random password, and a SCRAM client computes them for every connection. */
    static final int GENERATED_ITERATIONS = 4096;
    static final int SALT_BYTES = 16;
    /** OWASP's recommendation for PBKDF2 with SHA-512. */
    static final int CHOSEN_ITERATIONS = 210_000;

    private final byte[] quickKey = Secrets.randomBytes(32);
    private final int chosenIterations;

    Passwords(int chosenIterations) {
        this.chosenIterations = chosenIterations;
    }

    int chosenIterations() {
        return chosenIterations;
    }

    /** Slow. Derives the keys of both mechanisms, with new salts. */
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
     * Slow. A failure takes as long as for a chosen password, so that the time does not reveal whether a user exists.
     *
     * @param password null if there is no such user, or it has no password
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

    /** Takes only the iterations of this password. */
    boolean matchesUnpadded(String text, Password password) {
        boolean matches = password.primary().matches(text);
        if (matches) {
            password.verified(quickHash(text));
        }
        return matches;
    }

    /** Whether this text has matched before. Takes microseconds; {@code password} may be null. */
    boolean matchedBefore(String text, Password password) {
        return MessageDigest.isEqual(quickHash(text), password == null ? null : password.quickHash());
    }

    private byte[] quickHash(String text) {
        return ScramKeys.hmac(ScramMechanism.SCRAM_SHA_256, quickKey, text);
    }
}
