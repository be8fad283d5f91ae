package org.milena.connector.schema;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import org.milena.schema.InvalidSchemaException;
import org.milena.schema.avro.AvroType;
import org.milena.schema.avro.AvroValidator;
import org.milena.schema.client.RegistryEntry;
import org.milena.schema.client.ResolvedSchema;
import org.milena.schema.wire.RecordPart;

/** Reads Avro as generic data, which has the writer's schema. */
final class AvroDecoder implements SchemaReader.Decoder {

    private final Library avro;
    private final Class<?> type;
    private final Object decoders;

    private AvroDecoder(Library avro, Class<?> type) {
        this.avro = avro;
        this.type = type;
        this.decoders = avro.call(avro.type("org.apache.avro.io.DecoderFactory"), "get");
    }

    /**
     * Returns the decoder that suits the classes.
     *
     * @param acceptsOtherName whether a single generated class receives the records of a schema with another name, in the topic of a subject
     */
    static SchemaReader.Decoder of(Library avro, RecordPart part, List<Class<?>> types, BiPredicate<RegistryEntry, String> acceptsOtherName) {
        avro.type("org.apache.avro.Schema"); // fails the deployment if a library that Avro needs is missing
        Class<?> first = types.isEmpty() ? Object.class : types.get(0);
        if (types.size() <= 1 && (first.isAssignableFrom(avro.type("org.apache.avro.generic.GenericData$Record"))
                || AvroEncoder.PRIMITIVES.containsKey(first))) {
            return new AvroDecoder(avro, first);
        }
        for (Class<?> type : types) {
            if (!avro.type("org.apache.avro.specific.SpecificRecord").isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
                throw new IllegalArgumentException(part + "Type: " + type.getName() + " is not a class that Avro has generated. List one or more"
                        + " generated classes, or declare a GenericRecord and omit " + part + "Type");
            }
        }
        return new GeneratedAvroDecoder(avro, types, acceptsOtherName);
    }

    @Override
    public SchemaReader.PayloadReader forWriter(ResolvedSchema writer, String subject) throws InvalidSchemaException {
        Object schema = parse(writer);
        AvroType written = AvroType.of(schema);
        if (written.kind() == AvroType.Kind.BYTES) { // Confluent's serializers write these without a length
            return frame -> checked(Arrays.copyOfRange(frame.bytes(), frame.from(), frame.bytes().length));
        }
        Object reader = avro.create("org.apache.avro.generic.GenericDatumReader", schema);
        return frame -> {
            AvroValidator.validate(written, frame.bytes(), frame.from(), false);
            Object decoder = avro.call(decoders, "binaryDecoder", frame.bytes(), frame.from(), frame.bytes().length - frame.from(), null);
            Object value = avro.call(reader, "read", null, decoder);
            return checked(value instanceof CharSequence text ? text.toString() : value);
        };
    }

    /** Avro's reader applies a schema's aliases even to itself, which renames a field that reuses an old name, and fails on invalid names. */
    private Object parse(ResolvedSchema writer) throws InvalidSchemaException {
        Object schema = new AvroParser(avro).parse(writer, true);
        return survivesAliases(schema) ? schema : new AvroParser(avro).parse(writer, false);
    }

    private boolean survivesAliases(Object schema) {
        try {
            return schema.equals(avro.call(avro.type("org.apache.avro.Schema"), "applyAliases", schema, schema));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private Object checked(Object value) {
        if (value != null && !type.isInstance(value)) {
            throw new IllegalArgumentException("The Avro data is a " + value.getClass().getName() + ", not a " + type.getName());
        }
        return value;
    }
}
