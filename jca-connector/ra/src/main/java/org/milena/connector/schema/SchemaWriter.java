package org.milena.connector.schema;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes objects as a zero byte, a schema id and the payload. The registry is asked once per schema and subject. Thread-safe. It may outlive an
 * application, so it holds the application's schemas only weakly.
 */
public final class SchemaWriter {

    /** One object, as the library of its format sees it. */
    interface Encoder {

        /** An object that equals that of every other object with the same schema. */
        Object schemaKey();

        Definition definition();

        void writeTo(ByteArrayOutputStream out);
    }

    /** A schema and the files that it imports; each is registered under its name as the subject. */
    record Definition(String name, String text, List<Definition> imports) {
    }

    private final SchemaFormat format;
    private final RegistryClient registry;
    private final boolean autoRegister;
    private final Map<Object, Map<String, Integer>> ids = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param autoRegister whether unknown schemas are registered; otherwise they are refused */
    public SchemaWriter(SchemaFormat format, RegistryTransport transport, boolean autoRegister) {
        this.format = format;
        this.registry = new RegistryClient(transport);
        this.autoRegister = autoRegister;
    }

    /**
     * @throws RegistryUnavailableException if the schema's id cannot be found now
     * @throws IllegalArgumentException if the object is not of the format, or the registry refuses its schema
     */
    public byte[] write(String subject, Object data) {
        ClassLoader own = data.getClass().getClassLoader();
        Library library = new Library(own != null ? own : Thread.currentThread().getContextClassLoader());
        Encoder encoder = format == SchemaFormat.AVRO ? new AvroEncoder(library, data) : new ProtobufEncoder(library, data);
        Map<String, Integer> bySubject = ids.computeIfAbsent(encoder.schemaKey(), unknown -> new ConcurrentHashMap<>());
        Integer id = bySubject.get(subject);
        if (id == null) {
            RegistryClient.Schema schema = withReferences(encoder.definition());
            id = autoRegister ? registry.register(subject, schema) : registry.lookUp(subject, schema).getInt("id");
            bySubject.put(subject, id);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ByteBuffer.allocate(SchemaReader.PREFIX_BYTES).put((byte) 0).putInt(id).array());
        encoder.writeTo(out);
        return out.toByteArray();
    }

    private RegistryClient.Schema withReferences(Definition definition) {
        List<RegistryClient.Reference> references = new ArrayList<>();
        for (Definition imported : definition.imports()) {
            RegistryClient.Schema schema = withReferences(imported);
            if (autoRegister) {
                registry.register(imported.name(), schema);
            }
            int version = registry.lookUp(imported.name(), schema).getInt("version");
            references.add(new RegistryClient.Reference(imported.name(), imported.name(), version));
        }
        return new RegistryClient.Schema(format.name(), definition.text(), references);
    }
}
