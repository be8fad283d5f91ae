package org.milena.sql.engine.format;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.LocalZonedTimestampType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;

/** Finds the narrowest SQL type that holds all of some JSON values. Values of mixed types become a STRING. */
final class JsonInference {

    /** An object with more fields than this most likely has data in its field names. */
    private static final int MAX_FIELDS = 500;
    private static final Pattern TIMESTAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,18}(Z|[+-]\\d\\d:\\d\\d)");

    private int types;

    private JsonInference() {
    }

    static LogicalType of(List<?> values) {
        return new JsonInference().infer(values, 0);
    }

    private LogicalType infer(List<?> all, int depth) {
        List<?> values = all.stream().filter(Objects::nonNull).toList();
        boolean fits = ++types <= ColumnTypes.MAX_TYPES && depth <= ColumnTypes.MAX_DEPTH;
        if (values.isEmpty()) {
            return ColumnTypes.STRING;
        } else if (values.stream().allMatch(Boolean.class::isInstance)) {
            return new BooleanType();
        } else if (values.stream().allMatch(Long.class::isInstance)) {
            return new BigIntType();
        } else if (values.stream().allMatch(Number.class::isInstance)) {
            return values.stream().allMatch(JsonInference::isInteger) ? new DecimalType(DecimalType.MAX_PRECISION, 0) : new DoubleType();
        } else if (values.stream().allMatch(JsonInference::isTimestamp)) {
            int nanos = values.stream().mapToInt(value -> Timestamps.parse((String) value).getNano() % 1_000_000).max().orElse(0);
            return new LocalZonedTimestampType(nanos == 0 ? 3 : 9);
        } else if (fits && values.stream().allMatch(List.class::isInstance)) {
            return new ArrayType(infer(values.stream().flatMap(value -> ((List<?>) value).stream()).toList(), depth + 1));
        }
        return fits && values.stream().allMatch(Map.class::isInstance) ? row(values, depth) : ColumnTypes.STRING;
    }

    private LogicalType row(List<?> objects, int depth) {
        Map<String, List<Object>> fields = new LinkedHashMap<>();
        for (Object object : objects) {
            ((Map<?, ?>) object).forEach((name, value) -> fields.computeIfAbsent((String) name, any -> new ArrayList<>()).add(value));
            if (fields.size() > MAX_FIELDS) {
                return ColumnTypes.STRING;
            }
        }
        return ColumnTypes.row(fields.entrySet().stream().filter(field -> !field.getKey().isBlank())
                .map(field -> new RowType.RowField(field.getKey(), infer(field.getValue(), depth + 1))).toList());
    }

    private static boolean isInteger(Object value) {
        return value instanceof BigDecimal number ? number.scale() == 0 && number.precision() <= DecimalType.MAX_PRECISION
                : !(value instanceof Double);
    }

    static boolean isTimestamp(Object value) {
        try {
            return value instanceof String text && TIMESTAMP.matcher(text).matches() && Timestamps.read(text, 9, false) != null;
        } catch (DateTimeException e) {
            return false;
        }
    }
}
