package org.milena.sql.engine.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.flink.table.types.logical.LogicalType;

/**
 * A field without a schema that is a STRING only because of a minority of its values.
 *
 * @param usualType the type of at least half of the values
 */
public record MixedField(String name, Shape.Field field, LogicalType usualType, Object oddValue) {

    private static final int MAX_DESCRIBED = 5;
    /** A number of CSV that stays text on purpose: it has a leading zero, or a comma. */
    private static final Pattern CSV_DIGITS = Pattern.compile("[-+]?\\d[\\d.,]*+");
    private static final List<Predicate<Object>> KINDS = List.of(Number.class::isInstance, Boolean.class::isInstance, Map.class::isInstance,
            JsonInference::isTimestamp);

    /** @param decoded the recent values, as the shape reads them */
    public static List<MixedField> in(Shape shape, List<Object> decoded) {
        boolean csv = Reading.orPlain(shape.reading()).csv() != null;
        List<MixedField> found = new ArrayList<>();
        shape.fields(true).forEach((name, field) -> {
            if (field.type().equals(ColumnTypes.STRING) && shape.isInColumn(field)) {
                List<Object> values = FieldPaths.values(decoded, field.path());
                of(name, field, csv ? csvScalars(values) : values).ifPresent(found::add);
            }
        });
        return found;
    }

    /** Returns none for a column of identifiers, or of numbers with commas. */
    private static List<Object> csvScalars(List<Object> fields) {
        List<Object> values = fields.stream().map(field -> field.toString().strip()).filter(text -> !text.isEmpty()).map(CsvValues::scalar).toList();
        return values.stream().anyMatch(value -> value instanceof String text && CSV_DIGITS.matcher(text).matches()) ? List.of() : values;
    }

    private static Optional<MixedField> of(String name, Shape.Field field, List<Object> values) {
        for (Predicate<Object> kind : KINDS) {
            List<Object> usual = values.stream().filter(kind).toList();
            if (usual.size() < values.size() && 2 * usual.size() >= values.size()) {
                Object odd = values.stream().filter(kind.negate()).findFirst().orElseThrow();
                return Optional.of(JsonInference.of(usual)).filter(type -> !type.equals(ColumnTypes.STRING))
                        .map(type -> new MixedField(name, field, type, odd));
            }
        }
        return Optional.empty();
    }

    /** Returns a sentence for each of the first fields. They quote records. */
    public static String describe(List<MixedField> fields) {
        return fields.stream().limit(MAX_DESCRIBED).map(each -> "The column " + each.name() + " is a STRING instead of "
                + Values.shorten(ColumnTypes.name(each.usualType())) + ", because a recent record has " + Values.describe(each.oddValue()) + ".")
                .collect(Collectors.joining(" "));
    }
}
