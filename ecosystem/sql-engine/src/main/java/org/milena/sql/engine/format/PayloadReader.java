package org.milena.sql.engine.format;

import com.google.common.base.Suppliers;
import com.google.protobuf.Descriptors.Descriptor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.avro.Schema;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.SchemaType;
import org.milena.schema.format.AvroResolution;
import org.milena.schema.format.DecodedValue;
import org.milena.schema.format.SchemaModels;
import org.milena.schema.json.ConnectJson;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaFrame;

/** Decodes the payloads of one writer's schema, and gives their fields the names that the table's schemas have. It is used by one thread. */
final class PayloadReader {

    private final Registered writer;
    private final Encoding encoding;
    private final Set<Detail> details;
    /** The table's record types in the writer's format. */
    private final Map<RecordType, Registered> table = new LinkedHashMap<>();
    private final List<AvroTarget> avroTargets = new ArrayList<>();
    private final Map<String, Optional<Messages>> messages = new HashMap<>();
    private final Map<String, LogicalType> ownTypes = new HashMap<>();
    /** Null unless the values depend on the titles that a converter has written. */
    private final ConnectJson connectJson;
    /** By Protobuf message; null unless the table has Connect's types. */
    private final Map<String, ConnectType> connectTypes;
    private final FieldChanges jsonChanges;
    private JsonUnions jsonUnions;

    /** A decoded key or value. The type and the branches may be null if the query does not use them. */
    record Content(Object value, String type, Map<String, String> branches, FieldChanges changes) {

        Content(Object value, String type, Map<String, String> branches) {
            this(value, type, branches, FieldChanges.NONE);
        }
    }

    /** @param name null for a union */
    private record AvroTarget(String name, Set<String> aliases, AvroResolution resolution, Supplier<FieldChanges> changes) {
    }

    private record Messages(Descriptor writer, Descriptor reader, FieldChanges changes) {
    }

    /**
     * @param schemas of the table's record types, without those that were deleted from the registry
     * @param details those that the query uses
     */
    PayloadReader(Registered writer, Encoding encoding, Map<RecordType, Registered> schemas, Set<Detail> details) {
        this.writer = writer;
        this.encoding = encoding;
        this.details = details;
        table.putAll(schemas);
        table.values().removeIf(schema -> schema.parsed().type() != writer.parsed().type());
        connectTypes = Reading.orPlain(encoding.reading()).connectTypes() ? new HashMap<>() : null;
        Registered jsonTable = writer.parsed().type() == SchemaType.JSON ? sameJsonType(writer, List.copyOf(table.values())) : null;
        jsonChanges = jsonTable == null ? FieldChanges.NONE : FieldChanges.between(writer, jsonTable, null);
        connectJson = jsonTable == null || connectTypes != null ? null
                : ConnectJson.between(writer.parsed().canonicalText(), jsonTable.parsed().canonicalText()).orElse(null);
        if (writer.parsed().type() == SchemaType.AVRO) {
            table.values().forEach(reader -> avroTargets.add(new AvroTarget(reader.typeName(), reader.aliases(),
                    new AvroResolution(writer.parsed(), reader.parsed()), Suppliers.memoize(() -> FieldChanges.between(writer, reader, null))::get)));
        }
    }

    private static Registered sameJsonType(Registered writer, List<Registered> table) {
        return table.stream().filter(each -> table.size() == 1 || each.parsed().recordNames().equals(writer.parsed().recordNames()))
                .findFirst().orElse(writer);
    }

    Content read(SchemaFrame frame, RecordPart part) throws InvalidPayloadException, UnreadableException {
        Content content = switch (writer.parsed().type()) {
            case AVRO -> avro(frame.bytes(), frame.from(), part);
            case PROTOBUF -> protobuf(frame.bytes(), frame.from(), part);
            case JSON -> json(frame.bytes(), frame.from());
        };
        if (connectTypes == null) {
            return content;
        }
        return new Content(connectTypes.computeIfAbsent(content.type(), this::connectType).convert(content.value()), null, null, content.changes());
    }

    /** Avro and Protobuf have been resolved to the names and units of the table's schema. */
    private ConnectType connectType(String message) {
        return ConnectSchemas.of(writer.parsed().type() == SchemaType.JSON ? writer : table.values().stream().findFirst().orElse(writer), message);
    }

    /** Returns all fields under the writer's names. */
    Object asWritten(SchemaFrame frame) throws UnreadableException {
        try {
            return writer.parsed().type() == SchemaType.JSON ? Json.read(frame.bytes(), frame.from())
                    : writer.parsed().decode(frame.bytes(), frame.from());
        } catch (InvalidPayloadException e) {
            throw new UnreadableException(e.getMessage());
        }
    }

