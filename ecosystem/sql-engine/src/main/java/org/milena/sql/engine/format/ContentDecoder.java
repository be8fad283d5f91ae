package org.milena.sql.engine.format;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.RowType;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.client.ResolvedSchema;
import org.milena.schema.client.SchemaCache;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaFrame;
import org.milena.schema.wire.SchemaId;
import org.milena.sql.engine.format.PayloadReader.Content;

/**
 * Decodes keys or values into their columns of a row. Each is decoded with the schema that it names, so a topic may hold several versions and
 * record types. It is used by one thread at a time.
 */
public final class ContentDecoder {

    /** A schema that is missing may be imported later. */
    private static final Duration REMEMBER_FAILURES = Duration.ofSeconds(10);

    private final Encoding encoding;
    private final Reading reading;
    private final boolean primaryKey;
    private final ConnectWrapper wrapper = new ConnectWrapper();
    /** Null for any other format. */
    private final CsvValues csv;
    /** The position of the time column if the reading computes it, or else -1. */
    private final int computedTime;
    private final ZoneId zone;
    private final Subject subject;
    private final RecordPart part;
    private final int[] positions;
    private final List<LogicalType> types;
    private final boolean[] exact;
    private final Map<Detail, Integer> details = new EnumMap<>(Detail.class);
    private final SchemaCache<PayloadReader> readers;
    private Map<RecordType, Registered> tableSchemas;
    private RegistryClientException lastForbidden;
    /** Null unless the content has fields. */
    private final UnknownFields unknownFields;
    private RecordWarnings warnings;
    /** How the schema of the last content differs from the table's. */
    private FieldChanges changes = FieldChanges.NONE;

    /**
     * The rows to fill.
     *
     * @param stored     has at least the encoding's columns
     * @param metadata   the names of the columns that follow, among them the {@link Detail}s that the query uses
     * @param timeColumn the event time, which has milliseconds by definition
     * @param upsert     whether the key identifies a row
     */
    public record Target(RowType stored, List<String> metadata, String timeColumn, boolean upsert) {
    }

    public ContentDecoder(Encoding encoding, Target target, Subject subject, RecordPart part) {
        RowType row = target.stored();
        this.encoding = encoding;
        this.reading = Reading.orPlain(encoding.reading());
        this.primaryKey = target.upsert() && part == RecordPart.KEY;
        this.csv = reading.csv() == null ? null : new CsvValues(reading.csv());
        this.computedTime = reading.time() == null ? -1 : row.getFieldIndex(reading.time().column());
        this.zone = reading.time() == null ? ZoneOffset.UTC : ZoneId.of(reading.time().zone());
        this.subject = subject;
        this.part = part;
        this.positions = encoding.columns().stream().mapToInt(row::getFieldIndex).toArray();
        this.types = Arrays.stream(positions).mapToObj(row::getTypeAt).toList();
        this.exact = new boolean[positions.length];
        for (int i = 0; i < exact.length; i++) {
            exact[i] = (encoding.format().schemaType() != null || reading.wrapped() || primaryKey)
                    && !encoding.columns().get(i).equals(target.timeColumn())
                    && (encoding.exactTimes() || !TimePrecision.mayExceed(encoding.format(), types.get(i)));
        }
        encoding.withDetails(target.metadata()::contains).details()
                .forEach((detail, column) -> details.put(detail, row.getFieldCount() + target.metadata().indexOf(column)));
        this.readers = new SchemaCache<>(subject.client(), (schema, name) -> prepare(schema), REMEMBER_FAILURES, System::nanoTime);
        this.unknownFields = encoding.fields().isEmpty() ? null
                : new UnknownFields(RowType.of(types.toArray(LogicalType[]::new), encoding.fields().toArray(String[]::new)));
    }

    /** Makes the decoder report the columns that a schema has lost, and the fields of JSON values without a schema that have no column. */
    public void reportTo(RecordWarnings recipient) {
        warnings = recipient;
    }

    /**
     * Sets the encoding's columns in the row. Null content leaves them unchanged.
     *
     * @param schemaHeader the record header that identifies the schema, or null
     * @throws RegistryClientException if a schema cannot be fetched at present
     */
    public Outcome decode(byte[] bytes, byte[] schemaHeader, GenericRowData row) throws UnreadableException {
        if (bytes == null) {
            return Outcome.DELETION;
        }
        if (encoding.format() == Format.RAW) {
            boolean nullKey = primaryKey && RawValues.isNullKey(bytes) && !types.get(0).is(LogicalTypeFamily.BINARY_STRING);
            row.setField(positions[0], nullKey ? null : RawValues.read(bytes, types.get(0)));
            return Outcome.ROW;
        }
        SchemaFrame frame = frame(bytes, schemaHeader);
        Content content = frame == null ? unframed(bytes) : framed(frame);
        Object value = reading.changeEvents() ? ChangeEvents.row(content.value(), encoding.fields()) : content.value();
        setColumns(value, row);
        if (warnings != null) {
            report(value, content.changes());
        }
        changes = content.changes();
        if (computedTime >= 0) {
            row.setField(computedTime, reading.time().read(content.value(), zone));
        }
        if (primaryKey) {
            requireWholeKey(value, frame);
        }
        setDetails(content, frame, row);
        if (value == null && csv != null) {
            return Outcome.HEADER;
        }
        return value == null && (reading.wrapped() || reading.changeEvents()) ? Outcome.DELETION : Outcome.ROW;
    }

    /** Returns the whole content as maps, lists and scalars, before it is converted to columns. Not for the format {@link Format#RAW}. */
    public Object plain(byte[] bytes, byte[] schemaHeader) throws UnreadableException {
        SchemaFrame frame = frame(bytes, schemaHeader);
        return (frame == null ? unframed(bytes) : framed(frame)).value();
    }

