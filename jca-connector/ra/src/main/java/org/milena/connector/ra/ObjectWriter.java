package org.milena.connector.ra;

import jakarta.json.bind.JsonbException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.connector.OutboundRecord;
import org.milena.connector.json.CheckedJson;
import org.milena.connector.schema.RegistryUnavailableException;
import org.milena.connector.schema.SchemaFormat;
import org.milena.connector.schema.SchemaWriter;
import org.milena.schema.wire.RecordPart;

/** Serializes the keys and values of one sender by their classes, so that {@link Deserialization} reads them back. Thread-safe. */
final class ObjectWriter implements AutoCloseable {

    private final MilenaManagedConnectionFactory properties;
    private final SchemaFormat keyFormat;
    private final SchemaFormat valueFormat;
    private final Map<Class<?>, Optional<SchemaFormat>> formats = new ConcurrentHashMap<>();
    private final Map<SchemaFormat, SchemaWriter> writers = new ConcurrentHashMap<>();
    private final CheckedJson json = new CheckedJson();

    /** @throws IllegalArgumentException if values of the declared type cannot be written */
    ObjectWriter(MilenaManagedConnectionFactory properties, Type valueType) {
        this.properties = properties;
        this.keyFormat = SchemaFormat.parse("keyFormat", properties.getKeyFormat());
        this.valueFormat = SchemaFormat.parse("valueFormat", properties.getValueFormat());
        SchemaFormat declared = valueFormat == null && valueType instanceof Class<?> type ? SchemaFormat.of(type) : valueFormat;
        if (declared == null || declared == SchemaFormat.JSON_SCHEMA) {
            CheckedJson.checkWritable(valueType);
        }
        for (SchemaFormat format : new SchemaFormat[] {keyFormat, declared}) {
            if (format != null) {
                writer(format);
            }
        }
    }

    /** Returns a record with the serialized key and value, and with the headers. It fails like the serialization of either. */
    OutboundRecord write(String topic, Object key, Object value, List<Map.Entry<String, byte[]>> headers) {
        OutboundRecord record = OutboundRecord.to(topic).key(write(RecordPart.KEY, topic, key)).value(write(RecordPart.VALUE, topic, value));
        headers.stream().filter(header -> !replacesHeader(header.getKey(), key, value))
                .forEach(header -> record.header(header.getKey(), header.getValue()));
        return record;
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
            if (format == SchemaFormat.JSON_SCHEMA) {
                json.checkObjects(data);
            }
            return format != null ? writer(format).write(part.subject(topic), data) : json.write(data);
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
        return configured != null ? configured
                : formats.computeIfAbsent(data.getClass(), type -> Optional.ofNullable(SchemaFormat.of(type))).orElse(null);
    }

    private SchemaWriter writer(SchemaFormat format) {
        return writers.computeIfAbsent(format, absent -> new SchemaWriter(format, properties.registry(properties.getResourceAdapter()),
                !Boolean.FALSE.equals(properties.getAutoRegisterSchemas())));
    }

    @Override
    public void close() {
        json.close();
    }
}
