package org.milena.sql.engine.format;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;

/**
 * Converts between Flink's internal values and plain ones: maps, lists, strings, numbers and booleans. A number that does not fit its type
 * exactly is refused.
 */
public final class Values {

    private static final int MAX_QUOTED_LENGTH = 100;
    private static final int MAX_NUMBER_LENGTH = 1000;
    private static final int MAX_YEAR = 9999;

    /** The variations among the receivers of plain values. */
    enum Style {
        /** For users: a TIMESTAMP has no zone. */
        DISPLAY,
        /** A TIMESTAMP is in UTC. */
        RECORD,
        /** As {@link #RECORD}, with decimals as strings. */
        PROTOBUF,
        /** Timestamps that Avro's encoder does not accept as text are numbers. */
        AVRO
    }

    private Values() {
    }

    /** Converts a plain value, which may also be an Instant or a byte array. A STRING accepts everything, and holds structures as JSON. */
    public static Object toInternal(Object value, LogicalType type) throws UnreadableException {
        return toInternal(value, type, false);
    }

    /** @param exact false to truncate a time to its type's precision, and to round any number to a FLOAT or DOUBLE */
    static Object toInternal(Object value, LogicalType type, boolean exact) throws UnreadableException {
        if (value == null) {
            return null;
        }
        try {
            Object converted = switch (type.getTypeRoot()) {
                case CHAR, VARCHAR -> StringData.fromString(text(value));
                case BOOLEAN -> value instanceof Boolean ? value : "true".equals(value) ? Boolean.TRUE : "false".equals(value) ? Boolean.FALSE : null;
                case TINYINT -> decimal(value).byteValueExact();
                case SMALLINT -> decimal(value).shortValueExact();
                case INTEGER -> Math.toIntExact(integer(value));
                case BIGINT -> integer(value);
                case FLOAT -> floatingPoint(value, true, exact);
                case DOUBLE -> floatingPoint(value, false, exact);
                case DECIMAL -> decimal(decimal(ConnectType.scaled(value)), (DecimalType) type);
                case BINARY, VARBINARY -> value instanceof String text ? Base64.getDecoder().decode(text) : value instanceof byte[] ? value : null;
                case DATE -> day(value instanceof String text ? LocalDate.parse(text) : LocalDate.ofEpochDay(integer(value)));
                case TIME_WITHOUT_TIME_ZONE -> value instanceof String text ? (Object) Timestamps.millisOfDay(text, exact) : null;
                case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
                        Timestamps.read(value, LogicalTypeChecks.getPrecision(type), exact);
                case ARRAY -> value instanceof List<?> elements ? array(elements, type.getChildren().get(0), exact) : null;
                case MAP, MULTISET -> value instanceof Map<?, ?> entries ? map(entries, type, exact) : null;
                case ROW -> value instanceof Map<?, ?> fields ? row(fields, (RowType) type, exact) : null;
                default -> null;
            };
            if (converted != null) {
                return converted;
            }
            throw mismatch(value, type);
        } catch (ArithmeticException | IllegalArgumentException | DateTimeException e) {
            throw mismatch(value, type);
        }
    }

