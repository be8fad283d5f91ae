package org.milena.common.config;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Parses properties files as editors save them: in UTF-8 or UTF-16 with a byte order mark, and with the invisible characters that text copied from
 * a web page has around keys and values. A key or value that really begins or ends with such a character must write it as a Unicode escape.
 */
public final class PropertiesFiles {

    private static final char BYTE_ORDER_MARK = '\ufeff';
    private static final char REPLACEMENT = '\ufffd';
    /** No-break spaces, the ideographic space, zero-width characters, direction marks and the byte order mark. */
    private static final String INVISIBLE = "[\\u00a0\\u2007\\u202f\\u3000\\u200b-\\u200f\\u2060\\ufeff]";
    private static final String PADDING = "(?:[ \\t]*+" + INVISIBLE + "++)++[ \\t]*+";
    private static final Pattern AT_LINE_ENDS = Pattern.compile("(?m)^" + PADDING + "|" + PADDING + "$");
    private static final Pattern AT_SEPARATOR = Pattern.compile("(?m)^([ \\t]*+[\\w.-]++)(?:" + PADDING + ")?[ \\t]*+([=:])(?:" + PADDING + ")?");

    private PropertiesFiles() {
    }

    /**
     * Parses a file that the broker wrote and an operator may have edited. Bytes that are not valid UTF-8 are read as ISO-8859-1, as Kafka does.
     *
     * @throws IllegalArgumentException if a Unicode escape is malformed
     */
    public static Properties parse(byte[] bytes) throws IOException {
        return load(decode(bytes).orElseGet(() -> new String(bytes, StandardCharsets.ISO_8859_1)));
    }

    /**
     * Parses a file that an operator wrote. An unknown encoding is tolerated in comments only, because a guess could change a password or a path.
     *
     * @throws IOException              if the encoding is unknown; the message names the line or key, never a value
     * @throws IllegalArgumentException if a Unicode escape is malformed
     */
    public static Properties parseStrictly(byte[] bytes) throws IOException {
        Optional<String> decoded = decode(bytes);
        String text = decoded.orElseGet(() -> new String(bytes, StandardCharsets.UTF_8));
        int nul = text.indexOf(0);
        if (nul >= 0) {
            throw new IOException("Line " + text.substring(0, nul + 1).lines().count()
                    + " contains a NUL character, which suggests UTF-16 or UTF-32 text. Save the whole file as UTF-8");
        }
        Properties properties = load(text);
        if (decoded.isEmpty()) {
            for (String key : properties.stringPropertyNames()) {
                if ((key + properties.getProperty(key)).indexOf(REPLACEMENT) >= 0) {
                    throw new IOException("The entry " + key + " is not valid UTF-8. Save the file as UTF-8");
                }
            }
        }
        return properties;
    }

    private static Optional<String> decode(byte[] bytes) {
        for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            byte[] mark = String.valueOf(BYTE_ORDER_MARK).getBytes(charset);
            if (bytes.length >= mark.length && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length)) {
                return Optional.of(new String(bytes, charset));
            }
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes) ? Optional.of(text) : Optional.empty();
    }

    private static Properties load(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(AT_SEPARATOR.matcher(AT_LINE_ENDS.matcher(text).replaceAll("")).replaceAll("$1$2")));
        return properties;
    }
}
