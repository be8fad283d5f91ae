package org.milena.connect.converter;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.Map;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/** Writes Connect values in Avro's binary encoding, for the schemas of {@link AvroSchemaWriter}. It reuses a buffer and is not thread-safe. */
final class AvroEncoder {

    private BinaryEncoder out;

    void encode(Schema schema, Object value, OutputStream into) throws IOException {
        if (schema.type() == Schema.Type.BYTES) { // in Confluent's format, top-level bytes have no length
            into.write(ConnectTypes.bytes(schema, value));
            return;
        }
        out = EncoderFactory.get().binaryEncoder(into, out);
        try {
            writeRequired(schema, value);
        } finally {
            out.flush();
        }
    }

    private void write(Schema schema, Object given) throws IOException {
        Object value = ConnectTypes.orDefault(schema, given);
        if (schema.isOptional()) {
            int nullBranch = AvroSchemaWriter.nullBranch(schema);
            out.writeIndex(value == null ? nullBranch : 1 - nullBranch);
        }
        if (value != null) {
            writeRequired(schema, value);
        }
    }

    private void writeRequired(Schema schema, Object value) throws IOException {
        switch (schema.type()) {
            case INT8 -> out.writeInt((Byte) value);
            case INT16 -> out.writeInt((Short) value);
            case INT32 -> out.writeInt(ConnectTypes.int32(schema, value));
            case INT64 -> out.writeLong(ConnectTypes.int64(schema, value));
            case FLOAT32 -> out.writeFloat((Float) value);
            case FLOAT64 -> out.writeDouble((Double) value);
            case BOOLEAN -> out.writeBoolean((Boolean) value);
            case STRING -> out.writeString((String) value);
            case BYTES -> out.writeBytes(ConnectTypes.bytes(schema, value));
            case ARRAY -> writeArray(schema, (Collection<?>) value);
            case MAP -> writeMap(schema, (Map<?, ?>) value);
            default -> writeStruct(schema, (Struct) value);
        }
    }

    private void writeArray(Schema schema, Collection<?> elements) throws IOException {
        out.setItemCount(elements.size());
        for (Object element : elements) {
            write(schema.valueSchema(), element);
        }
        out.writeArrayEnd();
    }

    /** A map and an array of key-value records have the same encoding. */
    private void writeMap(Schema schema, Map<?, ?> entries) throws IOException {
        out.setItemCount(entries.size());
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            write(schema.keySchema(), entry.getKey());
            write(schema.valueSchema(), entry.getValue());
        }
        out.writeMapEnd();
    }

    private void writeStruct(Schema schema, Struct struct) throws IOException {
        for (Field field : schema.fields()) {
            try {
                write(field.schema(), struct.getWithoutDefault(field.name()));
            } catch (DataException | ClassCastException e) {
                throw ConnectTypes.inField(field.name(), e);
            }
        }
    }
}
