package org.milena.sql.engine.expression.function;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;

/**
 * Gives floating-point numbers PostgreSQL's total order: the two zeros are equal, and NaN equals itself and is above infinity. SORT_KEY maps a number
 * to a BIGINT in that order, FROM_SORT_KEY maps it back, and NORMALIZED gives equal numbers equal bytes.
 * All three descend into arrays, maps and rows.
 */
public final class SortKeys extends ScalarReplacement {

    private static final long serialVersionUID = 1;

    private final LogicalType argument;

    SortKeys(Replacement function, SpecializedContext context) {
        super(function, context);
        this.argument = context.getCallContext().getArgumentDataTypes().get(0).getLogicalType();
    }

    public static long of(double number) {
        return flipped(Double.doubleToLongBits(number + 0.0));
    }

    /** The bits of a negative number grow with its magnitude. */
    private static long flipped(long bits) {
        return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
    }

    public static boolean hasFloatingPoint(LogicalType type) {
        return type.is(LogicalTypeFamily.APPROXIMATE_NUMERIC) || type.getChildren().stream().anyMatch(SortKeys::hasFloatingPoint);
    }

    public Object eval(Object value) {
        return value != null && argument.is(LogicalTypeFamily.NUMERIC) ? number(value, type) : convert(value, argument, type);
    }

    private Object convert(Object value, LogicalType from, LogicalType to) {
        if (value == null || !hasFloatingPoint(from) && !hasFloatingPoint(to)) {
            return value;
        }
        List<LogicalType> parts = from.getChildren();
        if (value instanceof ArrayData array && from.is(LogicalTypeRoot.ARRAY)) {
            return new GenericArrayData(elements(array, parts.get(0), to.getChildren().get(0)));
        } else if (value instanceof MapData map) {
            Object[] keys = elements(map.keyArray(), parts.get(0), to.getChildren().get(0));
            Object[] values = parts.size() == 1 ? IntStream.of(map.valueArray().toIntArray()).boxed().toArray()
                    : elements(map.valueArray(), parts.get(1), to.getChildren().get(1));
            Map<Object, Object> entries = new LinkedHashMap<>();
            IntStream.range(0, keys.length).forEach(i -> entries.put(keys[i], values[i]));
            return new GenericMapData(entries);
        } else if (value instanceof RowData row) {
            return GenericRowData.of(IntStream.range(0, parts.size()).mapToObj(i ->
                    convert(RowData.createFieldGetter(parts.get(i), i).getFieldOrNull(row), parts.get(i), to.getChildren().get(i))).toArray());
        }
        return number(value, to);
    }

    private Object[] elements(ArrayData array, LogicalType from, LogicalType to) {
        ArrayData.ElementGetter getter = ArrayData.createElementGetter(from.copy(true));
        return IntStream.range(0, array.size()).mapToObj(i -> convert(getter.getElementOrNull(array, i), from, to)).toArray();
    }

    private Object number(Object value, LogicalType to) {
        long key = function == Replacement.FROM_SORT_KEY ? (Long) value
                : of(value instanceof DecimalData decimal ? decimal.toBigDecimal().doubleValue() : ((Number) value).doubleValue());
        if (function == Replacement.SORT_KEY) {
            return key;
        }
        return Numbers.floatingPoint(Double.longBitsToDouble(flipped(key)), to);
    }
}
