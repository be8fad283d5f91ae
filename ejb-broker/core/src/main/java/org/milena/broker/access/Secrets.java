package org.milena.broker.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/** Generates and hashes random secrets: tokens, generated passwords and salts. */
final class Secrets {

    /** Every API token begins with this prefix, so that a secret scanner can find tokens that were committed to a repository. */
    private static final String TOKEN_PREFIX = "milena_";
    private static final int TOKEN_BYTES = 32;
    /** The prefix plus the random bytes in unpadded Base64, which takes 4 characters for every 3 bytes, rounded up. */
    private static final int TOKEN_LENGTH = TOKEN_PREFIX.length() + (TOKEN_BYTES * 4 + 2) / 3;
    /** Omits characters that are easily confused. */
    private static final String PASSWORD_ALPHABET = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";
    private static final int PASSWORD_LENGTH = 20;

    private static final SecureRandom RANDOM = new SecureRandom();

    private Secrets() {
    }

    static String newToken() {
        return TOKEN_PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(randomBytes(TOKEN_BYTES));
    }

    static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    static long randomId() {
        return RANDOM.nextLong();
    }

    /** Whether the text has both the prefix and the length of a token. Use it where the text may be a password that begins with the prefix. */
    static boolean isWholeToken(String text) {
        return hasTokenPrefix(text) && text.length() == TOKEN_LENGTH;
    }

    /** Checks only the prefix, and not whether the text is a complete or valid token. */
    static boolean hasTokenPrefix(String text) {
        return text.startsWith(TOKEN_PREFIX);
    }

    /** Returns the hash under which a token is stored. A fast, unsalted hash is sufficient, because a token is too random to be guessed. */
    static String hash(String token) {
        return HexFormat.of().formatHex(digest(token));
    }

    static byte[] digest(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JVM lacks SHA-256", e);
        }
    }

    static String newPassword() {
        return RANDOM.ints(PASSWORD_LENGTH, 0, PASSWORD_ALPHABET.length())
                .collect(StringBuilder::new, (text, index) -> text.append(PASSWORD_ALPHABET.charAt(index)), StringBuilder::append).toString();
    }
}
