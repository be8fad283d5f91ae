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
 * Calls a deserializer as Kafka's consumer does: with the record's headers, and not at all where there is no key or value. By reflection, since an
 * application may bring Kafka's classes itself, of whatever version.
 */
final class KafkaDeserializer implements RecordReader.Field {

    private static final String INTERFACE = "org.apache.kafka.common.serialization.Deserializer";
    private static final String HEADERS = "org.apache.kafka.common.header.Headers";
    private static final String HEADERS_CLASS = "org.apache.kafka.common.header.internals.RecordHeaders";

    private final Object instance;
    private final Method deserialize;
    /** Null where the deserializer takes none. */
    private final Class<?> headers;
    private final Constructor<?> newHeaders;
    private final Method add;

    /**
     * Configures it.
     *
     * @throws ReflectiveOperationException it has no method {@code deserialize(String, byte[])} that can be called
     */
    KafkaDeserializer(Object instance, boolean isKey, Map<String, String> config) throws ReflectiveOperationException {
        this.instance = instance;
        Class<?> kafkas = kafkasInterface(instance.getClass());
        if (kafkas == null) {
            deserialize = instance.getClass().getMethod("deserialize", String.class, byte[].class);
            headers = null;
            newHeaders = null;
            add = null;
        } else {
            headers = Class.forName(HEADERS, true, kafkas.getClassLoader());
            newHeaders = Class.forName(HEADERS_CLASS, true, kafkas.getClassLoader()).getConstructor();
            add = headers.getMethod("add", String.class, byte[].class);
            Method widest = method(kafkas, "deserialize", String.class, headers, ByteBuffer.class); // since Kafka 3.6
            deserialize = widest != null ? widest : kafkas.getMethod("deserialize", String.class, headers, byte[].class);
        }
        Method configure = method(kafkas == null ? instance.getClass() : kafkas, "configure", Map.class, boolean.class);
        if (configure != null) {
            call(configure, instance, new HashMap<>(config), isKey);
        } else if (!config.isEmpty()) {
            throw new IllegalArgumentException((isKey ? "key" : "value") + "DeserializerConfig: " + instance.getClass().getName()
                    + " has no method configure(Map, boolean)");
        }
    }

    private static Class<?> kafkasInterface(Class<?> type) {
        if (type == null || type.getName().equals(INTERFACE)) {
            return type;
        }
        Class<?> found = kafkasInterface(type.getSuperclass());
        for (Class<?> each : type.getInterfaces()) {
            found = found == null ? kafkasInterface(each) : found;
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
    public Object read(String topic, KafkaHeaders record, byte[] data) {
        if (data == null) {
            return null;
        }
        if (headers == null) {
            return call(deserialize, instance, topic, data);
        }
        boolean buffer = deserialize.getParameterTypes()[2] == ByteBuffer.class;
        return call(deserialize, instance, topic, record.as(headers, this::headers), buffer ? ByteBuffer.wrap(data) : data);
    }

    private Object headers(List<RecordHeader> all) {
        try {
            Object made = newHeaders.newInstance();
            all.forEach(header -> call(add, made, header.key(), header.value()));
            return made;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(newHeaders + " can't be called: " + e.getMessage(), e);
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
            throw new IllegalStateException(method + " can't be called: " + e.getMessage(), e);
        }
    }
}
