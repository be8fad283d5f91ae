package org.milena.connector.schema;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Reads keys or values that start with a zero byte and a schema id. The registry is asked once per id. Used by one thread at a time. */
public final class SchemaReader implements AutoCloseable {

    static final int PREFIX_BYTES = 5;

    private static final int MAX_SCHEMAS = 1000;
    /** The cache is emptied when the schemas that were put into it have more characters than this. */
    private static final int MAX_CACHED_LENGTH = 4_000_000;

    /** Prepares the reading of payloads that were written with one schema. */
    interface Decoder {

        Function<ByteBuffer, Object> forWriter(RegistryClient.Schema writer);

        /** Undoes what the decoder has changed in the format's library. */
        default void close() {
        }
    }

    private final SchemaFormat format;
    private final RegistryClient registry;
    private final String part;
    private final Decoder decoder;
    private final Map<Integer, Function<ByteBuffer, Object>> known = new LinkedHashMap<>(16, 0.75f, true);
    private long cachedLength;

    /**
     * @param part key or value
     * @param type the class to read into; null reads Avro generically
     * @throws IllegalArgumentException if the type does not suit the format, or the application lacks the library
     */
    public SchemaReader(SchemaFormat format, RegistryTransport transport, String part, ClassLoader application, Class<?> type) {
        this.format = format;
        this.registry = new RegistryClient(transport);
        this.part = part;
        Library library = new Library(type == null || type.getClassLoader() == null ? application : type.getClassLoader());
        if (type != null && type.getClassLoader() != null) {
            library.type(type.getName()); // initializes the class, or reports why that fails
        }
        this.decoder = format == SchemaFormat.AVRO ? new AvroDecoder(library, registry, part, type) : new ProtobufDecoder(library, part, type);
    }

    /**
     * @throws RegistryUnavailableException if the schema cannot be fetched now
     * @throws IllegalArgumentException if the data cannot be read
     */
    public Object read(String topic, byte[] data) {
        if (data == null) {
            return null;
        }
        if (data.length < PREFIX_BYTES || data[0] != 0) {
            throw new IllegalArgumentException("The " + part + " does not start with a zero byte and a schema id, as " + part + "Format requires");
        }
        ByteBuffer buffer = ByteBuffer.wrap(data, 1, data.length - 1);
        int id = buffer.getInt();
        Function<ByteBuffer, Object> reader = known.get(id);
        if (reader == null) {
            RegistryClient.Schema writer = registry.byId(id, format, topic + "-" + part);
            reader = decoder.forWriter(writer);
            cachedLength += writer.text().length();
            if (cachedLength > MAX_CACHED_LENGTH) {
                known.clear();
                cachedLength = writer.text().length();
            }
            if (known.size() == MAX_SCHEMAS) {
                known.remove(known.keySet().iterator().next());
            }
            known.put(id, reader);
        }
        return reader.apply(buffer);
    }

    @Override
    public void close() {
        decoder.close();
    }
}
