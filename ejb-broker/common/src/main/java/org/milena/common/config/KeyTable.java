package org.milena.common.config;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes declarations as a Markdown table for the manual. */
public final class KeyTable {

    /** A column's title, and its cell for each key. */
    public record Column(String title, Function<ConfigKey, String> cell) {
    }

    public static final Column NAME = new Column("Key", key -> code(key.name()));
    public static final Column TYPE = new Column("Type", key -> key.type().name().toLowerCase(Locale.ROOT));
    public static final Column DEFAULT = new Column("Default", key -> code(key.defaultValue()));
    public static final Column ALLOWED = new Column("Valid values", ConfigKey::allowed);
    public static final Column DESCRIPTION = new Column("Description", ConfigKey::documentation);

    private KeyTable() {
    }

    /** The standard columns, with a prefix before each name. */
    public static String markdown(String prefix, ConfigKeys keys) {
        return markdown(keys, List.of(new Column(NAME.title(), key -> code(prefix + key.name())), TYPE, DEFAULT, ALLOWED, DESCRIPTION));
    }

    public static String markdown(ConfigKeys keys, List<Column> columns) {
        StringBuilder text = new StringBuilder(row(columns.stream().map(Column::title))).append("|---".repeat(columns.size())).append("|\n");
        keys.all().values().forEach(key -> text.append(row(columns.stream().map(column -> column.cell().apply(key)))));
        return text.toString();
    }

    private static String row(Stream<String> cells) {
        return cells.map(cell -> cell.replace("|", "\\|").replace("\n", " ")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String code(String text) {
        return text == null || text.isEmpty() ? "" : "`" + text + "`";
    }
}
