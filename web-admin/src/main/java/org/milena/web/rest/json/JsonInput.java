package org.milena.web.rest.json;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.JsonValue.ValueType;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParserFactory;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.common.text.TextFiles;

/**
 * Strictly deserializes a JSON object into a Java record. Unknown fields and values of the wrong type are rejected, because ignoring a misspelled
 * name would silently change what the request does. A missing field and a JSON null both become null. The exception is a component of type
 * {@link JsonValue}, which receives {@link JsonValue#NULL} for a JSON null.
 */
public final class JsonInput {

    private static final JsonProvider PROVIDER = JsonProvider.provider();
    private static final JsonParserFactory PARSERS = PROVIDER.createParserFactory(Map.of());
    private static final JsonBuilderFactory BUILDERS = PROVIDER.createBuilderFactory(Map.of());

    private JsonInput() {
    }

    /**
     * @throws InvalidBodyException  if the body is not a JSON object
     * @throws InvalidFieldException if a field is unknown or invalid
     */
    public static <T> T read(byte[] json, Class<T> type) {
        byte[] body = TextFiles.toUtf8(json); // it may be a file that a Windows editor has saved
        if (body.length == 0) {
            throw new InvalidBodyException("The body is empty. It must be a JSON object");
        }
        if (!(parse(body) instanceof JsonObject object)) {
            throw new InvalidBodyException("The body must be a JSON object");
        }
        return type.cast(record("", object, type));
    }

    /**
     * Parses exactly one JSON value in UTF-8.
     *
     * @throws InvalidBodyException if the text is malformed, continues after the value, or has an object with duplicate field names
     */
    public static JsonValue parse(byte[] json) {
        try (JsonParser parser = PARSERS.createParser(new StringReader(decodeUtf8(json)))) {
            JsonValue value = parseValue(parser, parser.next());
            if (parser.hasNext()) {
                throw new InvalidBodyException("The body has unexpected content after the JSON value");
            }
            return value;
        } catch (JsonParsingException e) {
            throw new InvalidBodyException("The body is not valid JSON: syntax error at line " + e.getLocation().getLineNumber() + ", column "
                    + e.getLocation().getColumnNumber());
        } catch (InvalidBodyException e) {
            throw e;
        } catch (RuntimeException e) { // the parser has no specific exception for excessive nesting
            throw new InvalidBodyException("The body cannot be parsed as JSON: " + e.getMessage());
        }
    }

