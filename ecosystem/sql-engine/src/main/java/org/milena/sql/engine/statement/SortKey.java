package org.milena.sql.engine.statement;

/** One item of ORDER BY, with the index of its column in the rows that Flink produces. */
public record SortKey(int column, boolean descending, boolean nullsFirst) {
}
