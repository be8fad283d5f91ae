package org.milena.web.connect;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.milena.web.page.InputException;

/** Reads and writes a connector's config as JSON, and reads it as {@code key=value} lines. */
public final class ConfigText {

    public static final String NAME = "name";
    public static final String CLASS = "connector.class";

    private static final int MAX_DEPTH = 32;

    private ConfigText() {
    }

    /** Sorted by key. A null value is the same as none. */
    static Map<String, String> of(JsonObject config) {
        Map<String, String> values = new TreeMap<>();
        config.forEach((key, value) -> {
            if (value.getValueType() != JsonValue.ValueType.NULL) {
                values.put(key, Fields.text(value));
            }
        });
        return values;
    }

    static JsonObject toJson(Map<String, String> config) {
        JsonObjectBuilder json = Json.createObjectBuilder();
        config.forEach(json::add);
        return json.build();
    }

    /** One key per line. */
    public static String write(Map<String, String> config) {
        return new TreeMap<>(config).entrySet().stream()
                .map(each -> "  " + Json.createValue(each.getKey()) + ": " + Json.createValue(each.getValue()))
                .collect(Collectors.joining(",\n", "{\n", "\n}"));
    }

    /** Reads a config, or the body of {@code POST /connectors}, which has the config beside the name. */
    public static Map<String, String> read(String text) {
        JsonObject json = parseObject(text);
        JsonObject config = json.get("config") instanceof JsonObject nested ? nested : json;
        if (config != json) {
            json.keySet().stream().filter(key -> !key.equals("config") && !key.equals(NAME)).findFirst().ifPresent(key -> {
                throw new InputException(ConnectTexts.of("json.beside", key));
            });
        }
        config.forEach((key, value) -> {
            if (value instanceof JsonStructure) {
                throw new InputException(ConnectTexts.of("json.nested", key));
            }
        });
        Map<String, String> values = of(config);
        String name = json.getString(NAME, null);
        if (name != null && !values.computeIfAbsent(NAME, key -> name).equals(name)) {
            throw new InputException(ConnectTexts.of("json.names", name, values.get(NAME)));
        }
        return values;
    }

    /** Unlike {@code JsonReader}, refuses a repeated key and text after the object, which would be dropped silently. */
    public static JsonObject parseObject(String text) {
        try (JsonParser parser = Json.createParser(new StringReader(text))) {
            if (parser.next() != JsonParser.Event.START_OBJECT) {
                throw new InputException(ConnectTexts.of("json.object"));
            }
            JsonObject object = object(parser, 0);
            if (parser.hasNext()) {
                throw new InputException(ConnectTexts.of("json.object"));
            }
            return object;
        } catch (InputException e) {
            throw e;
        } catch (JsonException | NoSuchElementException e) {
            throw new InputException(ConnectTexts.of("json.invalid", e.getMessage()));
        } catch (RuntimeException e) { // the parser's limits on nesting and on the length of numbers
            throw new InputException(ConnectTexts.of("json.invalid", e.toString()));
        }
    }

    private static JsonObject object(JsonParser parser, int depth) {
        Map<String, JsonValue> values = new LinkedHashMap<>();
        while (parser.next() == JsonParser.Event.KEY_NAME) {
            String key = parser.getString();
            boolean nested = parser.next() == JsonParser.Event.START_OBJECT && depth < MAX_DEPTH;
            if (values.put(key, nested ? object(parser, depth + 1) : parser.getValue()) != null) {
                throw new InputException(ConnectTexts.of("key.repeated", key));
            }
        }
        return Json.createObjectBuilder(values).build();
    }

    /** A value is the rest of its line, without escapes, so that regular expressions and paths stay as they are typed. */
    public static Map<String, String> readLines(String text) {
        Map<String, String> values = new LinkedHashMap<>();
        int number = 0;
        for (String line : text.lines().map(String::strip).toList()) {
            number++;
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            int equals = line.indexOf('=');
            String key = equals < 0 ? "" : line.substring(0, equals).strip();
            if (!key.matches("[^\\s\"]+")) {
                throw new InputException(ConnectTexts.of("line.invalid", number));
            }
            if (values.put(key, line.substring(equals + 1).strip()) != null) {
                throw new InputException(ConnectTexts.of("key.repeated", key));
            }
        }
        return values;
    }
}
