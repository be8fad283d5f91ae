package org.milena.sql.engine.format;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;
import org.milena.schema.client.RegistryClient;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaFrame;
import org.milena.schema.wire.SchemaId;
import org.milena.sql.engine.format.Values.Style;

/** Encodes some columns of a row as a key or a value. What it writes with a schema id is valid for that schema. It is used by one thread. */
public final class ContentEncoder {

    private final Encoding encoding;
    private final RecordPart part;
    private final boolean exactUnions;
    private final List<LogicalType> types;
    private final List<RowData.FieldGetter> getters;
    private final Map<Detail, RowData.FieldGetter> details = new EnumMap<>(Detail.class);
    /** One for each of the table's record types; none for a format without a schema. */
    private final List<PayloadWriter> writers;
    private final Map<String, PayloadWriter> byName = new HashMap<>();
    /** Null unless the schema is Avro and was generated for these columns. */
    private final AvroRowWriter generatedAvro;

    /**
     * Throws as {@link #prepare} does.
     *
     * @param exactUnions false for a plan of release 0.3, which writes the text of a union's column to the first branch that accepts it
     */
    public ContentEncoder(Encoding encoding, RowType row, Subject subject, RecordPart part, boolean exactUnions) throws UnreadableException {
        this.exactUnions = exactUnions;
        this.encoding = encoding;
        this.part = part;
        this.types = encoding.columns().stream().map(row::getFieldIndex).map(row::getTypeAt).toList();
        this.getters = encoding.columns().stream().map(column -> getter(row, column)).toList();
        this.generatedAvro = encoding.format() == Format.AVRO && encoding.newSchema() != null ? new AvroRowWriter(types, getters) : null;
        this.writers = writers(encoding, subject, part);
        encoding.details().forEach((detail, column) -> details.put(detail, getter(row, column)));
        writers.forEach(writer -> byName.put(writer.name(), writer));
    }

    private static RowData.FieldGetter getter(RowType row, String column) {
        int position = row.getFieldIndex(column);
        return RowData.createFieldGetter(row.getTypeAt(position).copy(true), position);
    }

    /**
     * Registers the encoding's new schema, if it has one, and checks that rows can be written.
     *
     * @throws UnreadableException     if they cannot, for example because a schema has write rules
     * @throws RegistryClientException if a schema cannot be fetched or registered
     */
    public static void prepare(Encoding encoding, Subject subject, RecordPart part) throws UnreadableException {
        writers(encoding, subject, part);
    }

    private static List<PayloadWriter> writers(Encoding encoding, Subject subject, RecordPart part) throws UnreadableException {
        if (encoding.details().containsKey(Detail.JSON)) {
            throw new UnreadableException("the column " + encoding.details().get(Detail.JSON) + " can only be read");
        }
        if (encoding.types().size() > 1 && !encoding.details().containsKey(Detail.TYPE)) {
            throw new UnreadableException("it has the record types " + typeNames(encoding) + ". Add " + Detail.TYPE.column(part)
                    + " to the columns of the INSERT");
        }
        if (encoding.newSchema() != null) {
            return List.of(writer(subject.register(encoding.format().schemaType(), encoding.newSchema()), null));
        }
        List<PayloadWriter> writers = new ArrayList<>();
        for (RecordType type : encoding.recordTypes()) {
            Registered schema = subject.schema(type.schema()).orElseThrow(() -> new RegistryClientException(Kind.UNAVAILABLE,
                    "The schema registry no longer has schema " + type.schema() + " of subject " + subject.name() + ".", null));
            if (type.guid() != null && subject.schema(SchemaId.of(schema.id()))
                    .filter(same -> same.source().entry().definition().equals(schema.source().entry().definition())).isEmpty()) {
                throw new UnreadableException("its schema " + type.guid() + " has no id in its context. Register the schema as " + subject.name());
            }
            writers.add(writer(schema, type.name()));
        }
        return writers;
    }

