package org.milena.sql.engine.catalog;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.format.ChangeEvents;
import org.milena.sql.engine.format.ColumnTypes;
import org.milena.sql.engine.format.ConnectWrapper;
import org.milena.sql.engine.format.CsvValues;
import org.milena.sql.engine.format.Format;
import org.milena.sql.engine.format.RawValues;
import org.milena.sql.engine.format.Shape;
import org.milena.sql.engine.format.Shape.Sample;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Correction.Csv;
import org.milena.sql.message.Correction.KeyFormat;
import org.milena.sql.message.Correction.ValueFormat;

/** Chooses the formats and types of a topic's keys and values: those that the correction names, or else a schema's, or else inferred ones. */
final class TopicShapes {

    /** The fraction of the values that must be JSON objects. The others are unreadable, which is no reason to hide the columns. */
    private static final double JSON_VALUES = 0.5;
    private static final int MAX_COLUMNS = 1000;
    private static final int MAX_WRAPPED_FIELDS = 5000;

    private final TopicEvidence topic;
    private final Correction correction;
    private final boolean changeEvents;

    TopicShapes(TopicEvidence topic, Correction correction) {
        this.topic = topic;
        this.correction = correction;
        this.changeEvents = correction.changelog() != null;
    }

    Shape key() {
        List<Sample> samples = topic.samples(RecordPart.KEY);
        if (changeEvents && samples.isEmpty() && !topic.samples(RecordPart.VALUE).isEmpty()) {
            throw topic.invalid("the change events have no keys. Give the captured table a primary key, or set the connector's message.key.columns");
        }
        if (correction.keyFormat() == KeyFormat.CONNECT_JSON) {
            return wrapped(RecordPart.KEY, samples);
        }
        if (correction.keyType() != null) {
            LogicalType type = ColumnTypes.parse(correction.keyType()).filter(RawValues::supports).orElseThrow(
                    () -> topic.invalid("the key's type must be STRING, BYTES, INT, BIGINT or DOUBLE, not " + correction.keyType()));
            return new Shape(correction.keyFormat() == KeyFormat.JSON ? Format.JSON : Format.RAW, type);
        }
        if (correction.keyFormat() == KeyFormat.JSON) {
            return Shape.ofJson(topic.decoded(RecordPart.KEY, new Shape(Format.JSON, ColumnTypes.STRING)));
        }
        // The fields of several types would make equal primary keys of different keys.
        Shape shape = registered(RecordPart.KEY, !topic.compacted()).orElseGet(
                () -> Shape.infer(samples.stream().filter(key -> !topic.compacted() || !RawValues.isNullKey(key.bytes())).toList(), 1));
        return changeEvents ? shape.readOnly() : shape;
    }

    Shape value() {
        RowType columns = correction.columns() == null ? null : row(correction.columns());
        if (correction.csv() != null && correction.valueFormat() != ValueFormat.CSV) {
            throw topic.invalid("the member csv needs the valueFormat csv");
        }
        Shape shape;
        if (correction.valueFormat() == ValueFormat.CONNECT_JSON) {
            shape = wrapped(RecordPart.VALUE, topic.requiredValues());
        } else if (correction.valueFormat() == ValueFormat.CSV) {
            shape = csv(columns);
        } else {
            shape = registered(RecordPart.VALUE, true).orElseGet(() -> schemaless(changeEvents ? null : columns));
        }
        if (changeEvents) {
            shape = ChangeEvents.rows(shape, shape.hasConnectTypes() ? null : columns).orElseThrow(() -> topic.invalid("neither a schema nor the "
                    + "recent values are Debezium events with a row in after. For values with schema and payload, set valueFormat to connect-json"));
        }
        return correction.decimals() == null || correction.decimals().isEmpty() ? shape : withDecimals(shape);
    }

    private Optional<Shape> registered(RecordPart part, boolean several) {
        return !changeEvents ? topic.registered(part, several) : topic.registered(part, false)
                .map(shape -> shape.withConnectTypes(topic.subject(part))).map(shape -> shape.fitting(topic.decoded(part, shape)));
    }

    private Shape wrapped(RecordPart part, List<Sample> samples) {
        Shape shape = ConnectWrapper.shape(samples);
        if (shape.fields(true).size() > MAX_WRAPPED_FIELDS) {
            throw topic.invalid("the schemas of the recent " + part + "s have more than " + MAX_WRAPPED_FIELDS + " fields");
        }
        return shape.fitting(topic.decoded(part, shape));
    }

    private Shape schemaless(RowType columns) {
        if (columns == null) {
            return Shape.infer(topic.requiredValues(), JSON_VALUES);
        }
        return columns.getFieldNames().equals(List.of(TopicTable.VALUE)) && RawValues.supports(columns.getTypeAt(0))
                ? new Shape(Format.RAW, columns.getTypeAt(0)) : new Shape(Format.JSON, columns);
    }

    private Shape csv(RowType columns) {
        Csv dialect = correction.csv() == null ? new Csv(null, false) : correction.csv();
        if (dialect.delimiter() != null && (dialect.delimiter().length() != 1 || "\"\r\n".contains(dialect.delimiter()))) {
            throw topic.invalid("the CSV delimiter must be one character, other than a quote or a line break");
        }
        if (changeEvents) {
            throw topic.invalid("change events cannot be CSV");
        }
        if (columns != null) {
            return CsvValues.shape(dialect, columns);
        }
        CsvValues csv = new CsvValues(dialect);
        List<Sample> samples = topic.requiredValues();
        List<String> names = dialect.header() ? csv.names(topic.firstValues()).orElse(List.of())
                : IntStream.range(0, csv.width(samples)).mapToObj(CsvValues::numberedColumn).toList();
        if (names.isEmpty()) {
            throw topic.invalid((dialect.header() ? "no partition starts with a CSV header" : "the recent values have no common number of CSV fields")
                    + ". List the columns");
        }
        return CsvValues.shape(dialect, csv.infer(samples, names));
    }

    /** A field that has left the schema or the sample is ignored, so that the table stays usable. */
    private Shape withDecimals(Shape original) {
        Shape shape = original;
        for (RowType.RowField decimal : row(correction.decimals()).getFields()) {
            if (!decimal.getType().is(LogicalTypeRoot.DECIMAL)) {
                throw topic.invalid("the type of " + decimal.getName() + " in decimals must be a DECIMAL, such as DECIMAL(18, 2)");
            }
            Shape.Field field = shape.fields(true).get(decimal.getName());
            shape = field == null ? shape : shape.withType(field, decimal.getType());
        }
        return shape;
    }

    private RowType row(List<Correction.Column> columns) {
        if (columns.isEmpty() || columns.size() > MAX_COLUMNS) {
            throw topic.invalid("a table needs 1 to " + MAX_COLUMNS + " columns");
        }
        Set<String> names = new HashSet<>();
        List<RowType.RowField> fields = new ArrayList<>();
        for (Correction.Column column : columns) {
            if (column == null || column.name() == null || column.name().isBlank()) {
                throw topic.invalid("a column has no name");
            }
            if (!names.add(column.name())) {
                throw topic.invalid("the column " + column.name() + " is listed twice");
            }
            LogicalType type = ColumnTypes.parse(column.type()).orElseThrow(() -> topic.invalid("the column " + column.name()
                    + " has the unsupported type " + column.type() + ". Use a type such as STRING, BIGINT, DECIMAL(10, 2) or TIMESTAMP_LTZ(3)"));
            fields.add(new RowType.RowField(column.name(), type));
        }
        return new RowType(fields);
    }
}
