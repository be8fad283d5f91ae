package org.milena.sql.engine.format;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;
import org.milena.sql.engine.format.Shape.Sample;
import org.milena.sql.message.Correction.Csv;

/** Reads values that are one line of CSV, whose fields are the columns in their order. An empty field is NULL, unless it is quoted text. */
public final class CsvValues {

    private static final CsvFactory PARSERS = CsvFactory.builder().enable(CsvParser.Feature.EMPTY_UNQUOTED_STRING_AS_NULL).build();
    private static final int MAX_FIELDS = 1000;
    private static final char BYTE_ORDER_MARK = 0xFEFF;
    /** A leading zero marks an identifier, such as a postal code. */
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,37})(\\.\\d{1,38})?");
    /** Where a number has a comma, as in 1.234,50, a point may group thousands. */
    private static final Pattern DECIMAL_COMMA = Pattern.compile("-?\\d[\\d.]*+,\\d++");
    private static final Pattern NAME = Pattern.compile("\\s*+[\\p{L}_].*");
    /** A number, a time or a boolean, which no header has. A year can name a column. */
    private static final Pattern VALUE = Pattern.compile("(?!\\d{4}$)[-+]?\\d[-+\\d.,:/ TZ]*+|(?i:true|false)");
    /** The names that do not show that a line is a header: those of its empty fields, and years. */
    private static final Pattern UNTELLING_NAME = Pattern.compile("column\\d++|\\d{4}(_\\d++)?");

    private final boolean header;
    private final CsvSchema schema;

    public CsvValues(Csv dialect) {
        this.header = dialect.header();
        this.schema = CsvSchema.emptySchema().withColumnSeparator(dialect.delimiter() == null ? ',' : dialect.delimiter().charAt(0));
    }

    public static Shape shape(Csv dialect, RowType columns) {
        return new Shape(Format.JSON, List.of(), false, columns, new Reading(false, false, false, dialect, null));
    }

    /** Returns the fields by their names, or null for a header. */
    Map<String, Object> read(byte[] bytes, List<String> names, List<LogicalType> types) throws UnreadableException {
        List<List<String>> lines = lines(bytes);
        if (header && !lines.isEmpty() && isHeader(lines.get(0), names)) {
            lines.remove(0);
            if (lines.isEmpty()) {
                return null;
            }
        }
        if (lines.size() != 1) {
            throw new UnreadableException("it has " + (lines.isEmpty() ? "no line" : "several lines") + " of CSV, but a record must be one row");
        }
        List<String> line = lines.get(0);
        if (line.size() != names.size()) {
            throw new UnreadableException("it has " + line.size() + " CSV fields, but the table has " + names.size() + " columns");
        }
        Map<String, Object> fields = new HashMap<>();
        for (int i = 0; i < line.size(); i++) {
            fields.put(names.get(i), types.get(i).is(LogicalTypeRoot.VARCHAR) ? line.get(i) : typed(line.get(i), types.get(i)));
        }
        return fields;
    }

    private static Object typed(String field, LogicalType type) {
        if (field == null || field.isBlank()) {
            return null;
        }
        return switch (type.getTypeRoot()) {
            case BOOLEAN, TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> scalar(field.strip());
            case ROW, ARRAY, MAP, MULTISET -> Json.parsedOrText(field);
            default -> field.strip();
        };
    }

    static Object scalar(String text) {
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.valueOf(text);
        }
        return NUMBER.matcher(text).matches() ? Json.parsedOrText(text) : text;
    }

    private static boolean isHeader(List<String> line, List<String> names) throws UnreadableException {
        if (isHeaderInOrder(line, names)) {
            return true;
        }
        if (line.size() == names.size() && line.stream().allMatch(field -> field != null && names.stream().anyMatch(field.strip()::equalsIgnoreCase))
                && Set.copyOf(line).size() == line.size()) {
            throw new UnreadableException("it is a CSV header that has the table's columns in another order");
        }
        return false;
    }

    private static boolean isHeaderInOrder(List<String> line, List<String> names) {
        if (line.size() != names.size()) {
            return false;
        }
        boolean named = false;
        for (int i = 0; i < line.size(); i++) {
            String field = stripped(line.get(i));
            if (!columnName(field, i, false).equalsIgnoreCase(names.get(i)) && !columnName(field, i, true).equalsIgnoreCase(names.get(i))) {
                return false;
            }
            named |= !field.isEmpty();
        }
        return named;
    }

    private static String stripped(String field) {
        return field == null ? "" : field.strip();
    }

    /** Returns the name of a column without a header. The position counts from 0. */
    public static String numberedColumn(int position) {
        return "column" + (position + 1);
    }

    private static String columnName(String field, int position, boolean repeated) {
        if (field.isEmpty()) {
            return numberedColumn(position);
        }
        return repeated ? field + "_" + (position + 1) : field;
    }

    /** Whether the line that named these columns cannot be a row, because it has text above a column of another type. */
    public static boolean isCertainHeader(List<RowType.RowField> columns) {
        return columns.stream()
                .anyMatch(column -> !column.getType().equals(ColumnTypes.STRING) && !UNTELLING_NAME.matcher(column.getName()).matches());
    }

    /** Stops after three lines, which are more than a header and a row. */
    private List<List<String>> lines(byte[] bytes) throws UnreadableException {
        String text = RawValues.read(bytes, ColumnTypes.STRING).toString();
        List<List<String>> lines = new ArrayList<>();
        try (CsvParser parser = PARSERS.createParser(text.indexOf(BYTE_ORDER_MARK) == 0 ? text.substring(1) : text)) {
            parser.setSchema(schema);
            while (lines.size() < 3 && parser.nextToken() == JsonToken.START_ARRAY) {
                List<String> line = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    if (line.size() == MAX_FIELDS) {
                        throw new UnreadableException("it has more than " + MAX_FIELDS + " CSV fields");
                    }
                    line.add(parser.getValueAsString());
                }
                lines.add(line);
            }
        } catch (IOException e) {
            throw new UnreadableException("it is not valid CSV (a quote is not closed, or text follows it)");
        }
        return lines;
    }

    private List<List<String>> sampledLines(Sample sample) {
        try {
            return lines(sample.bytes());
        } catch (UnreadableException e) {
            return List.of();
        }
    }

    /** Returns the number of fields that more than half of the samples have, or else 0. */
    public int width(List<Sample> samples) {
        return samples.stream().flatMap(sample -> sampledLines(sample).stream().limit(1))
                .collect(Collectors.groupingBy(List::size, Collectors.counting())).entrySet().stream()
                .filter(width -> 2 * width.getValue() > samples.size()).mapToInt(Map.Entry::getKey).findFirst().orElse(0);
    }

    /** Returns the names in the first line among the values that can be a header. An empty or repeated one gets its position. */
    public Optional<List<String>> names(List<Sample> firstValues) {
        return firstValues.stream().flatMap(sample -> sampledLines(sample).stream().limit(1))
                .map(line -> line.stream().map(CsvValues::stripped).toList())
                .filter(line -> line.stream().anyMatch(NAME.asMatchPredicate()) && line.stream().noneMatch(VALUE.asMatchPredicate()))
                .map(line -> IntStream.range(0, line.size()).mapToObj(i -> columnName(line.get(i), i, line.indexOf(line.get(i)) < i)).toList())
                .filter(names -> Set.copyOf(names).size() == names.size()).findFirst();
    }

    /** Infers the types of columns with these names. */
    public RowType infer(List<Sample> samples, List<String> names) {
        List<List<String>> rows = samples.stream().flatMap(sample -> sampledLines(sample).stream())
                .map(line -> line.stream().map(CsvValues::stripped).toList())
                .filter(line -> line.size() == names.size() && !(header && isHeaderInOrder(line, names))).toList();
        boolean commas = rows.stream().flatMap(List::stream).anyMatch(DECIMAL_COMMA.asMatchPredicate());
        return new RowType(IntStream.range(0, names.size()).mapToObj(i -> new RowType.RowField(names.get(i), JsonInference.of(
                rows.stream().map(row -> row.get(i)).filter(field -> !field.isEmpty())
                        .map(field -> commas && field.contains(".") ? field : scalar(field)).toList()))).toList());
    }
}
