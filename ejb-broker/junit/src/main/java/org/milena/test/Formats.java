package org.milena.test;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;

/** Converts keys and values by their class, as {@link org.milena.cdi.Sender} describes, except for the formats of the schema registry. */
final class Formats {

    private static final Set<String> REGISTRY_TYPES = Set.of("org.apache.avro.generic.GenericContainer", "com.google.protobuf.MessageLite");

    private static Jsonb json;

    private Formats() {
    }

    static byte[] write(Object value) {
        if (value == null) {
            return null;
        }
        if (value instanceof byte[] bytes) {
            return bytes;
        }
        if (value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return bytes;
        }
        return text(value).getBytes(StandardCharsets.UTF_8);
    }

    private static String text(Object value) {
        if (value instanceof String || value instanceof Number || value instanceof UUID) {
            return value.toString();
        }
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        requireSupported(value.getClass());
        return json().toJson(value);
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
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (type.isAssignableFrom(String.class)) {
            return (T) text;
        }
        if (type == UUID.class) {
            return (T) UUID.fromString(unquoted(text));
        }
        if (type.isEnum()) {
            String name = unquoted(text);
            return Arrays.stream(type.getEnumConstants()).filter(constant -> ((Enum<?>) constant).name().equals(name)).findAny()
                    .orElseThrow(() -> new IllegalArgumentException("There is no such constant"));
        }
        return json().fromJson(text, type);
    }

    private static String unquoted(String text) {
        return text.length() > 1 && text.startsWith("\"") && text.endsWith("\"") ? text.substring(1, text.length() - 1) : text;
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

    private static synchronized Jsonb json() {
        if (json == null) {
            try {
                json = JsonbBuilder.create();
            } catch (RuntimeException | LinkageError e) {
                throw new IllegalStateException("JSON keys and values need JSON-B. Add org.eclipse:yasson to the test's class path.", e);
            }
        }
        return json;
    }
}
