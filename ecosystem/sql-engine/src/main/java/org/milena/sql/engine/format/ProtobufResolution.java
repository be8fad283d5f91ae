package org.milena.sql.engine.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.milena.schema.SchemaLimits;
import org.milena.schema.avro.AvroMeaning;
import org.milena.schema.format.ProtobufMeta;

/**
 * Gives a message that was decoded with its own schema the names of the table's version. Fields are matched by name and then by number, since
 * some writers number them by position. Enum values are matched by number. Parsing the bytes with the table's version instead would cut an int64
 * to 32 bits, and take a field with another wire type for absent.
 */
final class ProtobufResolution {

    private int values;

    private ProtobufResolution() {
    }

    static Object resolve(Object message, Descriptor writer, Descriptor reader) throws UnreadableException {
        return new ProtobufResolution().message((Map<?, ?>) message, writer, reader);
    }

    private Map<String, Object> message(Map<?, ?> written, Descriptor writer, Descriptor reader) throws UnreadableException {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (FieldDescriptor to : reader.getFields()) {
            if (++values > SchemaLimits.MAX_VALUES) {
                throw new UnreadableException(SchemaLimits.tooManyValues().getMessage());
            }
            FieldDescriptor from = source(writer, to);
            Object value = from == null ? null : written.get(from.getName());
            try {
                value = value == null ? absent(to) : field(value, from, to);
            } catch (UnreadableException e) {
                throw e.in(to.getName());
            }
            if (value != null) {
                fields.put(to.getName(), value);
            }
        }
        return fields;
    }

    /** Returns null if the writer has no such field. */
    static FieldDescriptor source(Descriptor writer, FieldDescriptor to) {
        FieldDescriptor numbered = writer.findFieldByNumber(to.getNumber());
        if (numbered != null && numbered.getName().equals(to.getName())) {
            return numbered;
        }
        FieldDescriptor named = namesake(writer, to);
        boolean renamed = named == null && numbered != null && namesake(to.getContainingType(), numbered) == null;
        return renamed ? numbered : named;
    }

    private static FieldDescriptor namesake(Descriptor message, FieldDescriptor field) {
        FieldDescriptor named = message.findFieldByName(field.getName());
        return named != null && family(named) == family(field) ? named : null;
    }