    private Content avro(byte[] bytes, int from, RecordPart part) throws InvalidPayloadException, UnreadableException {
        AvroTarget target = null;
        for (AvroTarget candidate : avroTargets) {
            // Avro's resolution ignores the namespace, so two types can match.
            if (!candidate.resolution().isOtherType(bytes, from)
                    && (target == null || candidate.resolution().writtenType(bytes, from).equals(candidate.name()))) {
                target = candidate;
            }
        }
        if (target == null) {
            return otherAvro(bytes, from, part);
        }
        if (details.isEmpty()) {
            return new Content(target.resolution().decode(bytes, from), null, null, target.changes().get());
        }
        DecodedValue decoded = target.resolution().decodeWithBranches(bytes, from);
        String type = target.name() != null ? target.name() : decoded.branches().get("");
        String written = target.resolution().writtenType(bytes, from);
        if (type != null && !type.equals(written) && simpleName(type).equals(simpleName(written))
                && !writer.aliases().contains(type) && !target.aliases().contains(written)) {
            type = written; // another namespace without an alias
        }
        return new Content(decoded.value(), type, decoded.branches(), target.changes().get());
    }

    private static String simpleName(String fullName) {
        return fullName.substring(fullName.lastIndexOf('.') + 1);
    }

    private Content otherAvro(byte[] bytes, int from, RecordPart part) throws InvalidPayloadException, UnreadableException {
        DecodedValue decoded = writer.parsed().decodeWithBranches(bytes, from);
        String type = decoded.branches().getOrDefault("", writer.typeName());
        if (!avroTargets.isEmpty() && !encoding.fields().isEmpty()) {
            requireAllTypes(type, avroTargets.stream().map(AvroTarget::name).toList(), part);
        }
        if (encoding.fields().isEmpty() && decoded.value() instanceof Map) {
            return new Content(decoded.value(), type, decoded.branches());
        }
        // Some timestamps are decoded as numbers, which a column would read in its own unit.
        LogicalType own = ownTypes.computeIfAbsent(type, this::ownType);
        Object value = own.is(LogicalTypeRoot.VARCHAR) ? decoded.value()
                : Values.toPlain(Values.toInternal(decoded.value(), own, true), own, Values.Style.RECORD);
        return new Content(value, type, decoded.branches());
    }

    private LogicalType ownType(String name) {
        Schema root = SchemaModels.avro(writer.parsed());
        Integer branch = root.isUnion() && name != null ? root.getIndexNamed(name) : null;
        return TimePrecision.widest(Format.AVRO, AvroTypes.toSql(branch == null ? root : root.getTypes().get(branch)));
    }

    private Content protobuf(byte[] bytes, int from, RecordPart part) throws InvalidPayloadException, UnreadableException {
        String name = writer.parsed().messageName(bytes, from);
        if (!messages.containsKey(name)) {
            List<String> known = encoding.recordTypes().stream().map(RecordType::name).toList();
            if (encoding.messageName() != null && !known.contains(name)) {
                requireAllTypes(name, known, part);
            }
            messages.put(name, table.entrySet().stream().filter(type -> name.equals(type.getKey().name()) && type.getValue() != writer).findFirst()
                    .map(Map.Entry::getValue).flatMap(schema -> schema.message(name)
                            .map(reader -> new Messages(writer.message(name).orElseThrow(), reader, FieldChanges.between(writer, schema, name)))));
        }
        Object value = writer.parsed().decode(bytes, from);
        Messages versions = messages.get(name).orElse(null);
        return versions == null ? new Content(value, name, Map.of())
                : new Content(ProtobufResolution.resolve(value, versions.writer(), versions.reader()), name, Map.of(), versions.changes());
    }

    Content json(byte[] bytes, int from) throws UnreadableException {
        Object value = jsonValue(bytes, from);
        if (jsonUnions == null && !details.isEmpty()) {
            jsonUnions = new JsonUnions(writer);
        }
        return new Content(value, details.contains(Detail.TYPE) ? jsonUnions.typeName(ByteBuffer.wrap(bytes).position(from)) : null,
                details.contains(Detail.BRANCHES) ? jsonUnions.branches(value) : null, jsonChanges);
    }

    private Object jsonValue(byte[] bytes, int from) throws UnreadableException {
        Object written = Json.read(bytes, from);
        if (connectJson == null) {
            return written;
        }
        try {
            String text = new String(bytes, from, bytes.length - from, StandardCharsets.UTF_8);
            String converted = connectJson.rewrite(text);
            return converted.equals(text) ? written : Json.read(converted.getBytes(StandardCharsets.UTF_8), 0);
        } catch (InvalidPayloadException e) {
            throw new UnreadableException(e.getMessage());
        }
    }

    /** A query that cannot tell the types apart would take a record of an unexpected type for one with missing fields. */
    private void requireAllTypes(String type, List<String> known, RecordPart part) throws UnreadableException {
        if (!details.contains(Detail.TYPE) && !details.contains(Detail.JSON)) {
            throw new UnreadableException("it is a " + type + ", but the table has the columns of " + String.join(", ", known)
                    + ". A statement reads all record types if it uses " + Detail.TYPE.column(part) + " or " + Detail.JSON.column(part));
        }
    }
}
