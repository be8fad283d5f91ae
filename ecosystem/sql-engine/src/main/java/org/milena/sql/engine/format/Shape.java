package org.milena.sql.engine.format;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.AvroRuntimeException;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.RowType;
import org.milena.schema.InvalidSchemaException;
import org.milena.schema.format.Schemas;

/**
 * The format and the SQL type of a topic's keys or values. The fields of a ROW become columns, and any other type becomes one column.
 *
 * @param recordTypes empty without a schema
 * @param unions      whether a column hides the branch of a union
 * @param reading     null unless a correction changes how the content is read
 */
public record Shape(Format format, List<RecordType> recordTypes, boolean unions, LogicalType type, Reading reading) {

    /** A field at any depth. Its path starts at the whole content. */
    public record Field(List<String> path, LogicalType type) {
    }

    /**
     * A key or value from a topic.
     *
     * @param schemaHeader the record header that identifies its schema, or null
     */
    public record Sample(byte[] bytes, byte[] schemaHeader) {
    }

    /** A shape without a schema. */
    public Shape(Format format, LogicalType type) {
        this(format, List.of(), false, type, null);
    }

    /**
     * Returns the shape of the subject's latest schema, or else of the schemas that the samples name.
     *
     * @param samples oldest first
     * @param several whether the fields of several record types may be combined
     */
    public static Optional<Shape> registered(Subject subject, Optional<Registered> latest, List<Sample> samples, boolean several) {
        SampledTypes types = new SampledTypes(samples, subject, several);
        return latest.map(types::of).or(types::infer);
    }

    /**
     * Infers the shape of samples without a schema: JSON objects, or else raw values.
     *
     * @param jsonShare the fraction of the samples that must be JSON objects
     */
    public static Shape infer(List<Sample> samples, double jsonShare) {
        List<Map<?, ?>> objects = new ArrayList<>();
        samples.forEach(sample -> jsonObject(sample.bytes()).ifPresent(objects::add));
        LogicalType type = objects.size() >= jsonShare * samples.size() ? JsonInference.of(objects) : null;
        return type instanceof RowType ? new Shape(Format.JSON, type)
                : new Shape(Format.RAW, RawValues.infer(samples.stream().map(Sample::bytes).toList()));
    }

    static Optional<Map<?, ?>> jsonObject(byte[] bytes) {
        try {
            return Json.read(bytes, 0) instanceof Map<?, ?> object ? Optional.of(object) : Optional.empty();
        } catch (UnreadableException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the schema for a result topic's keys or values, or null if the format has none.
     *
     * @param name the name of the record or message
     * @throws IllegalArgumentException with the reason, if the format cannot express the columns
     */
    public static String schemaFor(RowType columns, Format format, String name) {
        try {
            String text = switch (format) {
                case AVRO -> AvroTypes.toSchema(columns, name);
                case PROTOBUF -> ProtobufTypes.toSchema(columns, name);
                case JSON_SCHEMA -> JsonSchemaTypes.toSchema(columns, name);
                case JSON, RAW -> null;
            };
            return text == null ? null : Schemas.parse(format.schemaType(), text, List.of()).canonicalText();
        } catch (InvalidSchemaException | AvroRuntimeException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Infers the shape of decoded JSON values, which need not be objects. */
    public static Shape ofJson(List<Object> values) {
        return new Shape(Format.JSON, JsonInference.of(values));
    }

    /** Applies the logical types that a converter has noted in the registered schema, if there is one. */
    public Shape withConnectTypes(Subject subject) {
        return recordTypes.stream().findFirst().flatMap(first -> subject.schema(first.schema()).map(found -> ConnectSchemas.of(found, first.name())))
                .map(typed -> new Shape(format, recordTypes, false, typed.sql(), new Reading(false, true, false, null, null))).orElse(this);
    }

    public boolean hasFields() {
        return type instanceof RowType;
    }

    public boolean hasConnectTypes() {
        return Reading.orPlain(reading).connectTypes();
    }

    /** Widens the timestamps that are written as text, where a decoded value has more digits than they do. */
    public Shape fitting(List<Object> values) {
        LogicalType widened = type;
        for (Object value : values) {
            widened = TimePrecision.fitting(Format.JSON_SCHEMA, widened, value);
        }
        return new Shape(format, recordTypes, unions, widened, reading);
    }

    /** Text or a structure that is read as a number can no longer be written. */
    public Shape withType(Field field, LogicalType replacement) {
        return new Shape(format, recordTypes, unions, FieldPaths.replace(type, field.path(), replacement),
                field.type().is(LogicalTypeFamily.NUMERIC) ? reading : Reading.orPlain(reading));
    }

    /** Returns the shape with a {@link Reading}, so that it is not written, and a primary key must have no other fields. */
    public Shape readOnly() {
        return new Shape(format, recordTypes, unions, type, Reading.orPlain(reading));
    }

    public Shape withTime(EventTime time) {
        return new Shape(format, recordTypes, unions, type, Reading.orPlain(reading).withTime(time));
    }

    /** Returns the fields by their names with dots. A change event has those of its row, and then others such as {@code source.ts_ms}. */
    public Map<String, Field> fields(boolean throughArrays) {
        Map<String, Field> fields = new LinkedHashMap<>();
        Map<String, Field> ofEvent = new LinkedHashMap<>();
        int start = Reading.orPlain(reading).changeEvents() ? 1 : 0;
        FieldPaths.all(type, throughArrays).forEach((path, fieldType) -> {
            if (start > 0 && !path.get(0).equals(ChangeEvents.AFTER)) {
                ofEvent.put(String.join(".", path), new Field(path, fieldType));
            } else if (path.size() > start) {
                fields.merge(String.join(".", path.subList(start, path.size())), new Field(path, fieldType),
                        (one, other) -> one.path().size() <= other.path().size() ? one : other);
            }
        });
        ofEvent.forEach(fields::putIfAbsent);
        return fields;
    }

    /** Whether one of the {@link #fields} is a column or a part of one. A change event has others. */
    boolean isInColumn(Field field) {
        return !Reading.orPlain(reading).changeEvents() || field.path().get(0).equals(ChangeEvents.AFTER);
    }

    /** @param wholeColumn the name of the column if the type is not a ROW */
    public List<RowType.RowField> columns(String wholeColumn) {
        if (!(type instanceof RowType row)) {
            return List.of(new RowType.RowField(wholeColumn, type));
        }
        return (Reading.orPlain(reading).changeEvents() ? (RowType) row.getTypeAt(row.getFieldIndex(ChangeEvents.AFTER)) : row).getFields();
    }

    public List<Detail> details() {
        return recordTypes.isEmpty() || hasConnectTypes() ? List.of() : unions ? List.of(Detail.values()) : List.of(Detail.TYPE, Detail.JSON);
    }

    /** The arguments are the names that the {@link #columns} and the {@link #details} have in the table. */
    public Encoding encoding(List<String> columns, Map<Detail, String> details) {
        RecordType first = recordTypes.isEmpty() ? new RecordType(null, 0, null) : recordTypes.get(0);
        return new Encoding(format, first.schemaId(), null, format == Format.PROTOBUF ? first.name() : null,
                type instanceof RowType ? columns(null).stream().map(RowType.RowField::getName).toList() : List.of(), columns,
                recordTypes.size() > 1 || first.guid() != null ? recordTypes : null, details, TimePrecision.mayExceed(format, type), reading);
    }
}
