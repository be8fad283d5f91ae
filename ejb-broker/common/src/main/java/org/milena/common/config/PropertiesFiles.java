package org.milena.common.config;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.milena.common.text.TextFiles;

/**
 * Parses properties files as editors save them: in the encodings of {@link TextFiles}, and with the invisible characters that text copied from
 * a web page has around keys and values. A key or value that really begins or ends with such a character must write it as a Unicode escape.
 */
public final class PropertiesFiles {

    private static final char REPLACEMENT = '\ufffd';
    /** No-break spaces, the ideographic space, zero-width characters, direction marks and the byte order mark. */
    private static final String INVISIBLE = "[\\u00a0\\u2007\\u202f\\u3000\\u200b-\\u200f\\u2060\\ufeff]";
    private static final String PADDING = "(?:[ \\t]*+" + INVISIBLE + "++)++[ \\t]*+";
    private static final Pattern AT_LINE_ENDS = Pattern.compile("(?m)^" + PADDING + "|" + PADDING + "$");
    private static final Pattern AT_SEPARATOR = Pattern.compile("(?m)^([ \\t]*+[\\w.-]++)(?:" + PADDING + ")?[ \\t]*+([=:])(?:" + PADDING + ")?");

    private PropertiesFiles() {
    }

    /** An assignment, and the number of its first line. The text of an entry omits the value, which may be a secret. */
    public record Entry(String key, String value, int line) {

        @Override
        public String toString() {
            return key + " in line " + line;
        }
    }

    /**
     * Parses a file that the broker wrote and an operator may have edited. Bytes that are not valid UTF-8 are read as ISO-8859-1, as Kafka does.
     *
     * @throws IllegalArgumentException if a Unicode escape is malformed
     */
    public static Properties parse(byte[] bytes) throws IOException {
        return load(withoutPadding(TextFiles.decodeOrLatin1(bytes)));
    }

    /** The values of {@link #strictEntries}. The last entry of a key counts. */
    public static Properties parseStrictly(byte[] bytes) throws IOException {
        Properties properties = new Properties();
        strictEntries(bytes).forEach(entry -> properties.setProperty(entry.key(), entry.value()));
        return properties;
    }

    /**
     * Parses a file that an operator wrote. An unknown encoding is tolerated in comments only, because a guess could change a password or a path.
     *
     * @throws IOException if the encoding is unknown or an escape is malformed; the message names the line, never a value
     */
    public static List<Entry> strictEntries(byte[] bytes) throws IOException {
        List<Entry> entries = entries(TextFiles.decode(bytes));
        if (TextFiles.decodeExactly(bytes).isEmpty()) {
            for (Entry entry : entries) {
                if ((entry.key() + entry.value()).indexOf(REPLACEMENT) >= 0) {
                    throw new IOException("Line " + entry.line() + ": The entry " + entry.key() + " is not valid UTF-8. Save the file as UTF-8");
                }
            }
        }
        return entries;
    }

    /**
     * Returns the entries in the order of the text, including those that a later one overrides.
     *
     * @throws IOException if the text has a NUL character or a malformed escape; the message names the line, never a value
     */
    public static List<Entry> entries(String text) throws IOException {
        int nul = text.indexOf(0);
        if (nul >= 0) {
            throw new IOException("Line " + text.substring(0, nul + 1).lines().count()
                    + " contains a NUL character, which suggests UTF-16 or UTF-32 text. Save the whole file as UTF-8");
        }
        List<Entry> entries = new ArrayList<>();
        int number = 1;
        for (String line : logicalLines(withoutPadding(text))) {
            try {
                Properties single = load(line);
                for (String key : single.stringPropertyNames()) {
                    entries.add(new Entry(key, single.getProperty(key), number));
                }
            } catch (IllegalArgumentException e) {
                throw new IOException("Line " + number + " has a backslash and a u that begin no Unicode escape. Double each backslash", e);
            }
            number += (int) line.lines().count();
        }
        return entries;
    }

    /** Splits a text into comments and entries, each with its line ends. An odd number of backslashes continues an entry in the next line. */
    public static List<String> logicalLines(String text) {
        List<String> lines = new ArrayList<>();
        StringBuilder current = new StringBuilder();
        for (String line : text.split("(?<=\n)|(?<=\r)(?!\n)")) {
            boolean comment = current.isEmpty() && line.matches("(?s)\\s*[#!].*");
            current.append(line);
            if (comment || !line.replace("\\\\", "").matches("(?s).*\\\\[\r\n]+")) {
                lines.add(current.toString());
                current.setLength(0);
            }
        }
        lines.add(current.toString());
        return lines;
    }

    private static String withoutPadding(String text) {
        return AT_SEPARATOR.matcher(AT_LINE_ENDS.matcher(text).replaceAll("")).replaceAll("$1$2");
    }

    private static Properties load(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        return properties;
    }
}
