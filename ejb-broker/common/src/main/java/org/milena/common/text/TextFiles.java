package org.milena.common.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decodes the content of a file that an operator has saved: UTF-8 or UTF-16, with or without a byte order mark. Every reader of such a file uses
 * this class. Line ends stay as they are, because the parsers of all formats accept CRLF.
 */
public final class TextFiles {

    private static final String BYTE_ORDER_MARK = "\ufeff";
    private static final byte[] UTF_8_MARK = BYTE_ORDER_MARK.getBytes(UTF_8);
    /** Text in UTF-8 or ISO-8859-1 never begins like this when it is read as UTF-16, and neither does a binary keystore. */
    private static final Pattern UTF_16_START = Pattern.compile("\ufeff|[\\t\\r\\n -~]");

    private TextFiles() {
    }

    /** The byte order of content that begins with a byte order mark or an ASCII character in UTF-16. */
    public static Optional<Charset> utf16(byte[] content) {
        if (content.length < 2) {
            return Optional.empty();
        }
        return Stream.of(UTF_16LE, UTF_16BE).filter(order -> UTF_16_START.matcher(new String(content, 0, 2, order)).matches()).findFirst();
    }

    /** Converts UTF-16 to UTF-8, and removes a byte order mark. Any other content is returned as it is. */
    public static byte[] toUtf8(byte[] content) {
        byte[] bytes = utf16(content).map(order -> new String(content, order).getBytes(UTF_8)).orElse(content);
        int length = UTF_8_MARK.length;
        boolean marked = bytes.length >= length && Arrays.equals(bytes, 0, length, UTF_8_MARK, 0, length);
        return marked ? Arrays.copyOfRange(bytes, length, bytes.length) : bytes;
    }

    /** The text, in which U+FFFD replaces bytes of any other encoding. */
    public static String decode(byte[] content) {
        return new String(toUtf8(content), UTF_8);
    }

    /** The text, or empty if it has bytes of another encoding. */
    public static Optional<String> decodeExactly(byte[] content) {
        byte[] bytes = toUtf8(content);
        String text = new String(bytes, UTF_8);
        return Arrays.equals(text.getBytes(UTF_8), bytes) ? Optional.of(text) : Optional.empty();
    }

    /** The text. Content of any other encoding is read as ISO-8859-1, as Kafka reads its properties files. */
    public static String decodeOrLatin1(byte[] content) {
        return decodeExactly(content).orElseGet(() -> new String(toUtf8(content), ISO_8859_1));
    }
}
