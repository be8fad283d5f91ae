package org.milena.connector.ra;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.connector.schema.RegistryUnavailableException;
import org.milena.connector.schema.SchemaFormat;
import org.milena.connector.schema.SchemaWriter;
import org.milena.schema.wire.RecordPart;

/** Serializes the keys and values of one sender by their classes, so that {@link Deserialization} reads them back. Thread-safe. */
final class ObjectWriter implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ObjectWriter.class.getName());

    private final MilenaManagedConnectionFactory properties;
    private final SchemaFormat keyFormat;
    private final SchemaFormat valueFormat;
    private final Map<Class<?>, Optional<SchemaFormat>> formats = new ConcurrentHashMap<>();
    private final Map<SchemaFormat, SchemaWriter> writers = new ConcurrentHashMap<>();
    private volatile Jsonb jsonb;

    /** @throws IllegalArgumentException if values of the declared type cannot be written */
    ObjectWriter(MilenaManagedConnectionFactory properties, Type valueType) {
        this.properties = properties;
        this.keyFormat = SchemaFormat.parse("keyFormat", properties.getKeyFormat());
        this.valueFormat = SchemaFormat.parse("valueFormat", properties.getValueFormat());
        SchemaFormat declared = valueFormat != null ? valueFormat : SchemaFormat.of(JsonProperties.erase(valueType));
        if (declared == null || declared == SchemaFormat.JSON_SCHEMA) {
            JsonProperties.checkWritable(valueType);
        }
        for (SchemaFormat format : new SchemaFormat[] {keyFormat, declared}) {
            if (format != null) {
                writer(format);
            }
        }
    }

    /**
     * @throws IllegalArgumentException     if the object cannot be serialized
     * @throws RegistryUnavailableException if its schema's id cannot be found now
     */
    byte[] write(RecordPart part, String topic, Object data) {
        if (data == null) {
            return null;
        }
        try {
            SchemaFormat format = format(part, data);
            return format != null ? writer(format).write(part.subject(topic), data) : withoutSchema(data);
        } catch (IllegalArgumentException | JsonbException e) {
            throw new IllegalArgumentException("The " + part + " cannot be serialized: " + DeadLetters.message(e), e);
        }
    }

    /** A schema header that was copied from a received record would misdescribe the new bytes. Bytes that are passed on keep theirs. */
    boolean replacesHeader(String header, Object key, Object value) {
        return header.equals(RecordPart.KEY.headerName()) && isSerialized(RecordPart.KEY, key)
                || header.equals(RecordPart.VALUE.headerName()) && isSerialized(RecordPart.VALUE, value);
    }

    private boolean isSerialized(RecordPart part, Object data) {
        return data != null && (format(part, data) != null || !(data instanceof byte[] || data instanceof ByteBuffer));
    }

    private SchemaFormat format(RecordPart part, Object data) {
        SchemaFormat configured = part == RecordPart.KEY ? keyFormat : valueFormat;
        return configured != null ? configured : formats.computeIfAbsent(data.getClass(), ObjectWriter::formatOf).orElse(null);
    }

    private static Optional<SchemaFormat> formatOf(Class<?> type) {
        SchemaFormat format = SchemaFormat.of(type);
        if (format == null) {
            JsonProperties.checkWritable(type);
        }
        return Optional.ofNullable(format);
    }

    private SchemaWriter writer(SchemaFormat format) {
        return writers.computeIfAbsent(format, absent -> new SchemaWriter(format, properties.registry(properties.getResourceAdapter()),
                !Boolean.FALSE.equals(properties.getAutoRegisterSchemas())));
    }

    private byte[] withoutSchema(Object data) {
        if (data instanceof byte[] bytes) {
            return bytes;
        }
        if (data instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return bytes;
        }
        boolean plain = data instanceof CharSequence || data instanceof UUID || data instanceof Long || data instanceof Integer;
        String text = plain ? data.toString() : jsonb().toJson(data);
        return (data instanceof Enum ? Deserialization.unquoted(text) : text).getBytes(StandardCharsets.UTF_8);
    }

    private Jsonb jsonb() {
        if (jsonb == null) {
            synchronized (this) {
                if (jsonb == null) {
                    jsonb = JsonbBuilder.create();
                }
            }
        }
        return jsonb;
    }

    @Override
    public synchronized void close() {
        try {
            if (jsonb != null) {
                jsonb.close();
            }
        } catch (Exception e) {
            LOG.log(Level.WARNING, "JSON-B could not be closed, so its adapters may not have been destroyed", e);
        }
    }
}
