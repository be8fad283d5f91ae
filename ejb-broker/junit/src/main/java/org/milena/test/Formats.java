package org.milena.test;

import jakarta.json.bind.JsonbException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.milena.cdi.SendException;
import org.milena.connector.json.CheckedJson;

/** Converts keys and values by their class, as {@link org.milena.cdi.Sender} describes, except for the formats of the schema registry. */
final class Formats {

    private static final Set<String> REGISTRY_TYPES = Set.of("org.apache.avro.generic.GenericContainer", "com.google.protobuf.MessageLite");
    private static final CheckedJson JSON = new CheckedJson();

    private Formats() {
    }

    static byte[] write(Object value) {
        if (value == null) {
            return null;
        }
        requireSupported(value.getClass());
        try {
            return JSON.write(value);
        } catch (IllegalArgumentException | JsonbException e) {
            throw new SendException("A key or value cannot be serialized: " + e.getMessage(), e, null, false, List.of());
        }
    }

    /** @throws SendException if a real sender would refuse the object. Avro and Protobuf objects pass */
    static void check(Object value) {
        if (value != null && !needsRegistry(value.getClass())) {
            write(value);
        }
    }

    /** A primitive type is read as its wrapper, which {@link Class#cast} would refuse. */
    @SuppressWarnings("unchecked")
    static <T> T read(byte[] bytes, Class<T> type) {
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
        CheckedJson.checkReadable(type);
        return (T) JSON.reader(type).apply(text);
    }

    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("The data is not UTF-8. Read it as byte[].", e);
        }
    }

    /** JSON-B would turn an Avro record or a Protobuf message into JSON that no consumer expects. */
    static void requireSupported(Class<?> type) {
        if (needsRegistry(type)) {
            throw new IllegalArgumentException(type.getName() + " is an Avro or Protobuf class, which the test broker does not convert. "
                    + "Use byte[], or a Kafka client with the registry's serializers and TestBroker.clientProperties().");
        }
    }

    private static boolean needsRegistry(Class<?> type) {
        return type != null && (REGISTRY_TYPES.contains(type.getName()) || needsRegistry(type.getSuperclass())
                || Arrays.stream(type.getInterfaces()).anyMatch(Formats::needsRegistry));
    }
}
