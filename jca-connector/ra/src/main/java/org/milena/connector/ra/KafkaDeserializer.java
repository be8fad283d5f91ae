package org.milena.connector.ra;

import java.lang.reflect.Method;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.connector.RecordHeader;
import org.milena.connector.serde.KafkaSerde;

/**
 * Calls a deserializer as Kafka's consumer does: with the record's headers, and never for a null key or value. A class that only has the method of
 * Kafka's {@code Deserializer} gets no headers.
 */
final class KafkaDeserializer implements RecordReader.FieldReader {

    private final Object instance;
    /** Null if the deserializer does not implement Kafka's interface. */
    private final KafkaSerde kafka;
    private final Method withoutHeaders;

    /**
     * Finds the deserializer's methods and calls its {@code configure} method, if it has one.
     *
     * @throws ReflectiveOperationException if the deserializer has no accessible method {@code deserialize(String, byte[])}
     */
    KafkaDeserializer(Object instance, boolean isKey, Map<String, String> config) throws ReflectiveOperationException {
        this.instance = instance;
        this.kafka = KafkaSerde.isDeserializer(instance.getClass()) ? KafkaSerde.deserializer(instance) : null;
        this.withoutHeaders = instance.getClass().getMethod("deserialize", String.class, byte[].class);
        if (kafka != null) {
            kafka.configure(new HashMap<>(config), isKey);
        } else {
            configureByName(instance, isKey, config);
        }
    }

    private static void configureByName(Object instance, boolean isKey, Map<String, String> config) {
        try {
            KafkaSerde.call(instance.getClass().getMethod("configure", Map.class, boolean.class), instance, new HashMap<>(config), isKey);
        } catch (NoSuchMethodException e) {
            if (!config.isEmpty()) {
                throw new IllegalArgumentException((isKey ? "key" : "value") + "DeserializerConfig: " + instance.getClass().getName()
                        + " has no method configure(Map, boolean)", e);
            }
        }
    }

    @Override
    public Object read(String topic, KafkaHeaders headers, byte[] data) {
        if (data == null) {
            return null;
        }
        if (kafka == null) {
            return KafkaSerde.call(withoutHeaders, instance, topic, data);
        }
        return kafka.deserialize(topic, headers.convertTo(kafka.headersType(), this::toKafkaHeaders), data);
    }

    private Object toKafkaHeaders(List<RecordHeader> headers) {
        return kafka.toKafkaHeaders(headers.stream().<Map.Entry<String, byte[]>>map(each -> new SimpleImmutableEntry<>(each.key(), each.value()))
                .toList());
    }
}