    /** The types of one family are comparable. */
    private static JavaType family(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG, FLOAT, DOUBLE, BOOLEAN, ENUM -> JavaType.LONG;
            case STRING, BYTE_STRING -> JavaType.STRING;
            case MESSAGE -> JavaType.MESSAGE;
        };
    }

    /** A number without a Connect name on either side stays as it is, as in Avro. */
    private static long inUnit(long number, FieldDescriptor from, FieldDescriptor to) throws UnreadableException {
        String written = ProtobufMeta.connectName(from);
        String wanted = written.isEmpty() ? "" : ProtobufMeta.connectName(to);
        if (wanted.isEmpty() || wanted.equals(written)) {
            return number;
        }
        AvroMeaning source = AvroMeaning.ofConnectName(written);
        AvroMeaning target = AvroMeaning.ofConnectName(wanted);
        OptionalLong converted = source.isNone() || source.quantity() != target.quantity() ? OptionalLong.empty()
                : target.fromSeconds(source.toSeconds(number));
        return converted.orElseThrow(() -> new UnreadableException("it was written as " + written + ", and has no exact value as " + wanted));
    }

    static Object absent(FieldDescriptor field) {
        if (field.isRepeated()) {
            return field.isMapField() ? Map.of() : List.of();
        }
        return field.hasPresence() ? null : switch (field.getJavaType()) {
            case ENUM -> field.getEnumType().getValues().get(0).getName();
            case BYTE_STRING -> new byte[0];
            default -> field.getDefaultValue();
        };
    }

    private Object field(Object value, FieldDescriptor from, FieldDescriptor to) throws UnreadableException {
        if (from.isMapField() || to.isMapField()) {
            return entries(value, from, to);
        }
        List<Object> elements = new ArrayList<>();
        for (Object element : from.isRepeated() ? (List<?>) value : List.of(value)) {
            elements.add(single(element instanceof Long number ? (Object) inUnit(number, from, to) : element, from, to));
        }
        if (to.isRepeated()) {
            boolean unset = !from.isRepeated() && (Objects.deepEquals(value, absent(from))
                    || !from.hasPresence() && value instanceof Number number && number.doubleValue() == 0);
            return unset ? List.of() : elements;
        }
        if (elements.size() > 1) {
            throw new UnreadableException("it has " + elements.size() + " values, but the table's field is not repeated");
        }
        return elements.isEmpty() ? absent(to) : elements.get(0);
    }

    private Object entries(Object value, FieldDescriptor from, FieldDescriptor to) throws UnreadableException {
        if (from.isMapField() != to.isMapField()) {
            throw mismatch(from, to);
        }
        Map<Object, Object> entries = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
            entries.put(entry.getKey(),
                    single(entry.getValue(), from.getMessageType().findFieldByNumber(2), to.getMessageType().findFieldByNumber(2)));
        }
        return entries;
    }

    private Object single(Object value, FieldDescriptor from, FieldDescriptor to) throws UnreadableException {
        if (from.getJavaType() == JavaType.MESSAGE || to.getJavaType() == JavaType.MESSAGE) {
            return nested(value, from, to);
        }
        Long number = value instanceof Long given ? given : value instanceof Boolean flag ? Long.valueOf(flag ? 1 : 0)
                : from.getJavaType() == JavaType.ENUM ? Long.valueOf(from.getEnumType().findValueByName((String) value).getNumber()) : null;
        return switch (to.getJavaType()) {
            case INT, LONG -> number == null ? value : number;
            case BOOLEAN -> number != null && (number == 0 || number == 1) ? (Object) (number == 1) : value;
            case ENUM -> {
                EnumValueDescriptor symbol = number == null || number != number.intValue() ? null
                        : to.getEnumType().findValueByNumber(number.intValue());
                yield symbol == null ? value : symbol.getName();
            }
            case STRING -> value instanceof byte[] bytes ? RawValues.read(bytes, ColumnTypes.STRING).toString() : value;
            case BYTE_STRING -> value instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : value;
            default -> value;
        };
    }

    private Object nested(Object value, FieldDescriptor from, FieldDescriptor to) throws UnreadableException {
        if (from.getJavaType() != to.getJavaType() || !isRelated(from.getMessageType(), to.getMessageType())) {
            throw mismatch(from, to);
        }
        if (value instanceof Map<?, ?> fields) {
            return message(fields, from.getMessageType(), to.getMessageType());
        }
        FieldDescriptor wrapped = to.getMessageType().findFieldByNumber(1);
        return value instanceof Instant || wrapped == null ? value : single(value, from.getMessageType().findFieldByNumber(1), wrapped);
    }

    /** A message counts as renamed if it has kept the names of its fields. */
    private static boolean isRelated(Descriptor writer, Descriptor reader) {
        if (writer.getName().equals(reader.getName())) {
            return true;
        }
        List<FieldDescriptor> shared = writer.getFields().stream().filter(field -> source(reader, field) != null).toList();
        return (!shared.isEmpty() || writer.getFields().isEmpty())
                && shared.stream().allMatch(field -> reader.findFieldByName(field.getName()) != null);
    }

    private static UnreadableException mismatch(FieldDescriptor from, FieldDescriptor to) {
        return new UnreadableException("it was written as " + typeName(from) + ", but the table's field is " + typeName(to));
    }

    private static String typeName(FieldDescriptor field) {
        return field.isMapField() ? "a map" : field.getJavaType() == JavaType.MESSAGE ? field.getMessageType().getFullName()
                : field.getType().name().toLowerCase(Locale.ROOT);
    }
}
