package org.milena.web.sql;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;

/**
 * A topic as a table.
 *
 * @param inferred   the value has no registered schema, so its columns come from recent records or from the correction
 * @param correction what a user has corrected; empty if nothing
 */
public record Table(String name, String format, boolean inferred, boolean upsert, List<Column> columns, String timeColumn, long watermarkDelayMs,
        JsonObject correction) {

    /** A column, whose kind is {@code key}, {@code value} or {@code metadata}. */
    public record Column(String name, String type, String kind) {
    }

    static Table of(JsonObject json) {
        return new Table(json.getString("name"), json.getString("format", ""), json.getBoolean("inferred", false),
                json.getBoolean("upsert", false), columns(json), json.getString("timeColumn", ""), Members.count(json, "watermarkDelayMs"),
                json.get("correction") instanceof JsonObject correction ? correction : JsonValue.EMPTY_JSON_OBJECT);
    }

    /** Where the value columns come from: {@code corrected}, {@code inferred} or {@code schema}. */
    public String origin() {
        return !inferred ? "schema" : columns(correction).isEmpty() ? "inferred" : "corrected";
    }

    static List<Column> columns(JsonObject json) {
        return Members.objects(json, "columns").stream()
                .map(column -> new Column(column.getString("name"), column.getString("type"), column.getString("kind", "value"))).toList();
    }

    List<Column> columnsOf(String kind) {
        return columns.stream().filter(column -> column.kind().equals(kind)).toList();
    }
}
