package org.milena.connector.schema;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.lang.reflect.Modifier;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.JsonValues;
import org.milena.schema.SchemaLimits;
import org.milena.schema.client.ResolvedSchema;
import org.milena.schema.json.ConnectJson;
import org.milena.schema.wire.SchemaFrame;

/**
 * Reads the payloads of JSON Schema as text, as JSON-P values or through JSON-B. JSON-B would bind any object to any class, so a schema that is one
 * of several record types must name the class in its title.
 */
final class JsonDecoder implements SchemaReader.Decoder {

    private final JsonParserFactory parsers = Json.createParserFactory(Map.of());
    private final List<Class<?>> types;
    private final Map<Class<?>, Function<String, Object>> bindings = new HashMap<>();

    JsonDecoder(List<Class<?>> types, Function<Class<?>, Function<String, Object>> json) {
        this.types = types.isEmpty() ? List.of(String.class) : types;
        for (Class<?> type : this.types) {
            if (type == String.class) {
                bindings.put(type, text -> text);
            } else {
                bindings.put(type, JsonValue.class.isAssignableFrom(type) ? text -> value(text, type) : json.apply(type));
            }
        }
    }

    @Override
    public SchemaReader.PayloadReader forWriter(ResolvedSchema writer, String subject) {
        JsonObject schema = JsonValues.parse(writer.text()) instanceof JsonObject object ? object : JsonValue.EMPTY_JSON_OBJECT;
        try {
            Class<?> type = select(schema, writer.entry().subject());
            Function<String, Object> binding = bindings.get(type);
            ConnectJson decimals = type == String.class ? null : ConnectJson.between(writer.text(), writer.text()).orElse(null);
            return frame -> binding.apply(decimals == null ? text(frame) : decimals.rewrite(text(frame)));
        } catch (InvalidPayloadException otherType) { // cached like a reader, so that the next such record costs no request
            return frame -> {
                throw otherType;
            };
        }
    }

    private Class<?> select(JsonObject schema, String subject) throws InvalidPayloadException {
        Class<?> first = types.get(0);
        if (types.size() == 1 && (first.getName().startsWith("java.") || Modifier.isAbstract(first.getModifiers()))) {
            return first; // text, a tree, or a supertype whose subtypes JSON-B selects
        }
        if (hasAlternatives(schema)) {
            throw new InvalidPayloadException("its schema allows several record types. Declare a JsonObject, or a supertype with @JsonbTypeInfo");
        }
        String title = schema.getString("title", "");
        boolean recordNameStrategy = subject != null && !subject.endsWith("-key") && !subject.endsWith("-value") && !title.isEmpty()
                && subject.endsWith(title);
        if (types.size() == 1 && !recordNameStrategy) {
            return first;
        }
        String name = title.substring(title.lastIndexOf('.') + 1).replaceAll("[ _-]", "");
        List<Class<?>> named = types.stream().filter(type -> type.getSimpleName().replace("_", "").equalsIgnoreCase(name)).toList();
        if (named.size() != 1) {
            throw new InvalidPayloadException("its schema has the title \"" + title + "\", which must name one of "
                    + types.stream().map(Class::getSimpleName).toList());
        }
        return named.get(0);
    }

    private static boolean hasAlternatives(JsonObject schema) {
        return !schema.containsKey("properties") && schema.getOrDefault("oneOf", schema.get("anyOf")) instanceof JsonArray branches
                && branches.stream().filter(branch -> branch instanceof JsonObject type
                        && (type.containsKey("$ref") || type.containsKey("properties") || type.containsKey("allOf"))).count() > 1;
    }

    private String text(SchemaFrame frame) throws InvalidPayloadException {
        try {
            String text = StandardCharsets.UTF_8.newDecoder().decode(frame.payload()).toString();
            requireOneValue(parsers, text);
            return text;
        } catch (CharacterCodingException e) {
            throw new InvalidPayloadException("it is not valid UTF-8");
        }
    }

    /** Readers of JSON-P and JSON-B ignore what follows the first value, and recurse as deeply as the data is nested. */
    static void requireOneValue(JsonParserFactory parsers, String text) throws InvalidPayloadException {
        // Parsson detects the end of its input only after an array or an object.
        try (JsonParser parser = parsers.createParser(new StringReader("[" + text + "]"))) {
            parser.next();
            int depth = 0;
            do {
                depth += switch (parser.next()) {
                    case START_ARRAY, START_OBJECT -> 1;
                    case END_ARRAY, END_OBJECT -> -1;
                    default -> 0;
                };
                if (depth > SchemaLimits.MAX_DEPTH) {
                    throw SchemaLimits.payloadTooDeep();
                }
            } while (depth > 0);
            if (depth < 0 || parser.next() != JsonParser.Event.END_ARRAY || parser.hasNext()) {
                throw new InvalidPayloadException("it is not JSON: expected exactly one value");
            }
        } catch (RuntimeException e) {
            throw new InvalidPayloadException("it is not JSON: " + e.getMessage());
        }
    }

    private static Object value(String text, Class<?> type) {
        JsonValue value = JsonValues.parse(text);
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException("The JSON value is of type " + value.getValueType() + ", not a " + type.getSimpleName());
        }
        return value;
    }
}
