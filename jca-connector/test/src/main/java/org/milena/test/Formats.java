package org.milena.test;

import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.milena.cdi.SendException;
import org.milena.connector.json.CheckedJson;
import org.milena.connector.json.JsonMode;
import org.milena.connector.serde.KafkaSerde;

/**
 * How a {@link TestBroker} or a {@link RecordingSender} converts keys and values. Each method stands for the property of a sender or listener with
 * the same name, and returns a changed copy. Mappers, serializers and deserializers belong to the test, which configures and closes them.
 *
 * <pre>{@code TestBroker json = broker.with(Formats.DEFAULT.jsonMapper(new ObjectMapper()));}</pre>
 */
public final class Formats {

    /** By the class, as {@link org.milena.cdi.Sender} describes, except for the formats of the schema registry. */
    public static final Formats DEFAULT = new Formats(null, JsonMode.NORMAL, Part.BY_CLASS, Part.BY_CLASS);

    private static final Set<String> REGISTRY_TYPES = Set.of("org.apache.avro.generic.GenericContainer", "com.google.protobuf.MessageLite");

    private final Object mapper;
    private final JsonMode mode;
    private final Part keys;
    private final Part values;
    private final CheckedJson json;

    /** How either keys or values are converted. Without a serializer or deserializer, it is by their class. */
    private record Part(KafkaSerde serializer, KafkaSerde deserializer) {

        static final Part BY_CLASS = new Part(null, null);
    }

    private Formats(Object mapper, JsonMode mode, Part keys, Part values) {
        this.mapper = mapper;
        this.mode = mode;
        this.keys = keys;
        this.values = values;
        this.json = new CheckedJson(mapper, mode);
    }

    /**
     * @param jsonMapper an {@code ObjectMapper} of Jackson 2 or 3, a {@code Jsonb}, or the text {@code builtin}
     * @throws IllegalArgumentException if it is something else
     */
    public Formats jsonMapper(Object jsonMapper) {
        return new Formats(Objects.requireNonNull(jsonMapper, "jsonMapper"), mode, keys, values);
    }

    /** @param jsonMode {@code lenient}, {@code normal} or {@code strict} */
    public Formats jsonMode(String jsonMode) {
        return new Formats(mapper, JsonMode.parse(Objects.requireNonNull(jsonMode, "jsonMode")), keys, values);
    }

    /** @param serializer a Kafka {@code Serializer} */
    public Formats keySerializer(Object serializer) {
        return new Formats(mapper, mode, new Part(KafkaSerde.serializer(serializer), keys.deserializer()), values);
    }

    /** @param serializer a Kafka {@code Serializer} */
    public Formats valueSerializer(Object serializer) {
        return new Formats(mapper, mode, keys, new Part(KafkaSerde.serializer(serializer), values.deserializer()));
    }

    /** @param deserializer a Kafka {@code Deserializer} */
    public Formats keyDeserializer(Object deserializer) {
        return new Formats(mapper, mode, new Part(keys.serializer(), KafkaSerde.deserializer(deserializer)), values);
    }

    /** @param deserializer a Kafka {@code Deserializer} */
    public Formats valueDeserializer(Object deserializer) {
        return new Formats(mapper, mode, keys, new Part(values.serializer(), KafkaSerde.deserializer(deserializer)));
    }

    /** @param headers gets the serializer's changes */
    byte[] write(boolean isKey, String topic, List<Map.Entry<String, byte[]>> headers, Object data) {
        if (data == null) {
            return null;
        }
        KafkaSerde serializer = part(isKey).serializer();
        if (serializer == null) {
            requireSupported(data.getClass());
        }
        try {
            return serializer != null ? serializer.serialize(topic, headers, data) : json.write(data, data.getClass());
        } catch (RuntimeException e) {
            throw new SendException("A key or value cannot be serialized: " + e.getMessage(), e, null, false, List.of());
        }
    }

    /** @throws SendException if a real sender would refuse the object. Avro and Protobuf objects pass */
    void check(boolean isKey, String topic, Object data) {
        if (data != null && (part(isKey).serializer() != null || !needsRegistry(data.getClass()))) {
            write(isKey, topic, new ArrayList<>(), data);
        }
    }

    /** @throws IllegalArgumentException if keys or values of the class cannot be read */
    void requireReadable(boolean isKey, Class<?> type) {
        if (part(isKey).deserializer() == null) {
            requireSupported(type);
        }
    }

    /** A primitive type is read as its wrapper, which {@link Class#cast} would refuse. */
    @SuppressWarnings("unchecked")
    <T> T read(boolean isKey, String topic, List<Map.Entry<String, byte[]>> headers, byte[] bytes, Class<T> type) {
        KafkaSerde deserializer = part(isKey).deserializer();
        if (bytes != null && deserializer != null) {
            Object result = deserializer.deserialize(topic, deserializer.toKafkaHeaders(headers), bytes);
            return (T) MethodType.methodType(type).wrap().returnType().cast(result);
        }
        if (bytes == null || type == byte[].class) {
            return (T) bytes;
        }
        if (type == ByteBuffer.class) {
            return (T) ByteBuffer.wrap(bytes);
        }
        String text = text(bytes);
        if (type.isAssignableFrom(String.class)) {
            return (T) text;
        }
        if (!json.hasOwnMapper()) {
            CheckedJson.checkReadable(type);
        }
        return (T) json.reader(type).apply(text);
    }

    private Part part(boolean isKey) {
        return isKey ? keys : values;
    }

    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("The data is not UTF-8. Read it as byte[].", e);
        }
    }

    /** JSON-B would turn an Avro record or a Protobuf message into JSON that no consumer expects. */
    private static void requireSupported(Class<?> type) {
        if (needsRegistry(type)) {
            throw new IllegalArgumentException(type.getName() + " is an Avro or Protobuf class, which the test broker does not convert. "
                    + "Use byte[], or the registry's serializers, with TestBroker.with or with a Kafka client and TestBroker.clientProperties().");
        }
    }

    private static boolean needsRegistry(Class<?> type) {
        return type != null && (REGISTRY_TYPES.contains(type.getName()) || needsRegistry(type.getSuperclass())
                || Arrays.stream(type.getInterfaces()).anyMatch(Formats::needsRegistry));
    }
}
