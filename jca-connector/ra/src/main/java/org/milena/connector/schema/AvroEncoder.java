package org.milena.connector.schema;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;

/** Writes a generated or generic Avro record, or a primitive. */
final class AvroEncoder implements SchemaWriter.Encoder {

    static final Map<Class<?>, String> PRIMITIVES = Map.of(String.class, "\"string\"", Integer.class, "\"int\"", Long.class, "\"long\"",
            Float.class, "\"float\"", Double.class, "\"double\"", Boolean.class, "\"boolean\"", byte[].class, "\"bytes\"");

    private final Library avro;
    private final Object data;
    /** The JSON of a primitive's schema, or null. */
    private final String primitive;

    AvroEncoder(Library avro, Object data) {
        this.avro = avro;
        this.data = data;
        this.primitive = PRIMITIVES.get(data.getClass());
        if (primitive == null && !avro.type("org.apache.avro.generic.GenericContainer").isInstance(data)) {
            throw new IllegalArgumentException(data.getClass().getName() + " is neither an Avro record nor a primitive");
        }
    }

    @Override
    public Object schemaKey() {
        return primitive != null ? primitive : schema();
    }

    private Object schema() {
        return primitive != null ? avro.call(avro.create("org.apache.avro.Schema$Parser"), "parse", primitive) : avro.call(data, "getSchema");
    }

    @Override
    public SchemaWriter.Definition definition() {
        return new SchemaWriter.Definition(null, schemaKey().toString(), List.of());
    }

    @Override
    public void writeTo(ByteArrayOutputStream out) {
        if (data instanceof byte[] bytes) { // Confluent's serializers write these without a length
            out.writeBytes(bytes);
            return;
        }
        boolean generated = avro.type("org.apache.avro.specific.SpecificRecord").isInstance(data);
        Object writer = generated ? avro.create("org.apache.avro.specific.SpecificDatumWriter", data.getClass())
                : avro.create("org.apache.avro.generic.GenericDatumWriter", schema());
        Object encoder = avro.call(avro.call(avro.type("org.apache.avro.io.EncoderFactory"), "get"), "directBinaryEncoder", out, null);
        avro.call(writer, "write", data, encoder);
    }
}
