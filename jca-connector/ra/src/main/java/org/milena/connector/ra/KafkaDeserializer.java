package org.milena.connector.ra;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.connector.RecordHeader;

/**
 * Calls a deserializer as Kafka's consumer does: with the record's headers, and never for a null key or value. It uses reflection, because an
 * application may bundle its own Kafka classes, of any version.
 */
final class KafkaDeserializer implements RecordReader.FieldReader {

    private static final String INTERFACE = "org.apache.kafka.common.serialization.Deserializer";
    private static final String HEADERS = "org.apache.kafka.common.header.Headers";
    private static final String HEADERS_CLASS = "org.apache.kafka.common.header.internals.RecordHeaders";

    private final Object instance;
    private final Method deserialize;
    /** Kafka's {@code Headers} interface; null if the deserializer does not implement Kafka's {@code Deserializer} and takes no headers. */
    private final Class<?> headersType;
    private final Constructor<?> headersConstructor;
    private final Method addHeader;

    /**
     * Finds the deserializer's methods and calls its {@code configure} method, if it has one.
     *
     * @throws ReflectiveOperationException if the deserializer has no accessible method {@code deserialize(String, byte[])}
     */
    KafkaDeserializer(Object instance, boolean isKey, Map<String, String> config) throws ReflectiveOperationException {
        this.instance = instance;
        Class<?> kafkaInterface = findKafkaInterface(instance.getClass());
        if (kafkaInterface == null) {
            deserialize = instance.getClass().getMethod("deserialize", String.class, byte[].class);
            headersType = null;
            headersConstructor = null;
            addHeader = null;
        } else {
            headersType = Class.forName(HEADERS, true, kafkaInterface.getClassLoader());
            headersConstructor = Class.forName(HEADERS_CLASS, true, kafkaInterface.getClassLoader()).getConstructor();
            addHeader = headersType.getMethod("add", String.class, byte[].class);
            Method bufferOverload = method(kafkaInterface, "deserialize", String.class, headersType, ByteBuffer.class); // since Kafka 3.6
            deserialize = bufferOverload != null ? bufferOverload : kafkaInterface.getMethod("deserialize", String.class, headersType, byte[].class);
        }
        Method configure = method(kafkaInterface == null ? instance.getClass() : kafkaInterface, "configure", Map.class, boolean.class);
        if (configure != null) {
            call(configure, instance, new HashMap<>(config), isKey);
        } else if (!config.isEmpty()) {
            throw new IllegalArgumentException((isKey ? "key" : "value") + "DeserializerConfig: " + instance.getClass().getName()
                    + " has no method configure(Map, boolean)");
        }
    }

    private static Class<?> findKafkaInterface(Class<?> type) {
        if (type == null || type.getName().equals(INTERFACE)) {
            return type;
        }
        Class<?> found = findKafkaInterface(type.getSuperclass());
        for (Class<?> candidate : type.getInterfaces()) {
            found = found == null ? findKafkaInterface(candidate) : found;
        }
        return found;
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters) {
        try {
            return type.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            return null;
        }
    }

    @Override
    public Object read(String topic, KafkaHeaders headers, byte[] data) {
        if (data == null) {
            return null;
        }
        if (headersType == null) {
            return call(deserialize, instance, topic, data);
        }
        boolean takesBuffer = deserialize.getParameterTypes()[2] == ByteBuffer.class;
        return call(deserialize, instance, topic, headers.convertTo(headersType, this::toKafkaHeaders), takesBuffer ? ByteBuffer.wrap(data) : data);
    }

    private Object toKafkaHeaders(List<RecordHeader> recordHeaders) {
        try {
            Object kafkaHeaders = headersConstructor.newInstance();
            recordHeaders.forEach(header -> call(addHeader, kafkaHeaders, header.key(), header.value()));
            return kafkaHeaders;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(headersConstructor + " cannot be called: " + e.getMessage(), e);
        }
    }

    private static Object call(Method method, Object instance, Object... arguments) {
        try {
            return method.invoke(instance, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            if (e.getCause() instanceof Error cause) {
                throw cause;
            }
            throw new IllegalStateException(String.valueOf(e.getCause().getMessage()), e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(method + " cannot be called: " + e.getMessage(), e);
        }
    }
}
