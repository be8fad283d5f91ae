package org.milena.connector.ra;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.milena.client.ConsumedRecord;
import org.milena.connector.RecordHeader;

/** Converts values as a sender and a listener method do, without a broker. Properties are given as {@code name=value}. */
final class Payloads {

    private Payloads() {
    }

    static ObjectWriter writer(Type valueType, String... properties) {
        return new ObjectWriter(with(new SenderProperties("test", Payloads.class.getClassLoader()), properties), valueType);
    }

    static Deserialization listener(Type valueType, String... properties) {
        return Deserialization.ofMethod(Payloads.class, new ListenerTypes(byte[].class, valueType), with(new RecordActivationSpec(), properties));
    }

    private static <T> T with(T bean, String... properties) {
        for (String property : properties) {
            new BeanProperties(bean).set(property.split("=", 2)[0], property.split("=", 2)[1]);
        }
        return bean;
    }

    static byte[] write(Object value, String... properties) {
        try (ObjectWriter writer = writer(Object.class, properties)) {
            return writer.write("t", null, value, List.of()).value();
        }
    }

    static String json(Object value, String... properties) {
        return new String(write(value, properties), StandardCharsets.UTF_8);
    }

    /** @param json with single quotes for double ones */
    static Object read(Type type, String json, String... properties) {
        return read(type, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), properties);
    }

    static Object read(Type type, byte[] value, String... properties) {
        try (Deserialization listener = listener(type, properties)) {
            return read(listener, value, List.of());
        }
    }

    static Object read(Deserialization listener, byte[] value, List<RecordHeader> headers) {
        try (RecordReader reader = listener.begin()) {
            return reader.read(new ConsumedRecord("t", 0, 0, 1, 0, null, value, headers, null), 1).value();
        }
    }
}
