package org.milena.broker.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes hashes of passwords, and compares. A hash says how it was made, so that later ones can be made in another way:
 * {@code PBKDF2WithHmacSHA512:iterations:salt:hash}.
 *
 * <p>Who has shown the right password once is known by a quicker hash from then on, whose key is this process' own: scripts log in with each request.
 */
final class Passwords {

    private static final String ALGORITHM = "PBKDF2WithHmacSHA512";
    private static final String QUICK = "HmacSHA256";
    private static final int SALT_BYTES = 16;
    private static final int HASH_BITS = 512;
    /** What OWASP recommends for this algorithm. */
    private static final int ITERATIONS = 210_000;

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec quickKey = new SecretKeySpec(bytes(32), QUICK);
    /** By the slow hash. */
    private final Map<String, byte[]> shown = new ConcurrentHashMap<>();
    private final int iterations;
    /** Of a password that nobody has. */
    private final String nobodys;

    Passwords() {
        this(ITERATIONS);
    }

    Passwords(int iterations) {
        this.iterations = iterations;
        this.nobodys = ALGORITHM + ":" + iterations + ":" + text(bytes(SALT_BYTES)) + ":" + text(bytes(HASH_BITS / 8));
    }

    String hash(String password) {
        byte[] salt = bytes(SALT_BYTES);
        return ALGORITHM + ":" + iterations + ":" + text(salt) + ":" + text(derive(password, salt, iterations));
    }

    /** @param hash null when there is no such user, or none with a password: that takes as long to find out */
    boolean matches(String password, String hash) {
        String asked = hash == null ? nobodys : hash;
        if (matchedBefore(password, asked)) {
            return true;
        }
        String[] parts = asked.split(":");
        boolean right = MessageDigest.isEqual(derive(password, bytes(parts[2]), Integer.parseInt(parts[1])), bytes(parts[3]));
        if (right) {
            shown.put(asked, quick(password, asked));
        }
        return right;
    }

    /** Whether {@link #matches} has already accepted this password for this hash, which may be null. Computes only the quick hash. */
    boolean matchedBefore(String password, String hash) {
        String asked = hash == null ? nobodys : hash;
        return MessageDigest.isEqual(quick(password, asked), shown.get(asked));
    }

    /** The hash is nobody's any more. */
    void forget(String hash) {
        if (hash != null) {
            shown.remove(hash);
        }
    }

    private byte[] derive(String password, byte[] salt, int rounds) {
        PBEKeySpec key = new PBEKeySpec(password.toCharArray(), salt, rounds, HASH_BITS);
        try {
            return SecretKeyFactory.getInstance(ALGORITHM).generateSecret(key).getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Each Java has " + ALGORITHM, e);
        } finally {
            key.clearPassword();
        }
    }

    private byte[] quick(String password, String hash) {
        try {
            Mac mac = Mac.getInstance(QUICK);
            mac.init(quickKey);
            mac.update(hash.getBytes(StandardCharsets.UTF_8));
            return mac.doFinal(password.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Each Java has " + QUICK, e);
        }
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] bytes(String text) {
        return Base64.getDecoder().decode(text);
    }

    private static String text(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
