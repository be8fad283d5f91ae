package org.milena.sql.engine.expression;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.milena.sql.engine.format.ColumnTypes;

/** A type with its edge values, from {@code operands.txt}. */
record Operand(String name, String type, String postgreSqlType, List<JsonNode> values) {

    private static final Map<String, List<Operand>> BY_NAME = read();

    private static Map<String, List<Operand>> read() {
        Map<String, List<Operand>> all = new LinkedHashMap<>();
        for (String line : Resources.lines("operands.txt")) {
            List<String> cells = Resources.cells(line);
            if (cells.size() == 1) {
                String[] group = line.split(" = ");
                all.put(group[0], Stream.of(group[1].split(" ")).flatMap(member -> all.get(member).stream()).toList());
            } else {
                List<JsonNode> values = Stream.concat(Outcomes.parse(cells.get(3)).valueStream(), Stream.of(NullNode.getInstance())).toList();
                all.put(cells.get(0), List.of(new Operand(cells.get(0), cells.get(1), cells.get(2), values)));
            }
        }
        return all;
    }

    /** The operand of this name, or the members of a group. */
    static List<Operand> named(String name) {
        return Objects.requireNonNull(BY_NAME.get(name), name);
    }

    static List<Operand> all() {
        return BY_NAME.values().stream().flatMap(List::stream).distinct().toList();
    }

    LogicalType logicalType() {
        return ColumnTypes.parse(type).orElseThrow();
    }

    /** Operands of one type share their columns. */
    String column(char slot) {
        return slot + "_" + type.toLowerCase().replaceAll("\\W+", "_");
    }

    /** Returns the value as a user would write it in a statement; null if there is no such notation. */
    String literal(JsonNode value) {
        return literal(value, logicalType());
    }

    private static String literal(JsonNode value, LogicalType type) {
        String name = ColumnTypes.name(type);
        String text = value.asText();
        if (value.isNull()) {
            return "CAST(NULL AS " + name + ")";
        }
        return switch (type.getTypeRoot()) {
            case BOOLEAN -> text;
            case INTEGER, BIGINT -> "(" + text + ")";
            case DECIMAL -> "(" + value.decimalValue().toPlainString() + (value.decimalValue().scale() > 0 ? "" : ".0") + ")";
            case TINYINT, SMALLINT -> "CAST(" + text + " AS " + name + ")";
            case FLOAT, DOUBLE -> type.is(LogicalTypeRoot.FLOAT) || value.isTextual() || text.equals("-0.0") ? "CAST('" + text + "' AS " + name + ")"
                    : "(" + text + (text.contains("E") ? "" : "E0") + ")";
            case VARCHAR -> text.contains("\n") ? null : "'" + text.replace("'", "''") + "'";
            case VARBINARY -> "X'" + HexFormat.of().formatHex(Base64.getDecoder().decode(text)) + "'";
            case DATE -> "DATE '" + text + "'";
            case TIME_WITHOUT_TIME_ZONE -> "TIME '" + text + "'";
            case TIMESTAMP_WITHOUT_TIME_ZONE -> "TIMESTAMP '" + text.replace('T', ' ') + "'";
            case TIMESTAMP_WITH_LOCAL_TIME_ZONE -> "CAST('" + text + "' AS " + name + ")";
            case ARRAY -> value.isEmpty() ? null
                    : value.valueStream().map(each -> literal(each, type.getChildren().get(0))).collect(Collectors.joining(", ", "ARRAY[", "]"));
            default -> null;
        };
    }

    /** Returns the value as JSON from which PostgreSQL reads its own type. */
    String forPostgreSql(JsonNode value) {
        return type.equals("BYTES") && !value.isNull() ? "\"\\\\x" + HexFormat.of().formatHex(Base64.getDecoder().decode(value.asText())) + "\""
                : value.toString();
    }
}
