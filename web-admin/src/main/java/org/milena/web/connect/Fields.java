package org.milena.web.connect;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.List;

/** Reads the optional fields of Connect's responses. A field that is missing or null has the value that the console shows as unknown. */
public final class Fields {

    private Fields() {
    }

    public static JsonObject object(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonObject object ? object : JsonValue.EMPTY_JSON_OBJECT;
    }

    public static List<JsonObject> objects(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonArray array ? array.getValuesAs(JsonObject.class) : List.of();
    }

    public static List<String> strings(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonArray array
                ? array.stream().filter(JsonString.class::isInstance).map(Fields::text).toList() : List.of();
    }

    /** Empty if it is missing. */
    public static String text(JsonObject parent, String name) {
        return parent.getString(name, "");
    }

    /** A string without its quotes; any other value as JSON. */
    static String text(JsonValue value) {
        return value instanceof JsonString string ? string.getString() : value.toString();
    }

    /** -1 if it is missing. */
    public static long count(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonNumber number ? number.longValue() : -1;
    }

    /** -1 if it is missing. */
    static double rate(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonNumber number ? number.doubleValue() : -1;
    }
}
