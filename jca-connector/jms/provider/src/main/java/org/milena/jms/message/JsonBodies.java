package org.milena.jms.message;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import jakarta.jms.MessageFormatException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.milena.protocol.jms.JmsFields;
import org.milena.protocol.jms.ValueType;

/**
 * The bodies of map and stream messages as plain JSON. JSON implies strings, booleans, null, doubles, and for an integer the smaller of int and long.
 * A header names every other type: for a map as a JSON object, and for a stream as {@link StreamTypes}.
 */
final class JsonBodies {

    /** The size of a record is the only limit. Buffers are not kept in thread locals, which would outlive an undeployment. */
    private static final JsonFactory JSON = JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).maxNameLength(Integer.MAX_VALUE).build())
            .recyclerPool(JsonRecyclerPools.newBoundedPool(16)).build();

    private JsonBodies() {
    }

    static EncodedBody encodeMap(Map<String, Object> entries) throws MessageFormatException {
        Map<String, Object> types = new LinkedHashMap<>();
        for (Map.Entry<String, Object> entry : entries.entrySet()) {
            Conversions.checkEncodable(entry.getKey(), "the name of a map entry"); // The parser accepts an unpaired surrogate only in a value.
            ValueType type = typeToDeclare(entry.getValue());
            if (type != null) {
                types.put(entry.getKey(), type.label());
            }
        }
        try {
            return new EncodedBody(BodyKind.MAP, writeObject(entries), types.isEmpty() ? null : writeObject(types));
        } catch (IOException e) {
            throw Conversions.formatError("Cannot write the map as JSON: " + e.getMessage(), e);
        }
    }

    static EncodedBody encodeStream(List<Object> values) throws MessageFormatException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartArray();
            for (Object value : values) {
                write(json, value);
            }
            json.writeEndArray();
        } catch (IOException e) {
            throw Conversions.formatError("Cannot write the stream as JSON: " + e.getMessage(), e);
        }
        ValueType[] types = values.stream().map(JsonBodies::typeToDeclare).toArray(ValueType[]::new);
        return new EncodedBody(BodyKind.STREAM, bytes.toByteArray(), StreamTypes.format(types));
    }

    static Map<String, Object> decodeMap(EncodedBody body) throws MessageFormatException {
        try {
            return readObject(body.value(), readObject(body.types(), Map.of()));
        } catch (IOException e) {
            throw Conversions.formatError("The record cannot be read as a MapMessage: " + e.getMessage(), e);
        }
    }

    static List<Object> decodeStream(EncodedBody body) throws MessageFormatException {
        List<Object> values = new ArrayList<>();
        if (body.value() == null) {
            return values;
        }
        StreamTypes types = new StreamTypes(body.types());
        try (JsonParser json = parser(body.value())) {
            require(json.nextToken() == JsonToken.START_ARRAY, "a JSON array is expected");
            while (json.nextToken() != JsonToken.END_ARRAY) {
                values.add(read(json, types.next()));
            }
            require(json.nextToken() == null, "text follows the JSON array");
            require(!types.hasNext(), "there are more types than values");
            return values;
        } catch (IOException e) {
            throw Conversions.formatError("The record cannot be read as a StreamMessage: " + e.getMessage(), e);
        }
    }

    /** Returns null if JSON implies the type. */
    private static ValueType typeToDeclare(Object value) {
        ValueType type = ValueType.of(value);
        boolean implied = switch (type) {
            case STRING, BOOLEAN, INT -> true;
            case LONG -> ((Long) value).intValue() != (Long) value;
            case DOUBLE -> Double.isFinite((Double) value);
            default -> false;
        };
        return implied ? null : type;
    }

    private static byte[] writeObject(Map<String, Object> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            for (Map.Entry<String, Object> entry : entries.entrySet()) {
                json.writeFieldName(entry.getKey());
                write(json, entry.getValue());
            }
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }

    /** The generator writes NaN and the infinities as strings, and surrogates as escapes, so an unpaired one is preserved. */
    private static void write(JsonGenerator json, Object value) throws IOException {
        switch (ValueType.of(value)) {
            case STRING -> json.writeString((String) value);
            case CHAR -> json.writeString(value.toString());
            case BOOLEAN -> json.writeBoolean((Boolean) value);
            case FLOAT -> json.writeNumber((Float) value);
            case DOUBLE -> json.writeNumber((Double) value);
            case BYTES -> json.writeBinary((byte[]) value);
            default -> json.writeNumber(((Number) value).longValue());
        }
    }

    private static Map<String, Object> readObject(byte[] bytes, Map<String, Object> labels) throws IOException {
        Map<String, Object> entries = new LinkedHashMap<>();
        if (bytes == null) {
            return entries;
        }
        try (JsonParser json = parser(bytes)) {
            require(json.nextToken() == JsonToken.START_OBJECT, "a JSON object is expected");
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String name = json.currentName();
                Object label = labels.get(name);
                ValueType type = label == null ? null : ValueType.labelled(label.toString());
                if (label != null && type == null || entries.containsKey(name)) {
                    throw new IOException("the member '" + name + (entries.containsKey(name) ? "' occurs twice" : "' has an unknown type"));
                }
                json.nextToken();
                entries.put(name, read(json, type));
            }
            require(json.nextToken() == null, "text follows the JSON object");
            return entries;
        }
    }

    /** @param declared null if JSON implies the type */
    private static Object read(JsonParser json, ValueType declared) throws IOException {
        JsonToken token = json.currentToken();
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        require(token.isScalarValue(), "a value is a nested object or array");
        ValueType type = declared != null ? declared : switch (token) {
            case VALUE_STRING -> ValueType.STRING;
            case VALUE_NUMBER_INT -> json.getNumberType() == JsonParser.NumberType.INT ? ValueType.INT : ValueType.LONG;
            case VALUE_NUMBER_FLOAT -> ValueType.DOUBLE;
            default -> ValueType.BOOLEAN;
        };
        Object value = type.parse(json.getText());
        if (value == null) {
            throw new IOException("the value at " + json.getParsingContext().pathAsPointer() + " is not of the type " + type.label());
        }
        return value;
    }

    private static JsonParser parser(byte[] bytes) throws IOException {
        String text = JmsFields.text(bytes);
        require(text != null, "the JSON is not valid UTF-8");
        return JSON.createParser(text);
    }

    private static void require(boolean condition, String cause) throws IOException {
        if (!condition) {
            throw new IOException(cause);
        }
    }
}
