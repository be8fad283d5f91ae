package org.milena.connector.ra;

import jakarta.json.JsonValue;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.connector.OutboundRecord;
import org.milena.connector.json.CheckedJson;
import org.milena.connector.json.JsonMode;
import org.milena.connector.schema.RegistryUnavailableException;
import org.milena.connector.schema.SchemaFormat;
import org.milena.connector.schema.SchemaWriter;
import org.milena.connector.serde.KafkaSerde;
import org.milena.schema.wire.RecordPart;

/**
 * Serializes the keys and values of one sender with its Kafka serializers, or else by their classes, so that {@link Deserialization} reads them back.
 * Thread-safe: as in Kafka's producer, all threads share a serializer.
 */
final class ObjectWriter implements AutoCloseable {

    private final SenderProperties properties;
    private final ApplicationClasses application;
    private final Type valueType;
    private final SchemaFormat keyFormat;
    private final SchemaFormat valueFormat;
    private final Map<Class<?>, Optional<SchemaFormat>> formats = new ConcurrentHashMap<>();
    private final Map<SchemaFormat, SchemaWriter> writers = new ConcurrentHashMap<>();
    private final Map<RecordPart, KafkaSerde> serializers = new EnumMap<>(RecordPart.class);
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final CheckedJson json;

    /**
     * Must be called in the application's naming context.
     *
     * @throws IllegalArgumentException if a property is wrong, or values of the declared type cannot be written
     */
    ObjectWriter(SenderProperties properties, Type valueType) {
        this.properties = properties;
        this.application = new ApplicationClasses(properties.application());
        this.valueType = valueType;
        this.keyFormat = SchemaFormat.parse("keyFormat", properties.getKeyFormat());
        this.valueFormat = SchemaFormat.parse("valueFormat", properties.getValueFormat());
        MapperChoice choice = new MapperChoice(properties.getJsonMapper(), application.loader());
        MapperChoice.Lease mapper = choice.open(JsonMode.NORMAL);
        this.json = mapper.json();
        resources.add(mapper);
        try {
            addSerializer(RecordPart.KEY, properties.getKeySerializer(), properties.getKeySerializerConfig(), keyFormat);
            addSerializer(RecordPart.VALUE, properties.getValueSerializer(), properties.getValueSerializerConfig(), valueFormat);
            if (keyFormat != null) {
                writer(keyFormat);
            }
            if (!serializers.containsKey(RecordPart.VALUE)) {
                checkValueType(choice);
            }
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void checkValueType(MapperChoice choice) {
        SchemaFormat declared = valueFormat == null && valueType instanceof Class<?> type ? SchemaFormat.of(type) : valueFormat;
        boolean isJson = declared == null || declared == SchemaFormat.JSON_SCHEMA;
        if (isJson && !json.hasOwnMapper()) {
            CheckedJson.checkWritable(valueType);
            choice.warnOfJackson(json, "Sender " + properties.senderName(), valueType);
        }
        if (declared != null) {
            writer(declared);
        }
    }

    private void addSerializer(RecordPart part, String className, String config, SchemaFormat format) {
        String property = part + "Serializer";
        if (className == null) {
            if (config != null) {
                throw new IllegalArgumentException(property + "Config needs " + property);
            }
            return;
        }
        if (format != null) {
            throw new IllegalArgumentException("Set " + part + "Format or " + property + ", not both");
        }
        Map<String, String> parsed = DeserializerProperties.parse(property + "Config", config);
        Class<?> type = application.load(property, className);
        serializers.put(part, application.call(() -> createSerializer(property, type, parsed, part == RecordPart.KEY)));
    }

    private KafkaSerde createSerializer(String property, Class<?> type, Map<String, String> config, boolean isKey) {
        try {
            Object instance = type.getConstructor().newInstance();
            if (instance instanceof AutoCloseable closeable) {
                resources.add(closeable);
            }
            KafkaSerde serializer = KafkaSerde.serializer(instance);
            serializer.configure(new HashMap<>(config), isKey);
            return serializer;
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(property + ": " + type.getName() + " cannot be created: " + e.getCause(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(property + ": " + type.getName() + " needs a public constructor without arguments", e);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(property + ": " + DeadLetters.message(e), e);
        }
    }

    /**
     * Returns a record with the serialized key and value, and with the headers as the serializers leave them.
     *
     * @throws IllegalArgumentException     if an object cannot be serialized
     * @throws RegistryUnavailableException if its schema's id cannot be found now
     */
    OutboundRecord write(String topic, Object key, Object value, List<Map.Entry<String, byte[]>> headers) {
        List<Map.Entry<String, byte[]>> kept = new ArrayList<>(headers);
        kept.removeIf(header -> isStale(header.getKey(), RecordPart.KEY, key) || isStale(header.getKey(), RecordPart.VALUE, value));
        OutboundRecord record = OutboundRecord.to(topic).key(write(RecordPart.KEY, topic, kept, key))
                .value(write(RecordPart.VALUE, topic, kept, value));
        kept.forEach(header -> record.header(header.getKey(), header.getValue()));
        return record;
    }

    private byte[] write(RecordPart part, String topic, List<Map.Entry<String, byte[]>> headers, Object data) {
        if (data == null) {
            return null;
        }
        try {
            KafkaSerde serializer = serializers.get(part);
            return serializer != null ? serializer.serialize(topic, headers, data) : writeByClass(part, topic, data);
        } catch (RegistryUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("The " + part + " cannot be serialized: " + DeadLetters.message(e), e);
        }
    }

    private byte[] writeByClass(RecordPart part, String topic, Object data) {
        SchemaFormat format = format(part, data);
        Type declared = part == RecordPart.VALUE ? valueType : data.getClass();
        if (format == null) {
            return json.write(data, declared);
        }
        if (format == SchemaFormat.JSON_SCHEMA && !(data instanceof String || data instanceof JsonValue)) {
            return writer(format).write(part.subject(topic), new SchemaWriter.JsonText(json.toJson(data, declared)));
        }
        return writer(format).write(part.subject(topic), data);
    }

    /** A schema header that was copied from a received record would misdescribe the new bytes. Bytes that are passed on keep theirs. */
    private boolean isStale(String header, RecordPart part, Object data) {
        if (data == null || !header.equals(part.headerName())) {
            return false;
        }
        return format(part, data) != null || !(data instanceof byte[] || data instanceof ByteBuffer);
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
        application.close(resources);
    }
}
