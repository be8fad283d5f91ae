package org.milena.service;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Parses {@code milena.properties} with the broker's rules, whose classes a service cannot load: UTF-8, or UTF-16 with a byte order mark, and
 * without the invisible characters that text copied from a web page has around keys and values.
 */
final class SettingsFile {

    private static final char REPLACEMENT = '\ufffd';
    private static final String PADDING = "(?:[ \\t]*+[\\u00a0\\u2007\\u202f\\u3000\\u200b-\\u200f\\u2060\\ufeff]++)++[ \\t]*+";
    private static final Pattern AT_LINE_ENDS = Pattern.compile("(?m)^" + PADDING + "|" + PADDING + "$");
    private static final Pattern AT_SEPARATOR = Pattern.compile("(?m)^([ \\t]*+[\\w.-]++)(?:" + PADDING + ")?[ \\t]*+([=:])(?:" + PADDING + ")?");

    private SettingsFile() {
    }

    /** @throws IOException if the encoding is unknown; the message never contains a value */
    static Map<String, String> parse(byte[] bytes) throws IOException {
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
        boolean utf16 = mark == 0xfeff || mark == 0xfffe;
        String text = new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        if (text.indexOf(0) >= 0) {
            throw new IOException("It contains a NUL character, which suggests UTF-16 or UTF-32 text. Save the whole file as UTF-8");
        }
        Properties properties = new Properties();
        properties.load(new StringReader(AT_SEPARATOR.matcher(AT_LINE_ENDS.matcher(text).replaceAll("")).replaceAll("$1$2")));
        Map<String, String> values = new HashMap<>();
        for (String key : properties.stringPropertyNames()) {
            if ((key + properties.getProperty(key)).indexOf(REPLACEMENT) >= 0) {
                throw new IOException("The entry " + key + " is not valid UTF-8. Save the file as UTF-8");
            }
            values.put(key, properties.getProperty(key));
        }
        return values;
    }
}