    private SchemaFrame frame(byte[] bytes, byte[] schemaHeader) {
        return csv == null ? SchemaFrame.of(schemaHeader, bytes) : null;
    }

    private void setColumns(Object value, GenericRowData row) throws UnreadableException {
        if (encoding.fields().isEmpty()) {
            row.setField(positions[0], Values.toInternal(value, types.get(0), exact[0]));
        } else if (value instanceof Map<?, ?> fields) {
            for (int i = 0; i < positions.length; i++) {
                if (positions[i] != computedTime) {
                    row.setField(positions[i], Values.field(fields, encoding.fields().get(i), types.get(i), exact[i]));
                }
            }
        } else if (value != null) {
            throw new UnreadableException("expected an object, but found " + Values.describe(value));
        }
    }

    private void report(Object value, FieldChanges current) {
        if (current != changes) {
            current.report(warnings, reading.changeEvents());
        }
        boolean sampled = part == RecordPart.VALUE && encoding.format() == Format.JSON && csv == null;
        if (sampled && unknownFields != null && !warnings.isFull(RecordWarnings.Kind.UNKNOWN_FIELDS)) {
            unknownFields.in(value).forEach(name -> warnings.report(RecordWarnings.Kind.UNKNOWN_FIELDS, name));
        }
    }

    /** Keys that differ only in what the columns lack would become one row. */
    private void requireWholeKey(Object key, SchemaFrame frame) throws UnreadableException {
        if (key == null) {
            throw new UnreadableException("it is null, but the table has one row for each key");
        }
        // A plan of release 0.3, whose keys are NOT NULL, reads further fields of JSON without a schema.
        boolean lenient = encoding.format() == Format.JSON && encoding.reading() == null && !types.get(0).isNullable();
        Optional<String> lost = lenient || unknownFields == null ? Optional.empty() : unknownFields.in(key).stream().findFirst();
        if (lost.isEmpty() && frame != null && changes.mayLoseValues()) {
            lost = changes.lostField(reader(frame.id()).asWritten(frame));
        }
        if (lost.isPresent()) {
            throw new UnreadableException("it has a value" + (lost.get().isEmpty() ? "" : " in the field " + Values.describe(lost.get()))
                    + ", which the table's primary key lacks");
        }
    }

    /** Whether a column's value in the last content may stand for a field that its writer has not set. */
    public boolean mayBeUnset(String column, Object value) {
        boolean zero = value instanceof Number number ? number.doubleValue() == 0 : Boolean.FALSE.equals(value) || "".equals(value);
        return zero && encoding.format() == Format.PROTOBUF || changes.missing(reading.changeEvents()).contains(column);
    }

    private void setDetails(Content content, SchemaFrame frame, GenericRowData row) throws UnreadableException {
        for (Map.Entry<Detail, Integer> detail : details.entrySet()) {
            row.setField(detail.getValue(), Values.toInternal(switch (detail.getKey()) {
                case TYPE -> content.type();
                case BRANCHES -> content.branches();
                case JSON -> Json.write(frame == null ? content.value() : reader(frame.id()).asWritten(frame));
            }, detail.getKey().type()));
        }
    }

    private Content unframed(byte[] bytes) throws UnreadableException {
        if (csv != null || reading.wrapped()) {
            return new Content(csv != null ? csv.read(bytes, encoding.fields(), types) : wrapper.payload(bytes), null, null);
        }
        if (encoding.format() != Format.JSON && encoding.format() != Format.JSON_SCHEMA) {
            throw new UnreadableException("it does not start with a schema id, so it is not " + encoding.format().schemaType().displayName());
        }
        return details.isEmpty() || encoding.recordTypes().size() != 1 ? new Content(Json.read(bytes, 0), null, null)
                : reader(encoding.recordTypes().get(0).schema()).json(bytes, 0);
    }

    private Content framed(SchemaFrame frame) throws UnreadableException {
        try {
            return reader(frame.id()).read(frame, part);
        } catch (InvalidPayloadException e) {
            throw new UnreadableException(e.getMessage()).in("schema " + frame.id());
        }
    }

    private PayloadReader reader(SchemaId id) throws UnreadableException {
        if (subject.client() == null) {
            throw new UnreadableException("it names schema " + id + ", but no schema registry is set");
        }
        if (tableSchemas == null) {
            tableSchemas = fetchTableSchemas();
        }
        try {
            return readers.get(id, subject.name());
        } catch (RegistryClientException e) {
            if (e.kind() == Kind.UNAVAILABLE || e.kind() == Kind.UNAUTHORIZED) {
                throw e;
            }
            if (e.kind() == Kind.FORBIDDEN && e != lastForbidden) {
                fetchTableSchemas(); // Fails if the user has lost the right to the topic's own schema, which is no fault of a record.
                lastForbidden = e;
            }
            throw new UnreadableException("it names schema " + id + ", which "
                    + (e.kind() == Kind.REFUSED ? "cannot be used (" + e.getMessage() + ")" : "the registry lacks or the user may not read"));
        }
    }

    private Map<RecordType, Registered> fetchTableSchemas() {
        Map<SchemaId, Optional<Registered>> byId = new HashMap<>();
        Map<RecordType, Registered> schemas = new LinkedHashMap<>();
        encoding.recordTypes().forEach(type -> byId.computeIfAbsent(type.schema(), subject::schema).ifPresent(schema -> schemas.put(type, schema)));
        return schemas;
    }

    private PayloadReader prepare(ResolvedSchema schema) {
        Registered writer = tableSchemas.values().stream().filter(own -> own.source().equals(schema)).findFirst()
                .orElseGet(() -> Registered.of(schema));
        return new PayloadReader(writer, encoding, tableSchemas, details.keySet());
    }
}
