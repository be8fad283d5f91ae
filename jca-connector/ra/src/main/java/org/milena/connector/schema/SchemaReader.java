package org.milena.connector.schema;

import java.util.List;
import java.util.function.Function;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.InvalidSchemaException;
import org.milena.schema.client.RegistryClient;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryTransport;
import org.milena.schema.client.ResolvedSchema;
import org.milena.schema.client.SchemaCache;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaFrame;

/** Reads keys or values that name their schema in a prefix or a header. Used by one thread at a time. */
public final class SchemaReader implements AutoCloseable {

    /** Reads the payloads that were written with one schema. */
    interface PayloadReader {
        Object read(SchemaFrame frame) throws InvalidPayloadException;
    }

    /** Reads one format. */
    interface Decoder {

        /** @param subject that of the record's topic */
        PayloadReader forWriter(ResolvedSchema writer, String subject) throws InvalidSchemaException;

        /** Undoes what the decoder has changed in the format's library. */
        default void close() {
        }
    }

    private record Preparer(SchemaFormat format, RegistryClient registry, Decoder decoder) implements SchemaCache.Preparer<PayloadReader> {

        @Override
        public PayloadReader prepare(ResolvedSchema schema, String subject) throws InvalidSchemaException {
            format.require(schema.entry());
            return decoder.forWriter(format == SchemaFormat.PROTOBUF ? withImports(schema) : schema, subject);
        }

        /** A generated class reads without the imports, which serve only to compare field numbers. */
        private ResolvedSchema withImports(ResolvedSchema schema) {
            try {
                return registry.serialized().resolve(schema.entry());
            } catch (RegistryClientException e) {
                if (e.kind() == RegistryClientException.Kind.FORBIDDEN || e.kind() == RegistryClientException.Kind.REFUSED) {
                    return schema;
                }
                throw e;
            }
        }

        @Override
        public boolean needsReferences() {
            return format == SchemaFormat.AVRO;
        }
    }

    private final RecordPart part;
    private final Decoder decoder;
    private final SchemaCache<PayloadReader> readers;

    /**
     * @param types the classes to read into; none for generic Avro data or JSON text
     * @param json  binds JSON text to one of the classes
     * @throws IllegalArgumentException if a type does not suit the format, or the application lacks the library
     */
    public SchemaReader(SchemaFormat format, RegistryTransport transport, RecordPart part, ClassLoader application, List<Class<?>> types,
                        Function<Class<?>, Function<String, Object>> json, AvroNames names) {
        RegistryClient registry = new RegistryClient(transport);
        this.part = part;
        this.decoder = switch (format) {
            case AVRO -> AvroDecoder.of(Library.of(types, application), part, types,
                    (writer, subject) -> names.acceptsOther(registry, writer, subject));
            case PROTOBUF -> new ProtobufDecoder(Library.of(types, application), part, types);
            case JSON_SCHEMA -> new JsonDecoder(types, json);
        };
        this.readers = new SchemaCache<>(format == SchemaFormat.PROTOBUF ? registry.serialized() : registry,
                new Preparer(format, registry, decoder));
    }

    /**
     * @param header the value of the part's last schema header, or null
     * @throws RegistryUnavailableException if the schema cannot be fetched now
     * @throws IllegalArgumentException if the data cannot be read
     */
    public Object read(String topic, byte[] header, byte[] data) {
        if (data == null) {
            return null;
        }
        SchemaFrame frame = SchemaFrame.of(header, data);
        if (frame == null) {
            throw new IllegalArgumentException("The " + part + " does not start with a zero byte and a schema id, and the record has no header "
                    + part.headerName() + ". " + part + "Format requires one of them");
        }
        try {
            return readers.get(frame.id(), part.subject(topic)).read(frame);
        } catch (RegistryClientException e) {
            throw RegistryUnavailableException.unlessFinal(e);
        } catch (InvalidPayloadException e) {
            throw new IllegalArgumentException("The " + part + " with schema " + frame.id() + " cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        decoder.close();
    }
}