    private static String decodeUtf8(byte[] json) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString();
        } catch (CharacterCodingException e) {
            throw new InvalidBodyException("The body is not valid UTF-8");
        }
    }

    /** Like {@link JsonParser#getValue}, but rejects duplicate field names. The parser would silently keep only one of the values. */
    private static JsonValue parseValue(JsonParser parser, Event event) {
        if (event == Event.START_OBJECT) {
            JsonObjectBuilder object = BUILDERS.createObjectBuilder();
            Set<String> names = new HashSet<>();
            while (parser.next() != Event.END_OBJECT) {
                String name = parser.getString();
                if (!names.add(name)) {
                    throw new InvalidBodyException("The body contains the field " + name + " twice in one object");
                }
                object.add(name, parseValue(parser, parser.next()));
            }
            return object.build();
        } else if (event == Event.START_ARRAY) {
            JsonArrayBuilder array = BUILDERS.createArrayBuilder();
            for (Event next = parser.next(); next != Event.END_ARRAY; next = parser.next()) {
                array.add(parseValue(parser, next));
            }
            return array.build();
        }
        return parser.getValue();
    }

    private static Object record(String path, JsonObject object, Class<?> type) {
        RecordComponents components = RecordComponents.of(type);
        object.keySet().stream().filter(name -> !components.has(name)).findFirst().ifPresent(name -> {
            throw new InvalidFieldException(childPath(path, name), "is not a field of this object. Known fields: "
                    + components.all().stream().map(RecordComponent::getName).collect(Collectors.joining(", ")));
        });
        Object[] values = components.all().stream()
                .map(component -> convert(childPath(path, component.getName()), object.get(component.getName()), component.getGenericType()))
                .toArray();
        try {
            return components.create(values);
        } catch (InvalidFieldException e) {
            throw e.withParentPath(path);
        }
    }

    private static String childPath(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    /** Converts a JSON value to the Java type of a record component. {@code path} locates the value in the body, for error messages. */
    private static Object convert(String path, JsonValue json, Type type) {
        if (json == null || type == JsonValue.class) {
            return json;
        } else if (json.getValueType() == ValueType.NULL) {
            return null;
        } else if (type instanceof ParameterizedType generic) {
            Type elementType = generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
            return generic.getRawType() == List.class ? list(path, array(path, json), elementType) : stringMap(path, object(path, json));
        } else if (((Class<?>) type).isRecord()) {
            return record(path, object(path, json), (Class<?>) type);
        } else if (type == Boolean.class) {
            return bool(path, json);
        } else if (type == Integer.class) {
            return (int) number(path, json, Integer.MIN_VALUE, Integer.MAX_VALUE);
        } else if (type == Long.class) {
            return number(path, json, Long.MIN_VALUE, Long.MAX_VALUE);
        }
        return fromString(path, json, (Class<?>) type);
    }

    private static List<Object> list(String path, JsonArray array, Type elementType) {
        List<Object> values = new ArrayList<>(array.size());
        for (int i = 0; i < array.size(); i++) {
            Object value = convert(path + "[" + i + "]", array.get(i), elementType);
            if (value == null) {
                throw new InvalidFieldException(path + "[" + i + "]", "must not be null");
            }
            values.add(value);
        }
        return values;
    }

    /** Reads a map of configs. Numbers and booleans are converted to strings. */
    private static Map<String, String> stringMap(String path, JsonObject object) {
        Map<String, String> texts = new LinkedHashMap<>();
        object.forEach((name, value) -> texts.put(name, switch (value.getValueType()) {
            case NULL -> null;
            case STRING -> ((JsonString) value).getString();
            case NUMBER, TRUE, FALSE -> value.toString();
            case ARRAY, OBJECT -> throw new InvalidFieldException(childPath(path, name), "must be a string, a number, true, false or null");
        }));
        return texts;
    }

    private static JsonObject object(String path, JsonValue json) {
        if (json instanceof JsonObject object) {
            return object;
        }
        throw new InvalidFieldException(path, "must be an object");
    }

    private static JsonArray array(String path, JsonValue json) {
        if (json instanceof JsonArray array) {
            return array;
        }
        throw new InvalidFieldException(path, "must be an array");
    }

    private static boolean bool(String path, JsonValue json) {
        if (json.getValueType() == ValueType.TRUE || json.getValueType() == ValueType.FALSE) {
            return json.getValueType() == ValueType.TRUE;
        }
        throw new InvalidFieldException(path, "must be true or false");
    }

    private static long number(String path, JsonValue json, long min, long max) {
        try {
            long value = json instanceof JsonNumber number ? number.longValueExact() : Long.MIN_VALUE;
            if (json instanceof JsonNumber && value >= min && value <= max) {
                return value;
            }
        } catch (ArithmeticException e) {
            // a fraction or an overflow, which is reported below
        }
        throw new InvalidFieldException(path, "must be a " + (max == Long.MAX_VALUE ? 64 : 32) + "-bit integer");
    }

    private static Object fromString(String path, JsonValue json, Class<?> type) {
        if (!(json instanceof JsonString string)) {
            throw new InvalidFieldException(path, "must be a string");
        } else if (type == Instant.class) {
            return parseTimestamp(path, string.getString());
        } else if (type.isEnum()) {
            return EnumNames.find(type, string.getString())
                    .orElseThrow(() -> new InvalidFieldException(path, "must be one of: " + EnumNames.all(type)));
        }
        return string.getString();
    }

    /** @throws InvalidFieldException if the text is not an ISO 8601 timestamp */
    public static Instant parseTimestamp(String field, String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            throw new InvalidFieldException(field, "must be an ISO 8601 timestamp such as 2026-12-24T18:00:00Z");
        }
    }
}
