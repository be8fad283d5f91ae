package org.milena.sql.engine.format;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.MultisetType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarBinaryType;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;

/** The SQL types that a topic's column can have. */
public final class ColumnTypes {

    public static final LogicalType STRING = new VarCharType(VarCharType.MAX_LENGTH);
    public static final LogicalType BYTES = new VarBinaryType(VarBinaryType.MAX_LENGTH);

    /** A structure that is nested deeper, or comes after this many types of its schema, is a STRING that holds JSON. */
    static final int MAX_DEPTH = 20;
    static final int MAX_TYPES = 5000;

    private static final int MAX_TEXT_LENGTH = 20_000;
    private static final int MAX_BRACKETS = 500;
    private static final Pattern QUOTED_NAME = Pattern.compile("`[^`]*`");
    private static final Set<LogicalTypeRoot> STORABLE = EnumSet.of(LogicalTypeRoot.CHAR, LogicalTypeRoot.VARCHAR, LogicalTypeRoot.BOOLEAN,
            LogicalTypeRoot.BINARY, LogicalTypeRoot.VARBINARY, LogicalTypeRoot.DECIMAL, LogicalTypeRoot.TINYINT, LogicalTypeRoot.SMALLINT,
            LogicalTypeRoot.INTEGER, LogicalTypeRoot.BIGINT, LogicalTypeRoot.FLOAT, LogicalTypeRoot.DOUBLE, LogicalTypeRoot.DATE,
            LogicalTypeRoot.TIME_WITHOUT_TIME_ZONE, LogicalTypeRoot.TIMESTAMP_WITHOUT_TIME_ZONE, LogicalTypeRoot.TIMESTAMP_WITH_LOCAL_TIME_ZONE,
            LogicalTypeRoot.ARRAY, LogicalTypeRoot.MAP, LogicalTypeRoot.MULTISET, LogicalTypeRoot.ROW);

    private ColumnTypes() {
    }

    /** Parses a type that a user wrote. The result allows NULL at every level. It is empty if the text is not a type that a topic can hold. */
    public static Optional<LogicalType> parse(String text) {
        // RAW and STRUCTURED name a class in a string literal, which Flink's parser would load.
        if (text == null || text.length() > MAX_TEXT_LENGTH || text.chars().filter(c -> c == '<' || c == '(').count() > MAX_BRACKETS
                || QUOTED_NAME.matcher(text).replaceAll("").contains("'")) {
            return Optional.empty();
        }
        try {
            return Optional.of(LogicalTypeParser.parse(text, ClassLoader.getPlatformClassLoader())).filter(ColumnTypes::isStorable)
                    .map(ColumnTypes::nullable);
        } catch (ValidationException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    public static boolean isStorable(LogicalType type) {
        return STORABLE.contains(type.getTypeRoot()) && type.getChildren().stream().allMatch(ColumnTypes::isStorable);
    }

    private static LogicalType nullable(LogicalType type) {
        List<LogicalType> children = type.getChildren().stream().map(ColumnTypes::nullable).toList();
        return switch (type.getTypeRoot()) {
            case ARRAY -> new ArrayType(children.get(0));
            case MULTISET -> new MultisetType(children.get(0));
            case MAP -> new MapType(children.get(0), children.get(1));
            case ROW -> RowType.of(children.toArray(LogicalType[]::new), ((RowType) type).getFieldNames().toArray(String[]::new));
            case CHAR, VARCHAR -> STRING;
            case BINARY, VARBINARY -> BYTES;
            default -> type.copy(true);
        };
    }

    /** Returns the type as users write it, without NOT NULL. {@link #parse} accepts the result for every storable type. */
    public static String name(LogicalType type) {
        return switch (type.getTypeRoot()) {
            case TIMESTAMP_WITHOUT_TIME_ZONE -> "TIMESTAMP(" + LogicalTypeChecks.getPrecision(type) + ")";
            case TIMESTAMP_WITH_LOCAL_TIME_ZONE -> "TIMESTAMP_LTZ(" + LogicalTypeChecks.getPrecision(type) + ")";
            case ARRAY, MAP, MULTISET -> type.getChildren().stream().map(ColumnTypes::name)
                    .collect(Collectors.joining(", ", type.getTypeRoot() + "<", ">"));
            case ROW -> ((RowType) type).getFields().stream().map(field -> "`" + field.getName().replace("`", "``") + "` " + name(field.getType()))
                    .collect(Collectors.joining(", ", "ROW<", ">"));
            default -> type.copy(true).asSummaryString();
        };
    }

    /** A row without fields is not a usable type, so it becomes JSON text. */
    static LogicalType row(List<RowType.RowField> fields) {
        return fields.isEmpty() ? STRING : new RowType(fields);
    }
}
