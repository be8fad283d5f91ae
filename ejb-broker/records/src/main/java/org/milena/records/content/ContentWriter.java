package org.milena.records.content;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Pattern;

/** Encodes text that a user has entered as bytes, and converts bytes to text that can be edited in a browser without loss. */
public final class ContentWriter {

    static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    /** A number with commas as thousands separators, such as 1,234,567. */
    private static final Pattern GROUPED_DIGITS = Pattern.compile("[+-]?[1-9]\\d{0,2}(,\\d{3}){1,6}");

    private ContentWriter() {
    }

    /**
     * Encodes text. CR LF, which a browser sends for every line break, becomes LF.
     *
     * @throws IllegalArgumentException if the text is not valid in that format; the message gives the cause
     */
    public static byte[] write(String input, Format format) {
        String text = input.replace("\r\n", "\n");
        return switch (format) {
            case JSON -> json(text);
            case HEX -> hex(text);
            case BASE64 -> base64(text);
            case LONG -> ByteBuffer.allocate(Long.BYTES).putLong(number(text, Long.MIN_VALUE, Long.MAX_VALUE)).array();
            case INTEGER -> ByteBuffer.allocate(Integer.BYTES).putInt((int) number(text, Integer.MIN_VALUE, Integer.MAX_VALUE)).array();
            case UUID -> uuid(text.strip());
            default -> text.getBytes(StandardCharsets.UTF_8);
        };
    }

    private static byte[] json(String text) {
        String problem = JsonText.findError(text);
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static long number(String text, long min, long max) {
        String expected = "expected a whole number from " + min + " to " + max;
        try {
            String digits = text.strip();
            long number = Long.parseLong(GROUPED_DIGITS.matcher(digits).matches() ? digits.replace(",", "") : digits);
            if (number < min || number > max) {
                throw new IllegalArgumentException(expected);
            }
            return number;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(expected, e);
        }
    }

    /** Encodes a UUID in lower case, as Kafka's UUIDSerializer does. In upper case it would be a different key and could map to another partition. */
    private static byte[] uuid(String text) {
        if (!UUID.matcher(text).matches()) {
            throw new IllegalArgumentException("expected 36 characters such as 123e4567-e89b-42d3-a456-426614174000");
        }
        return text.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] base64(String text) {
        String encoded = withoutWhitespace(text);
        try {
            return Base64.getDecoder().decode(encoded);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("expected groups of four characters, with = only as padding at the end", e);
        }
    }

    /** Removes whitespace from base64 text, and throws {@link IllegalArgumentException} for any other character that base64 does not use. */
    private static String withoutWhitespace(String text) {
        text.codePoints().filter(c -> !Character.isWhitespace(c) && !(c < 128 && Character.isLetterOrDigit(c)) && "+/=".indexOf(c) < 0).findFirst()
                .ifPresent(c -> {
                    throw new IllegalArgumentException("unexpected character " + Character.toString(c) + " at position " + (text.indexOf(c) + 1));
                });
        return text.replaceAll("\\s", "");
    }

    private static byte[] hex(String text) {
        String digits = text.replaceAll("\\s", "");
        if (digits.length() % 2 != 0) {
            throw new IllegalArgumentException("expected two digits per byte, but found " + digits.length());
        }
        byte[] bytes = new byte[digits.length() / 2];
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.charAt(i) < 128 ? Character.digit(digits.charAt(i), 16) : -1;
            if (digit < 0) {
                throw new IllegalArgumentException(digits.charAt(i) + " is not a hex digit");
            }
            bytes[i / 2] = (byte) (bytes[i / 2] << 4 | digit);
        }
        return bytes;
    }

    /**
     * Returns the most readable format in which the bytes can be edited in an HTML text area without loss. A text area drops control characters, CR
     * and a leading line break, so text that contains them is edited as base64.
     */
    public static Format formatFor(byte[] bytes) {
        String text = bytes == null ? "" : PlainText.decode(Content.of(bytes));
        if (text == null || !PlainText.isReadable(text)) {
            return bytes.length == Long.BYTES ? Format.LONG : bytes.length == Integer.BYTES ? Format.INTEGER : Format.BASE64;
        }
        if (!PlainText.escapeInvisible(text).equals(text) || text.indexOf('\r') >= 0 || text.startsWith("\n")) {
            return Format.BASE64;
        }
        return JsonText.looksLikeJson(text) && JsonText.findError(text) == null ? Format.JSON : Format.TEXT;
    }

    /** Converts bytes to editable text, from which {@link #write} restores them. {@code format} must be the result of {@link #formatFor}. */
    public static String editableText(byte[] bytes, Format format) {
        return bytes == null ? "" : new ContentReader(null).originalText(Content.of(bytes), format);
    }
}
