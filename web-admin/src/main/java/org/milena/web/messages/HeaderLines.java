package org.milena.web.messages;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.records.content.ContentWriter;
import org.milena.records.content.Format;

/**
 * Headers as lines that a user can change: {@code name=value}, {@code name=base64:AAE=} for what is no text, and the name alone for a header without
 * a value. No header is changed on its way there and back.
 */
public final class HeaderLines {

    private static final String BINARY = "base64:";
    /** Letters that can't stand in a name as they are, and what they are written as. */
    private static final String[][] CODES = {{"%", "%25"}, {"=", "%3D"}, {"\n", "%0A"}, {"\r", "%0D"}};

    private HeaderLines() {
    }

    public static String write(List<Header> headers) {
        StringBuilder lines = new StringBuilder();
        for (Header header : headers) {
            String name = header.name();
            for (String[] code : CODES) {
                name = name.replace(code[0], code[1]);
            }
            lines.append(name).append(header.value() == null ? "" : "=" + value(header.value())).append('\n');
        }
        return lines.toString();
    }

    private static String value(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean plain = ContentWriter.formatFor(bytes) != Format.BASE64 && text.equals(text.strip()) && text.indexOf('\n') < 0
                && !text.startsWith(BINARY);
        return plain ? text : BINARY + Base64.getEncoder().encodeToString(bytes);
    }

    /** @throws IllegalArgumentException a line says no header; the message says which */
    public static List<Header> read(String lines) {
        List<Header> headers = new ArrayList<>();
        for (String line : lines.lines().map(String::strip).filter(line -> !line.isEmpty()).toList()) {
            int equals = line.indexOf('=');
            String name = equals < 0 ? line : line.substring(0, equals).strip();
            if (name.isEmpty()) {
                throw new IllegalArgumentException("A header needs a name: " + line);
            }
            for (int i = CODES.length - 1; i >= 0; i--) {
                name = name.replace(CODES[i][1], CODES[i][0]);
            }
            String value = equals < 0 ? null : line.substring(equals + 1).strip();
            headers.add(new Header(name, value == null ? null : value.startsWith(BINARY)
                    ? ContentWriter.write(value.substring(BINARY.length()), Format.BASE64) : value.getBytes(StandardCharsets.UTF_8)));
        }
        return headers;
    }
}