    private static String text(Object value) throws UnreadableException {
        if (value instanceof Map || value instanceof List) {
            return Json.write(value);
        }
        return value instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes)
                : value instanceof BigDecimal number ? number.toPlainString() : value.toString();
    }

    /** Flink's date arithmetic overflows far outside SQL's range, where Debezium puts PostgreSQL's infinite dates. */
    private static int day(LocalDate date) throws UnreadableException {
        if (date.getYear() < 0 || date.getYear() > MAX_YEAR) {
            throw new UnreadableException("expected DATE, but found " + date + ", which is outside the years 0 to " + MAX_YEAR);
        }
        return (int) date.toEpochDay();
    }

    private static long integer(Object value) {
        return value instanceof Long number ? number : decimal(value).longValueExact();
    }

    /** @throws NumberFormatException unless the value is a number, or a string that holds one */
    static BigDecimal decimal(Object value) {
        if (value instanceof Long number) {
            return BigDecimal.valueOf(number);
        }
        if (value instanceof Number || value instanceof String text && text.length() <= MAX_NUMBER_LENGTH) {
            return Json.moderate(value instanceof BigDecimal number ? number : new BigDecimal(value.toString()));
        }
        throw new NumberFormatException();
    }

    /** Returns nothing unless a DECIMAL column of sufficient size accepts the value. */
    public static Optional<BigDecimal> number(Object value) {
        try {
            return Optional.of(decimal(ConnectType.scaled(value)));
        } catch (ArithmeticException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static DecimalData decimal(BigDecimal number, DecimalType type) {
        return DecimalData.fromBigDecimal(number.setScale(type.getScale()), type.getPrecision(), type.getScale());
    }

    /** Returns null for a finite number beyond the type's range. A fraction in JSON has no binary precision, so it is always rounded. */
    private static Object floatingPoint(Object value, boolean single, boolean exact) {
        boolean named = "NaN".equals(value) || "Infinity".equals(value) || "-Infinity".equals(value);
        Number number = named ? Double.valueOf((String) value) : value instanceof Number given ? given : decimal(value);
        Number converted = single ? (Number) number.floatValue() : (Number) number.doubleValue();
        if (!Double.isFinite(converted.doubleValue())) {
            return number instanceof Double given && !Double.isFinite(given) ? converted : null;
        }
        return !exact || keepsDigits(number, converted) ? converted : null;
    }

    private static boolean keepsDigits(Number number, Number converted) {
        if (number instanceof Long whole && whole != converted.longValue()) { // JSON pads the digits of a large double with zeros
            BigDecimal digits = BigDecimal.valueOf(whole).stripTrailingZeros();
            return new BigDecimal(converted.doubleValue()).round(new MathContext(digits.precision())).compareTo(digits) == 0;
        }
        return !(number instanceof Double given) || given == converted.doubleValue() || given == Double.parseDouble(converted.toString());
    }

    private static ArrayData array(List<?> elements, LogicalType type, boolean exact) throws UnreadableException {
        Object[] converted = new Object[elements.size()];
        for (int i = 0; i < converted.length; i++) {
            converted[i] = toInternal(elements.get(i), type, exact);
        }
        return new GenericArrayData(converted);
    }

    private static MapData map(Map<?, ?> entries, LogicalType type, boolean exact) throws UnreadableException {
        Map<Object, Object> converted = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            converted.put(toInternal(entry.getKey(), type.getChildren().get(0), exact), toInternal(entry.getValue(), mapValueType(type), exact));
        }
        return new GenericMapData(converted);
    }

    /** A MULTISET maps its elements to their counts. */
    static LogicalType mapValueType(LogicalType type) {
        return type.is(LogicalTypeRoot.MULTISET) ? new IntType(false) : type.getChildren().get(1);
    }

    private static RowData row(Map<?, ?> fields, RowType type, boolean exact) throws UnreadableException {
        GenericRowData row = new GenericRowData(type.getFieldCount());
        for (int i = 0; i < row.getArity(); i++) {
            row.setField(i, field(fields, type.getFields().get(i).getName(), type.getTypeAt(i), exact));
        }
        return row;
    }

    static Object field(Map<?, ?> fields, String name, LogicalType type, boolean exact) throws UnreadableException {
        try {
            return toInternal(fields.get(name), type, exact);
        } catch (UnreadableException e) {
            throw e.in(name);
        }
    }

    private static UnreadableException mismatch(Object value, LogicalType type) {
        return new UnreadableException("expected " + ColumnTypes.name(type) + ", but found " + describe(value));
    }

    public static String describe(Object value) {
        return value instanceof Map ? "an object" : value instanceof List ? "an array" : value instanceof byte[] ? "bytes"
                : value instanceof String text ? '"' + shorten(text) + '"' : shorten(String.valueOf(value));
    }

    static String shorten(String text) {
        return text.length() <= MAX_QUOTED_LENGTH ? text : text.substring(0, MAX_QUOTED_LENGTH) + "...";
    }

    /**
     * Converts an internal value to null, or a String, Number, Boolean, List or Map. Bytes are in base64, and dates and times in ISO 8601. NaN
     * and the infinities are strings.
     */
    public static Object toJson(Object value, LogicalType type) {
        return toPlain(value, type, Style.DISPLAY);
    }

    static Object toPlain(Object value, LogicalType type, Style style) {
        if (value == null) {
            return null;
        }
        return switch (type.getTypeRoot()) {
            case BOOLEAN, TINYINT, SMALLINT, INTEGER, BIGINT, INTERVAL_YEAR_MONTH, INTERVAL_DAY_TIME -> value;
            case FLOAT, DOUBLE -> Double.isFinite(((Number) value).doubleValue()) ? value : value.toString();
            case DECIMAL -> style == Style.PROTOBUF ? ((DecimalData) value).toBigDecimal().toPlainString() : ((DecimalData) value).toBigDecimal();
            case BINARY, VARBINARY -> Base64.getEncoder().encodeToString((byte[]) value);
            case DATE -> LocalDate.ofEpochDay((Integer) value).toString();
            case TIME_WITHOUT_TIME_ZONE -> Timestamps.time((Integer) value);
            case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> timestamp((TimestampData) value, type, style);
            case ARRAY -> list((ArrayData) value, type.getChildren().get(0), style);
            case MAP, MULTISET -> entries((MapData) value, type, style);
            case ROW, STRUCTURED_TYPE -> fields((RowData) value, type, style);
            default -> value.toString();
        };
    }

    private static Object timestamp(TimestampData value, LogicalType type, Style style) {
        boolean local = type.is(LogicalTypeRoot.TIMESTAMP_WITHOUT_TIME_ZONE);
        int precision = LogicalTypeChecks.getPrecision(type);
        Instant instant = value.toInstant();
        if (style == Style.AVRO && (local || precision > 6)) {
            return Timestamps.count(instant, Math.max(3, precision));
        }
        String text = instant.toString();
        return local && style == Style.DISPLAY ? text.substring(0, text.length() - 1) : text;
    }

    private static List<Object> list(ArrayData array, LogicalType type, Style style) {
        ArrayData.ElementGetter getter = ArrayData.createElementGetter(type.copy(true));
        List<Object> elements = new ArrayList<>(array.size());
        for (int i = 0; i < array.size(); i++) {
            elements.add(toPlain(getter.getElementOrNull(array, i), type, style));
        }
        return elements;
    }

    private static Map<String, Object> entries(MapData map, LogicalType type, Style style) {
        List<Object> keys = list(map.keyArray(), type.getChildren().get(0), Style.DISPLAY);
        List<Object> values = list(map.valueArray(), mapValueType(type), style);
        Map<String, Object> entries = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            entries.put(String.valueOf(keys.get(i)), values.get(i));
        }
        return entries;
    }

    private static Map<String, Object> fields(RowData row, LogicalType type, Style style) {
        List<String> names = LogicalTypeChecks.getFieldNames(type);
        List<LogicalType> types = type.getChildren();
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            if (!row.isNullAt(i)) {
                fields.put(names.get(i), toPlain(RowData.createFieldGetter(types.get(i), i).getFieldOrNull(row), types.get(i), style));
            } else {
                fields.put(names.get(i), null);
            }
        }
        return fields;
    }
}
