package org.milena.connector.schema;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.client.RegistryClient;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryEntry;
import org.milena.schema.client.RegistryTransport;
import org.milena.schema.client.SchemaDefinition;
import org.milena.schema.client.SchemaReference;
import org.milena.schema.wire.SchemaFrame;
import org.milena.schema.wire.SchemaId;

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

        /**
         * Returns the bytes between the id and the data.
         *
         * @param registered fetches the schema as readers get it
         */
        default byte[] messageIndexes(Supplier<String> registered) throws InvalidPayloadException {
            return new byte[0];
        }

        void writeTo(ByteArrayOutputStream out);
    }

    /** An object that a mapper has already written, so that its JSON needs no check. */
    public record JsonText(String json) {
    }

    /** A schema and the files that it imports; each is registered under its name as the subject. */
    record Definition(String name, String text, List<Definition> imports) {
    }

    private final SchemaFormat format;
    private final RegistryClient registry;
    private final JsonWriter json;
    private final boolean autoRegister;
    private final Map<Object, Map<String, byte[]>> prefixes = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param autoRegister whether unknown schemas are registered; otherwise they are refused */
    public SchemaWriter(SchemaFormat format, RegistryTransport transport, boolean autoRegister) {
        this.format = format;
        this.registry = new RegistryClient(transport);
        this.json = new JsonWriter(registry, System::nanoTime);
        this.autoRegister = autoRegister;
    }

    /**
     * @throws RegistryUnavailableException if the schema's id cannot be found now
     * @throws IllegalArgumentException if the object is not of the format, the registry refuses its schema, or that has write rules
     */
    public byte[] write(String subject, Object data) {
        try {
            return format == SchemaFormat.JSON_SCHEMA ? json.write(subject, data) : writeWithOwnSchema(subject, data);
        } catch (RegistryClientException e) {
            throw RegistryUnavailableException.unlessFinal(e);
        } catch (InvalidPayloadException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private byte[] writeWithOwnSchema(String subject, Object data) throws InvalidPayloadException {
        ClassLoader own = data.getClass().getClassLoader();
        Library library = new Library(own != null ? own : Thread.currentThread().getContextClassLoader());
        Encoder encoder = format == SchemaFormat.AVRO ? new AvroEncoder(library, data) : new ProtobufEncoder(library, data);
        Map<String, byte[]> bySubject = prefixes.computeIfAbsent(encoder.schemaKey(), unknown -> new ConcurrentHashMap<>());
        byte[] prefix = bySubject.get(subject);
        if (prefix == null) {
            SchemaDefinition schema = withReferences(encoder.definition(), new HashMap<>());
            int id = RegistryClient.writable(autoRegister ? registry.register(subject, schema, false) : lookUp(subject, schema)).id();
            prefix = SchemaFrame.prefixed(id, encoder.messageIndexes(() -> serialized(id, subject)));
            bySubject.put(subject, prefix);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(prefix);
        encoder.writeTo(out);
        return out.toByteArray();
    }

    private String serialized(int id, String subject) {
        return registry.serialized().byId(SchemaId.of(id), subject)
                .orElseThrow(() -> new RegistryUnavailableException("The schema registry does not return schema " + id + " yet", null))
                .definition().text();
    }

    private RegistryEntry lookUp(String subject, SchemaDefinition schema) {
        return registry.lookUp(subject, schema, false).orElseThrow(() -> new IllegalArgumentException(
                "The schema is not registered under the subject " + subject + (autoRegister ? "" : ", and autoRegisterSchemas is false")));
    }

    /** @param versions of the files that are already known, since several files can import the same one */
    private SchemaDefinition withReferences(Definition definition, Map<String, Integer> versions) {
        List<SchemaReference> references = new ArrayList<>();
        for (Definition imported : definition.imports()) {
            String name = imported.name();
            if (!versions.containsKey(name)) {
                SchemaDefinition schema = withReferences(imported, versions);
                RegistryEntry entry = autoRegister ? registry.register(name, schema, false) : null;
                versions.put(name, (entry != null && entry.version() > 0 && name.equals(entry.subject()) ? entry : lookUp(name, schema)).version());
            }
            references.add(new SchemaReference(name, name, versions.get(name)));
        }
        return new SchemaDefinition(format.schemaType(), definition.text(), references);
    }
}
