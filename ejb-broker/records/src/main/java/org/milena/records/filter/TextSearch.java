package org.milena.records.filter;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.HexFormat;
import org.milena.records.content.Format;
import org.milena.records.content.JsonEscapes;
import org.milena.records.content.PlainText;

/**
 * Finds text as the console displays it, regardless of case, Unicode normalization, JSON escapes and JSON indentation. A search may scan gigabytes,
 * so plain ASCII content is compared as bytes, and only other content is decoded.
 */
final class TextSearch {

    private static final String JSON_PUNCTUATION = "{}[]:,";
    private static final int MAX_COMBINING_MARKS = 30;

    /** The search text in UTF-8, with ASCII letters in lower case. */
    private final byte[] lowerCaseUtf8;
    /** The search text after {@link #fold}. */
    private final String folded;
    /** Like {@link #folded}, but with JSON escapes in the search text decoded. */
    private final String unescaped;
    /** Whether the search text is printable ASCII without spaces, backslashes or JSON punctuation, so that it can be compared as bytes. */
    private final boolean plain;
    /** The bytes that the search text denotes if it is read as hex digits; empty if it is not hex. */
    private final byte[] hex;
    /** The search text encoded as a big-endian Long; null if it is not such a number. */
    private final byte[] asLong;
    /** The search text encoded as a big-endian Integer; null if it is not such a number. */
    private final byte[] asInteger;

    /** @param text not blank */
    TextSearch(String text) {
        lowerCaseUtf8 = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < lowerCaseUtf8.length; i++) {
            lowerCaseUtf8[i] = lower(lowerCaseUtf8[i]);
        }
        folded = fold(PlainText.escapeInvisible(text));
        unescaped = fold(PlainText.escapeInvisible(JsonEscapes.decodeAll(text)));
        plain = text.chars().allMatch(c -> c > ' ' && c < 0x7f && c != '\\' && JSON_PUNCTUATION.indexOf(c) < 0);
        String digits = text.replace(" ", "");
        hex = digits.length() % 2 == 0 && digits.chars().allMatch(HexFormat::isHexDigit) ? HexFormat.of().parseHex(digits) : new byte[0];
        Long number = number(text);
        asLong = number == null ? null : ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        asInteger = number == null || number != number.intValue() ? null : ByteBuffer.allocate(Integer.BYTES).putInt(number.intValue()).array();
    }

    private static Long number(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /**
     * Whether the bytes contain the text in UTF-8, or equal the text encoded as a Long or an Integer. Numbers are compared here because a binary
     * number may happen to be readable as text, and would then not be decoded as a number.
     */
    boolean isInBytes(byte[] bytes) {
        byte first = lowerCaseUtf8[0];
        for (int from = 0; from <= bytes.length - lowerCaseUtf8.length; from++) {
            if (lower(bytes[from]) == first && matchesAt(bytes, from)) {
                return true;
            }
        }
        return Arrays.equals(bytes, asLong) || Arrays.equals(bytes, asInteger);
    }

    private boolean matchesAt(byte[] bytes, int from) {
        for (int i = 1; i < lowerCaseUtf8.length; i++) {
            if (lower(bytes[from + i]) != lowerCaseUtf8[i]) {
                return false;
            }
        }
        return true;
    }

    private static byte lower(byte b) {
        return b >= 'A' && b <= 'Z' ? (byte) (b + 32) : b;
    }

    /** Whether the displayed form may contain the text although the bytes do not. */
    boolean needsDecoding(byte[] bytes, Format format) {
        if (!plain || format != Format.AUTO && format != Format.TEXT && format != Format.JSON) {
            return true;
        }
        for (byte b : bytes) {
            if (b < ' ' && b != '\n' && b != '\r' && b != '\t' || b == '\\' || b == 0x7f) { // non-ASCII bytes are negative
                return true;
            }
        }
        return false;
    }

    /** Returns whether decoded content contains the search text, once both are in their displayed form and folded by {@link #fold}. */
    boolean isInText(String text) {
        String displayed = fold(PlainText.escapeInvisible(JsonEscapes.decodeAll(text)));
        return displayed.contains(folded) || !unescaped.isEmpty() && displayed.contains(unescaped);
    }

    /** Returns whether the search text consists of hex digits, and the bytes contain the byte sequence that those digits denote. */
    boolean isInHexOf(byte[] bytes) {
        for (int from = 0; hex.length > 0 && from <= bytes.length - hex.length; from++) {
            if (bytes[from] == hex[0] && Arrays.equals(bytes, from, from + hex.length, hex, 0, hex.length)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the form in which texts are compared: case-folded, in Unicode NFC, with single spaces and no spaces next to JSON punctuation. */
    static String fold(String text) {
        StringBuilder out = new StringBuilder(text.length());
        boolean space = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isWhitespace(c) || Character.isSpaceChar(c)) {
                space = true;
                continue;
            }
            if (space && !out.isEmpty() && JSON_PUNCTUATION.indexOf(c) < 0 && JSON_PUNCTUATION.indexOf(out.charAt(out.length() - 1)) < 0) {
                out.append(' ');
            }
            space = false;
            out.append(c);
        }
        StringBuilder lower = new StringBuilder(out.length());
        // Per character, because String's own conversions depend on the context and take quadratic time for some letters.
        out.codePoints().map(c -> Character.toLowerCase(Character.toUpperCase(c))).forEach(lower::appendCodePoint);
        String cased = lower.toString().replace("ß", "ss");
        return hasLongRunOfMarks(cased) ? cased : Normalizer.normalize(cased, Normalizer.Form.NFC);
    }

    /** Detects text that must not be normalized: normalizing a run of combining marks takes quadratic time, and no natural text has a long run. */
    private static boolean hasLongRunOfMarks(String text) {
        int run = 0;
        for (int i = 0; i < text.length() && run <= MAX_COMBINING_MARKS; i = text.offsetByCodePoints(i, 1)) {
            int type = Character.getType(text.codePointAt(i));
            run = type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK ? run + 1 : 0;
        }
        return run > MAX_COMBINING_MARKS;
    }
}
