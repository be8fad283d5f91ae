package org.milena.broker.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Converts between text and the garbled form that results when each of its UTF-8 bytes is read as one character. */
public final class Utf8 {

    /** The high byte of a character that results from casting a negative {@code byte} to {@code char}. */
    private static final int SIGN_EXTENSION = 0xff00;

    private Utf8() {
    }

    /** Returns the text, or nothing if the bytes are not valid UTF-8. */
    public static Optional<String> decode(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Returns the UTF-8 bytes of the text, read as ISO-8859-1. ASCII text is unchanged. */
    public static String asLatin1(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Returns the UTF-8 bytes of the text, each cast to a {@code char}. ASCII text is unchanged. */
    public static String asSignExtended(String text) {
        StringBuilder garbled = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            garbled.append((char) each);
        }
        return garbled.toString();
    }

    /**
     * Decodes an HTTP header value, which application servers report with one character per byte. Bytes that are not valid UTF-8 are read as
     * ISO-8859-1, and a value that is already decoded is returned unchanged.
     */
    public static String ofHeader(String value) {
        byte[] bytes = new byte[value.length()];
        for (int i = 0; i < bytes.length; i++) {
            char each = value.charAt(i);
            if (each > 0xff && each < (SIGN_EXTENSION | 0x80)) {
                return value;
            }
            bytes[i] = (byte) each;
        }
        return decode(bytes).orElseGet(() -> new String(bytes, StandardCharsets.ISO_8859_1));
    }
}
