package org.milena.records.content;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonGeneratorFactory;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;

/** Detects, validates, parses, writes and indents JSON text. */
public final class JsonText {

    /** The maximum nesting depth. It exceeds that of any realistic document, and is small enough not to overflow the stack of any thread. */
    static final int MAX_DEPTH = 200;
    private static final String TOO_DEEP = "Nested more than " + MAX_DEPTH + " levels deep";
    /** Longer texts are not indented, because indentation can expand one character to about forty. */
    private static final int MAX_INDENTED_LENGTH = 1 << 18;

    static final JsonParserFactory PARSERS = Json.createParserFactory(Map.of());
    private static final JsonGeneratorFactory GENERATORS = Json.createGeneratorFactory(Map.of());

    private JsonText() {
    }

    /** Whether the text begins like a JSON object or array. Numbers and literals are valid JSON too, but are treated as plain text. */
    static boolean looksLikeJson(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!Character.isWhitespace(c)) {
                return c == '{' || c == '[';
            }
        }
        return false;
    }

    /** Returns a description of the first error and its position, or null if the text is valid JSON. */
    public static String findError(String text) {
        try (JsonParser parser = PARSERS.createParser(new StringReader(text))) {
            int depth = 0;
            while (parser.hasNext()) {
                JsonParser.Event event = parser.next();
                if (event == JsonParser.Event.START_OBJECT || event == JsonParser.Event.START_ARRAY) {
                    depth++;
                } else if (event == JsonParser.Event.END_OBJECT || event == JsonParser.Event.END_ARRAY) {
                    depth--;
                }
                if (depth > MAX_DEPTH) {
                    return TOO_DEEP;
                }
            }
            return null;
        } catch (JsonParsingException e) {
            return JsonErrors.describe(e);
        } catch (JsonException | NoSuchElementException e) {
            return e.getMessage();
        }
    }

    /**
     * Parses an object into a map, an array into a list, and other values into strings, booleans, longs, doubles and null.
     *
     * @throws JsonException if the text is not valid JSON or is nested too deeply
     */
    static Object parse(String text) {
        try (JsonParser parser = PARSERS.createParser(new StringReader(text))) {
            Object value = value(parser, parser.next(), 0);
            if (parser.hasNext()) {
                throw new JsonException("Unexpected text after the JSON value");
            }
            return value;
        } catch (NoSuchElementException e) {
            throw new JsonException(e.getMessage(), e);
        }
    }

    private static Object value(JsonParser parser, JsonParser.Event event, int depth) {
        if (depth > MAX_DEPTH) {
            throw new JsonException(TOO_DEEP);
        }
        switch (event) {
            case START_OBJECT:
                Map<String, Object> object = new LinkedHashMap<>();
                while (parser.next() != JsonParser.Event.END_OBJECT) {
                    String name = parser.getString();
                    object.put(name, value(parser, parser.next(), depth + 1));
                }
                return object;
            case START_ARRAY:
                List<Object> array = new ArrayList<>();
                for (JsonParser.Event next = parser.next(); next != JsonParser.Event.END_ARRAY; next = parser.next()) {
                    array.add(value(parser, next, depth + 1));
                }
                return array;
            case VALUE_STRING:
                return parser.getString();
            case VALUE_NUMBER:
                return number(parser.getString());
            case VALUE_TRUE:
                return true;
            case VALUE_FALSE:
                return false;
            default:
                return null;
        }
    }

    private static Object number(String digits) {
        if (digits.length() < 20 && digits.chars().allMatch(c -> c == '-' || c >= '0' && c <= '9')) {
            try {
                return Long.valueOf(digits);
            } catch (NumberFormatException e) {
                return Double.valueOf(digits);
            }
        }
        return Double.valueOf(digits);
    }

    /** Writes a value as JSON. Supports the types that {@link #parse} returns, {@code BigDecimal}, and byte arrays, which are written in base64. */
    public static String write(Object value) {
        StringWriter out = new StringWriter();
        try (JsonGenerator generator = GENERATORS.createGenerator(out)) {
            write(generator, value);
        }
        return out.toString();
    }

    private static void write(JsonGenerator out, Object value) {
        if (value == null) {
            out.writeNull();
        } else if (value instanceof Map<?, ?> map) {
            out.writeStartObject();
            map.forEach((name, member) -> {
                out.writeKey(String.valueOf(name));
                write(out, member);
            });
            out.writeEnd();
        } else if (value instanceof List<?> list) {
            out.writeStartArray();
            list.forEach(element -> write(out, element));
            out.writeEnd();
        } else if (value instanceof Boolean flag) {
            out.write(flag);
        } else if (value instanceof Long number) {
            out.write(number);
        } else if (value instanceof BigDecimal number) {
            out.write(number);
        } else if (value instanceof Double number && Double.isFinite(number)) {
            out.write(number);
        } else if (value instanceof byte[] bytes) {
            out.write(Base64.getEncoder().encodeToString(bytes));
        } else {
            out.write(value.toString());
        }
    }

    /** Indents valid JSON. Only whitespace changes: numbers, escapes, the order of members and duplicate members are preserved. */
    static String indent(String json) {
        if (json.length() > MAX_INDENTED_LENGTH) {
            return json;
        }
        StringBuilder out = new StringBuilder(json.length() + json.length() / 4);
        int depth = 0;
        boolean quoted = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (quoted) {
                out.append(c);
                if (c == '\\') {
                    out.append(json.charAt(++i));
                }
                quoted = c != '"';
            } else if (c == '{' || c == '[') {
                int next = skipWhitespace(json, i + 1);
                if (json.charAt(next) == c + 2) { // An empty object or array: in ASCII, each closing bracket is two after its opening one.
                    out.append(c).append(json.charAt(next));
                    i = next;
                } else {
                    newLine(out.append(c), ++depth);
                }
            } else if (c == '}' || c == ']') {
                newLine(out, --depth);
                out.append(c);
            } else if (c == ',') {
                newLine(out.append(c), depth);
            } else if (c == ':') {
                out.append(": ");
            } else if (!Character.isWhitespace(c)) {
                quoted = c == '"';
                out.append(c);
            }
        }
        return out.toString();
    }

    private static int skipWhitespace(String json, int from) {
        int i = from;
        while (Character.isWhitespace(json.charAt(i))) {
            i++;
        }
        return i;
    }

    /** Starts an indented line. The indentation stops growing at depth 20. */
    private static void newLine(StringBuilder out, int depth) {
        out.append('\n').append("  ".repeat(Math.min(depth, 20)));
    }
}
