package org.milena.web.messages;

import jakarta.json.Json;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.records.content.Content;
import org.milena.records.content.ContentWriter;
import org.milena.records.content.Format;
import org.milena.records.content.JsonText;
import org.milena.records.content.PlainText;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/**
 * Converts record headers to and from editable text: lines of {@code name=value} or {@code name: value}, or a JSON object. Binary values are
 * {@code name=base64:AAE=} in lines and <code>{"base64": "AAE="}</code> in JSON; only JSON can express a null value or an unusual name. Parsing the
 * output of {@link #write} gives the same headers in the same order.
 */
public final class HeaderLines {

    private static final String BASE64 = "base64";
    private static final String BINARY_PREFIX = BASE64 + ":";
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}\\p{N}_$@./-]+");
    private static final Pattern LINE = Pattern.compile("([^=:]*)([=:])(.*)", Pattern.DOTALL);
    /** The maximum number of characters of the input that an error message quotes. */
    private static final int MAX_EXCERPT_LENGTH = 60;

    private HeaderLines() {
    }

    /** Formats the headers as lines if lines can express them, otherwise as JSON. */
    public static String write(List<Header> headers) {
        if (headers.stream().allMatch(header -> header.value() != null && PLAIN_NAME.matcher(header.name()).matches())) {
            return headers.stream().map(header -> header.name() + "=" + lineValue(header.value()) + "\n").collect(Collectors.joining());
        }
        return headers.stream().map(header -> "  " + quote(header.name()) + ": " + jsonValue(header.value()))
                .collect(Collectors.joining(",\n", "{\n", "\n}\n"));
    }

    private static String lineValue(byte[] bytes) {
        String text = editableText(bytes);
        boolean plain = text != null && text.equals(text.strip()) && text.indexOf('\n') < 0 && !text.startsWith(BINARY_PREFIX);
        return plain ? text : BINARY_PREFIX + Base64.getEncoder().encodeToString(bytes);
    }

    private static String jsonValue(byte[] bytes) {
        if (bytes == null) {
            return "null";
        }
        String text = editableText(bytes);
        return text != null ? quote(text) : "{" + quote(BASE64) + ": " + quote(Base64.getEncoder().encodeToString(bytes)) + "}";
    }

    /** Decodes a header value as text. Returns null for binary content. */
    private static String editableText(byte[] bytes) {
        Format format = ContentWriter.formatFor(bytes);
        return format == Format.TEXT || format == Format.JSON ? PlainText.decode(Content.of(bytes)) : null;
    }

    /** Returns the text as a JSON string. Invisible characters are escaped, because a text area would drop them. */
    private static String quote(String text) {
        return text.codePoints().mapToObj(c -> {
            String plain = Character.toString(c);
            return c == '"' || c == '\\' ? "\\" + plain : c < ' '
                    || !PlainText.escapeInvisible(plain).equals(plain) ? unicodeEscapes(plain) : plain;
        }).collect(Collectors.joining("", "\"", "\""));
    }

    private static String unicodeEscapes(String text) {
        return text.chars().mapToObj(unit -> String.format("\\u%04x", unit)).collect(Collectors.joining());
    }

    /** @throws InputException if the text is invalid or ambiguous; the message names the line or header */
    public static List<Header> read(String text) {
        if (text.strip().startsWith("{")) {
            return readJson(text);
        }
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).map(HeaderLines::readLine).toList();
    }

    private static Header readLine(String line) {
        if ("\"'[{".indexOf(line.charAt(0)) >= 0) {
            throw invalidHeader("quoted", line);
        }
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw invalidHeader("separator", line);
        }
        String name = parts.group(1).strip();
        String value = parts.group(3);
        if (name.isEmpty()) {
            throw invalidHeader("name", line);
        }
        // In "a:b=c" the name could be "a" or "a:b". A space after the colon resolves the ambiguity.
        if (parts.group(2).equals(":") && value.contains("=") && !Character.isWhitespace(value.charAt(0))) {
            throw invalidHeader("ambiguous", line);
        }
        value = value.strip();
        return new Header(name, value.startsWith(BINARY_PREFIX) ? base64(name, value.substring(BINARY_PREFIX.length())) : utf8(name, value));
    }

    /** Uses a streaming parser, so that duplicate names and the exact digits of numbers are preserved. */
    private static List<Header> readJson(String text) {
        String problem = JsonText.findError(text);
        if (problem != null) {
            throw new InputException(Texts.of("Messages", "headers.invalid.json", problem));
        }
        List<Header> headers = new ArrayList<>();
        try (JsonParser parser = Json.createParser(new StringReader(text))) {
            parser.next();
            while (parser.next() == Event.KEY_NAME) {
                String name = requireWellFormed(parser.getString(), parser.getString());
                headers.add(new Header(name, switch (parser.next()) {
                    case VALUE_NULL -> null;
                    case VALUE_STRING, VALUE_NUMBER -> utf8(name, parser.getString());
                    case VALUE_TRUE -> utf8(name, "true");
                    case VALUE_FALSE -> utf8(name, "false");
                    default -> binaryMember(name, parser);
                }));
            }
        }
        return headers;
    }

    private static byte[] binaryMember(String name, JsonParser parser) {
        if (parser.next() == Event.KEY_NAME && parser.getString().equals(BASE64) && parser.next() == Event.VALUE_STRING) {
            String encoded = parser.getString();
            if (parser.next() == Event.END_OBJECT) {
                return base64(name, encoded);
            }
        }
        throw invalidHeader("nested", name);
    }

    private static byte[] base64(String name, String encoded) {
        try {
            return ContentWriter.write(encoded, Format.BASE64);
        } catch (IllegalArgumentException e) {
            throw new InputException(Texts.of("Messages", "headers.invalid.base64", name, e.getMessage()));
        }
    }

    private static byte[] utf8(String name, String text) {
        return requireWellFormed(name, text).getBytes(StandardCharsets.UTF_8);
    }

    /** Rejects an unpaired surrogate. A JSON escape can denote one, and UTF-8 encoding would replace it by a question mark. */
    private static String requireWellFormed(String name, String text) {
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw invalidHeader("surrogate", name);
        }
        return text;
    }

    private static InputException invalidHeader(String cause, String text) {
        return new InputException(Texts.of("Messages", "headers.invalid." + cause, PlainText.abbreviate(text, MAX_EXCERPT_LENGTH, false)));
    }
}
