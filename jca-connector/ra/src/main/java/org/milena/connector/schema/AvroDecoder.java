package org.milena.connector.schema;

import java.io.ByteArrayInputStream;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;

/** Reads Avro into a generated class, resolving the writer's schema against the class's, or generically. */
final class AvroDecoder implements SchemaReader.Decoder {

    private static final int MAX_REFERENCES = 1000;

    private final Library avro;
    private final RegistryClient registry;
    private final Class<?> type;
    private final boolean generated;
    private final Object decoders;
    /** Null if Avro needs none. */
    private final AvroTrust trust;

    AvroDecoder(Library avro, RegistryClient registry, String part, Class<?> type) {
        this.avro = avro;
        this.registry = registry;
        this.type = type == null ? Object.class : type;
        this.decoders = avro.call(avro.type("org.apache.avro.io.DecoderFactory"), "get");
        this.generated = avro.type("org.apache.avro.specific.SpecificRecord").isAssignableFrom(this.type)
                && !Modifier.isAbstract(this.type.getModifiers());
        if (!generated && !this.type.isAssignableFrom(avro.type("org.apache.avro.generic.GenericData$Record"))
                && !AvroEncoder.PRIMITIVES.containsKey(this.type)) {
            throw new IllegalArgumentException(part + "Type: " + this.type.getName() + " is not a class that Avro has generated. Use a generated"
                    + " class, or declare a GenericRecord and omit " + part + "Type");
        }
        avro.type("org.apache.avro.Schema"); // fails the deployment if a library that Avro needs is missing
        this.trust = generated ? AvroTrust.grant(avro, type, ownSchema()) : null;
    }

    private Object ownSchema() {
        return avro.call(avro.create("org.apache.avro.specific.SpecificData", type.getClassLoader()), "getSchema", type);
    }

    @Override
    public void close() {
        if (trust != null) {
            trust.close();
        }
    }

    @Override
    public Function<ByteBuffer, Object> forWriter(RegistryClient.Schema writer) {
        Object schema = parse(avro.create("org.apache.avro.Schema$Parser"), writer, new HashSet<>());
        if (avro.call(schema, "getType").toString().equals("BYTES")) { // Confluent's serializers write these without a length
            return payload -> checked(Arrays.copyOfRange(payload.array(), payload.position(), payload.limit()));
        }
        Object reader = generated ? avro.create("org.apache.avro.specific.SpecificDatumReader", type)
                : avro.create("org.apache.avro.generic.GenericDatumReader");
        avro.call(reader, "setSchema", schema);
        AvroLengths lengths = new AvroLengths(avro, schema);
        boolean evolved = generated && !schema.equals(ownSchema());
        return payload -> {
            lengths.check(payload);
            Object decoder = evolved ? unsizedDecoder(payload)
                    : avro.call(decoders, "binaryDecoder", payload.array(), payload.position(), payload.remaining(), null);
            Object value = avro.call(reader, "read", null, decoder);
            return checked(value instanceof CharSequence text ? text.toString() : value);
        };
    }

    /** Avro 1.12.2 estimates a collection's size by the reader's schema and refuses valid data, unless the decoder hides how much is left. */
    private Object unsizedDecoder(ByteBuffer payload) {
        return avro.call(decoders, "directBinaryDecoder", new ByteArrayInputStream(payload.array(), payload.position(), payload.remaining()), null);
    }

    /** The parser remembers the named types of the references, and refuses to see one twice. */
    private Object parse(Object parser, RegistryClient.Schema schema, Set<String> parsed) {
        for (RegistryClient.Reference reference : schema.references()) {
            if (parsed.size() == MAX_REFERENCES) {
                throw new IllegalArgumentException("The schema has more than " + MAX_REFERENCES + " references");
            }
            if (parsed.add(reference.name())) {
                parse(parser, registry.resolve(reference), parsed);
            }
        }
        return avro.call(parser, "parse", schema.text());
    }

    private Object checked(Object value) {
        if (value != null && !type.isInstance(value)) {
            throw new IllegalArgumentException("The Avro data is a " + value.getClass().getName() + ", not a " + type.getName());
        }
        return value;
    }
}
