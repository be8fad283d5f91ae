package org.milena.sql.engine.catalog;

import java.util.List;

/**
 * A user's changes to the table of a topic. A component that is null changes nothing.
 *
 * @param columns          replace the value columns that were inferred; a registered schema takes precedence over them
 * @param keyType          makes the key one column of the type STRING, BYTES, INT, BIGINT or DOUBLE
 * @param timeColumn       the column that holds the event time, instead of the record's timestamp
 * @param watermarkDelayMs how far out of order the event times in one partition may be
 */
public record Correction(List<Column> columns, String keyType, String timeColumn, Long watermarkDelayMs) {

    public static final Correction NONE = new Correction(null, null, null, null);

    /** A field of the JSON value, with an SQL type such as {@code DECIMAL(10, 2)}. */
    public record Column(String name, String type) {
    }
}