    private static PayloadWriter writer(Registered schema, String name) throws UnreadableException {
        try {
            RegistryClient.writable(schema.source().entry());
        } catch (RegistryClientException e) {
            throw new UnreadableException(e.getMessage());
        }
        return new PayloadWriter(schema, name);
    }

    private static String typeNames(Encoding encoding) {
        return encoding.types().stream().map(RecordType::name).collect(Collectors.joining(", "));
    }

    /** Returns null if a single column is the whole content, and it is NULL. */
    public byte[] encode(RowData row) throws UnreadableException {
        if (encoding.fields().isEmpty() && getters.get(0).getFieldOrNull(row) == null) {
            return null;
        }
        return switch (encoding.format()) {
            case RAW -> RawValues.write(getters.get(0).getFieldOrNull(row), types.get(0));
            case JSON -> Json.write(plain(row, Style.RECORD)).getBytes(StandardCharsets.UTF_8);
            case AVRO -> generatedAvro == null ? framed(row, Style.AVRO)
                    : SchemaFrame.prefixed(writers.get(0).schema().id(), generatedAvro.payload(row));
            case PROTOBUF -> framed(row, Style.PROTOBUF);
            case JSON_SCHEMA -> framed(row, Style.RECORD);
        };
    }

    private byte[] framed(RowData row, Style style) throws UnreadableException {
        if (!exactUnions) {
            return writers.get(0).writeAsGiven(plain(row, style));
        }
        String type = (String) detail(Detail.TYPE, row);
        Branches branches = new Branches(new HashMap<>(), part);
        if (detail(Detail.BRANCHES, row) instanceof Map<?, ?> named) {
            named.forEach((pointer, branch) -> branches.byPointer().compute((String) pointer, (key, old) -> (String) branch));
        }
        PayloadWriter writer = writerOf(type);
        boolean ownColumns = writers.size() == 1 && writer == writers.get(0) || encoding.fields().isEmpty();
        return writer.write(ownColumns ? plain(row, style) : fieldsOf(writer, row, style), type, branches);
    }

    private Object detail(Detail detail, RowData row) {
        return details.containsKey(detail) ? Values.toJson(details.get(detail).getFieldOrNull(row), detail.type()) : null;
    }

    private PayloadWriter writerOf(String type) throws UnreadableException {
        Registered first = writers.get(0).schema();
        PayloadWriter named = type == null ? null
                : byName.computeIfAbsent(type, any -> first.parsed().messageNames().contains(type) ? new PayloadWriter(first, type) : null);
        if (named == null && writers.size() > 1) {
            throw new UnreadableException("its record type is " + Values.describe(type) + ", but must be one of " + typeNames(encoding));
        }
        return named == null ? writers.get(0) : named;
    }

    private Object plain(RowData row, Style style) {
        if (encoding.fields().isEmpty()) {
            return Values.toPlain(getters.get(0).getFieldOrNull(row), types.get(0), style);
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < getters.size(); i++) {
            fields.put(encoding.fields().get(i), Values.toPlain(getters.get(i).getFieldOrNull(row), types.get(i), style));
        }
        return fields;
    }

    /** Picks one record type's fields from the columns of several. A column that they share can have a wider type than the field. */
    private Map<String, Object> fieldsOf(PayloadWriter writer, RowData row, Style style) throws UnreadableException {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < getters.size(); i++) {
            String name = encoding.fields().get(i);
            LogicalType own = writer.fieldType(name);
            Object value = Values.toPlain(getters.get(i).getFieldOrNull(row), types.get(i), Style.RECORD);
            if (value != null && own == null) {
                throw new UnreadableException(writer.name() + " has no field " + name + ", so that column must be NULL");
            } else if (value != null) {
                boolean json = types.get(i).is(LogicalTypeRoot.VARCHAR) && own.isAnyOf(LogicalTypeFamily.CONSTRUCTED, LogicalTypeFamily.TIMESTAMP);
                fields.put(name, Values.toPlain(Values.field(Map.of(name, json ? Json.parsedOrText(value) : value), name, own, true), own, style));
            } else if (own != null) {
                fields.put(name, null);
            }
        }
        return fields;
    }
}
