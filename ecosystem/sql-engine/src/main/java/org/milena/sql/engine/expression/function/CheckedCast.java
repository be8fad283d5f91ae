package org.milena.sql.engine.expression.function;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.apache.flink.table.utils.DateTimeUtils;

/** CAST and TRY_CAST to a narrower number, where Flink wraps around or returns NULL, and from text to a number or a time. */
public final class CheckedCast extends ScalarReplacement {
    private static final long serialVersionUID = 1;
    private static final Pattern PLAIN = Pattern.compile("[+-]?(?:\\d++\\.?\\d*+|\\.\\d++)");
    /** The exponent and the length are limited, because rounding a huge number takes long. */
    private static final Pattern WITH_EXPONENT = Pattern.compile(PLAIN + "(?:[eE][+-]?\\d{1,3})?");
    private static final Pattern FLOATING_POINT = Pattern.compile(PLAIN + "(?:[eE][+-]?\\d++)?|[+-]?(?:NaN|Infinity)");
    private static final int MAX_NUMBER_CHARS = 2000;

    private final LogicalType target;

    CheckedCast(Replacement function, SpecializedContext context) {
        super(function, context);
        List<DataType> arguments = context.getCallContext().getArgumentDataTypes();
        this.target = arguments.size() > 1 ? arguments.get(1).getLogicalType() : type;
    }

    /** Whether Flink's cast can return a wrong value. */
    public static boolean replaces(LogicalType from, LogicalType to) {
        List<LogicalType> parts = from.getChildren();
        if (!parts.isEmpty()) {
            return from.is(to.getTypeRoot()) && parts.size() == to.getChildren().size()
                    && IntStream.range(0, parts.size()).anyMatch(i -> replaces(parts.get(i), to.getChildren().get(i)));
        } else if (from.is(LogicalTypeFamily.CHARACTER_STRING)) {
            return to.isAnyOf(LogicalTypeFamily.DATETIME, LogicalTypeFamily.NUMERIC);
        } else if (!from.is(LogicalTypeFamily.NUMERIC) || !to.is(LogicalTypeFamily.EXACT_NUMERIC)) {
            return from.is(LogicalTypeRoot.DOUBLE) && to.is(LogicalTypeRoot.FLOAT);
        } else if (from.is(LogicalTypeFamily.APPROXIMATE_NUMERIC)) {
            return true;
        }
        // With equally many digits, rounding can still add one, and an integer type does not hold all such numbers.
        boolean needsSpare = from instanceof DecimalType decimal && !(to instanceof DecimalType target && target.getScale() >= decimal.getScale());
        return wholeDigits(from) + (needsSpare ? 1 : 0) > wholeDigits(to);
    }

    /** Whether a number is in the range of a numeric type. */
    public static boolean fits(BigDecimal value, LogicalType type) {
        if (type.is(LogicalTypeFamily.APPROXIMATE_NUMERIC)) {
            return type.is(LogicalTypeRoot.DOUBLE) || Float.isFinite(value.floatValue());
        }
        try {
            Numbers.fit(value, type);
            return true;
        } catch (ArithmeticException e) {
            return false;
        }
    }

    private static int wholeDigits(LogicalType type) {
        return LogicalTypeChecks.getPrecision(type) - LogicalTypeChecks.getScale(type);
    }

    public Object eval(Object value) {
        try {
            return value == null ? null : cast(value, target);
        } catch (ArithmeticException | DateTimeException | NumberFormatException e) {
            return nullIfTried(e);
        }
    }

    /** Returns a row, array or map for Flink to cast, if all its parts fit the type of the second argument. */
    public Object eval(Object value, Object typedNull) {
        try {
            check(value, type, target);
            return value;
        } catch (ArithmeticException | DateTimeException | NumberFormatException e) {
            return nullIfTried(e);
        }
    }

    private Object nullIfTried(RuntimeException failure) {
        if (function != Replacement.TRY_CAST) {
            throw failure;
        }
        return null;
    }

    private static void check(Object value, LogicalType from, LogicalType to) {
        if (value == null || !replaces(from, to)) {
            return;
        }
        List<LogicalType> parts = from.getChildren();
        if (parts.isEmpty()) {
            cast(value, to);
        }
        for (int i = 0; i < parts.size(); i++) {
            if (value instanceof RowData row) {
                check(RowData.createFieldGetter(parts.get(i), i).getFieldOrNull(row), parts.get(i), to.getChildren().get(i));
            } else {
                ArrayData array = value instanceof MapData map ? i == 0 ? map.keyArray() : map.valueArray() : (ArrayData) value;
                ArrayData.ElementGetter getter = ArrayData.createElementGetter(parts.get(i));
                for (int element = 0; element < array.size(); element++) {
                    check(getter.getElementOrNull(array, element), parts.get(i), to.getChildren().get(i));
                }
            }
        }
    }

    private static Object cast(Object value, LogicalType to) {
        return switch (to.getTypeRoot()) {
            case DATE -> IsoTimes.epochDay(value.toString());
            case TIME_WITHOUT_TIME_ZONE ->
                    DateTimeUtils.applyTimePrecisionTruncation(IsoTimes.millisOfDay(value.toString()), LogicalTypeChecks.getPrecision(to));
            case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
                    IsoTimes.timestamp(IsoTimes.parse(value.toString(), ZoneOffset.UTC), to);
            case FLOAT, DOUBLE -> value instanceof Double number ? (Object) toFloat(number, to) : floatingPoint(value.toString().strip(), to);
            case DECIMAL -> Numbers.fit(decimal(value, to), to);
            default -> value instanceof Number number ? integer(number, to) : Numbers.fit(decimal(value, to), to);
        };
    }

    static boolean isNumber(String text) {
        return text.length() <= MAX_NUMBER_CHARS && WITH_EXPONENT.matcher(text.strip()).matches();
    }

    /** Flink reads '5k' as the DECIMAL 5, and '.' as 0. */
    static BigDecimal decimal(Object value, LogicalType to) {
        if (!(value instanceof StringData)) {
            return Numbers.decimal(value);
        }
        String text = value.toString().strip();
        if (text.length() > MAX_NUMBER_CHARS || !(to instanceof DecimalType ? WITH_EXPONENT : PLAIN).matcher(text).matches()) {
            throw new NumberFormatException("'" + text + "' is not a valid " + to.copy(true).asSummaryString());
        }
        return new BigDecimal(text);
    }

    /** Java also reads '1d' and '0x1p4', and gives a number that is too large an infinity. */
    private static Object floatingPoint(String text, LogicalType to) {
        if (!FLOATING_POINT.matcher(text).matches()) {
            throw new NumberFormatException("'" + text + "' is not a valid " + to.copy(true).asSummaryString());
        }
        double number = to.is(LogicalTypeRoot.FLOAT) ? Float.parseFloat(text) : Double.parseDouble(text);
        if (Double.isInfinite(number) && !text.endsWith("Infinity")) {
            throw Numbers.outOfRange(text, to);
        }
        return Numbers.floatingPoint(number, to);
    }

    private static Object integer(Number value, LogicalType to) {
        if (Numbers.isFloatingPoint(value) && !(value.doubleValue() >= -0x1p63 && value.doubleValue() < 0x1p63)) {
            throw Numbers.outOfRange(value, to);
        }
        return Numbers.integer(value.longValue(), to);
    }

    private static float toFloat(double value, LogicalType to) {
        if (Double.isFinite(value) && Float.isInfinite((float) value)) {
            throw Numbers.outOfRange(value, to);
        }
        return (float) value;
    }
}
