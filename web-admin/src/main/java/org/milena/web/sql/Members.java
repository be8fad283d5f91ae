package org.milena.web.sql;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;

/** Reads the optional members of the SQL service's responses, and the values of rows. */
final class Members {

    /** The most digits of an SQL decimal. A number with a larger scale is a floating-point number. */
    private static final int MAX_PLAIN_SCALE = 38;

    private Members() {
    }

    static List<JsonObject> objects(JsonObject json, String name) {
        return json.get(name) instanceof JsonArray array ? array.getValuesAs(JsonObject.class) : List.of();
    }

    /** An array's values as {@link #text}; an element may be null. */
    static List<String> texts(JsonObject json, String name) {
        return json.get(name) instanceof JsonArray array ? array.stream().map(Members::text).toList() : List.of();
    }

    /** -1 if it is absent. */
    static double number(JsonObject json, String name) {
        return json.get(name) instanceof JsonNumber number ? number.doubleValue() : -1;
    }

    /** -1 if it is absent. */
    static long count(JsonObject json, String name) {
        return json.get(name) instanceof JsonNumber number ? number.longValue() : -1;
    }

    /** Null if it is absent. */
    static Instant time(JsonObject json, String name) {
        return json.get(name) instanceof JsonNumber number ? Instant.ofEpochMilli(number.longValue()) : null;
    }

    /** A value of a row as it is shown, or null for NULL. Numbers become text here, because a browser would round those beyond 53 bits. */
    static String text(JsonValue value) {
        if (value instanceof JsonString string) {
            return string.getString();
        }
        if (value instanceof JsonNumber number) {
            BigDecimal decimal = number.bigDecimalValue();
            return Math.abs(decimal.scale()) <= MAX_PLAIN_SCALE ? decimal.toPlainString() : decimal.toString();
        }
        return value.getValueType() == JsonValue.ValueType.NULL ? null : value.toString();
    }
}
