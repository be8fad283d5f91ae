package org.milena.web.sql;

import jakarta.json.JsonObject;
import java.util.List;

/**
 * A topic as a table.
 *
 * @param inferred  the value columns come from recent records rather than from a registered schema
 * @param corrected a user has replaced the inferred columns
 */
public record Table(String name, String format, boolean inferred, boolean corrected, boolean upsert, List<Column> columns) {

    /** A column, whose kind is {@code key}, {@code value} or {@code metadata}. */
    public record Column(String name, String type, String kind) {
    }

    static Table of(JsonObject json) {
        return new Table(json.getString("name"), json.getString("format", ""), json.getBoolean("inferred", false),
                json.getBoolean("corrected", false), json.getBoolean("upsert", false), columns(json));
    }

    static List<Column> columns(JsonObject json) {
        return Members.objects(json, "columns").stream()
                .map(column -> new Column(column.getString("name"), column.getString("type"), column.getString("kind", "value"))).toList();
    }

    List<Column> columnsOf(String kind) {
        return columns.stream().filter(column -> column.kind().equals(kind)).toList();
    }
}
