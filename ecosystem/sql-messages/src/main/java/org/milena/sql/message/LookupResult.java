package org.milena.sql.message;

import java.util.List;
import java.util.Map;

/** The row of a key. Without a row, {@code values} and {@code row} are null; {@code unreadableKeys} and {@code warnings} are if there are none. */
public record LookupResult(boolean found, List<Column> columns, List<Object> values, Map<String, Object> row, Long unreadableKeys,
                           List<Warning> warnings) {
}
