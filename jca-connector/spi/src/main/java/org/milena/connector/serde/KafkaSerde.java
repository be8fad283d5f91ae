package org.milena.connector.serde;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One Kafka {@code Serializer} or {@code Deserializer}, called with the record's headers as by Kafka's clients. As thread-safe as that instance. */
public final class KafkaSerde {

    private static final String SERIALIZER = "org.apache.kafka.common.serialization.Serializer";
    private static final String DESERIALIZER = "org.apache.kafka.common.serialization.Deserializer";
    private static final String HEADER_PACKAGE = "org.apache.kafka.common.header.";
    /** Spring's {@code ErrorHandlingDeserializer} reports a failure by returning null and adding a header with this prefix. */
    private static final String SPRING_FAILURE = "springDeserializerException";

    private final Object instance;
    private final Method configure;
    private final Method convert;
    private final Class<?> headersType;
    private final Constructor<?> headersConstructor;
    private final Method addHeader;
    private final Method headerName;
    private final Method headerValue;

    private KafkaSerde(Object instance, Class<?> kafkaInterface) throws ReflectiveOperationException {
        ClassLoader kafka = kafkaInterface.getClassLoader();
        Class<?> headerType = Class.forName(HEADER_PACKAGE + "Header", true, kafka);
        this.instance = instance;
        configure = kafkaInterface.getMethod("configure", Map.class, boolean.class);
        headersType = Class.forName(HEADER_PACKAGE + "Headers", true, kafka);
        headersConstructor = Class.forName(HEADER_PACKAGE + "internals.RecordHeaders", true, kafka).getConstructor();
        addHeader = headersType.getMethod("add", String.class, byte[].class);
        headerName = headerType.getMethod("key");
        headerValue = headerType.getMethod("value");
        convert = kafkaInterface.getName().equals(SERIALIZER) ? kafkaInterface.getMethod("serialize", String.class, headersType, Object.class)
                : deserializeMethod(kafkaInterface, headersType);
    }

    /** @throws IllegalArgumentException if the object is not a Kafka serializer */
    public static KafkaSerde serializer(Object instance) {
        return of(instance, SERIALIZER);
    }

    /** @throws IllegalArgumentException if the object is not a Kafka deserializer */
    public static KafkaSerde deserializer(Object instance) {
        return of(instance, DESERIALIZER);
    }

    public static boolean isDeserializer(Class<?> type) {
        return findInterface(type, DESERIALIZER) != null;
    }

    private static KafkaSerde of(Object instance, String interfaceName) {
        Class<?> kafkaInterface = findInterface(instance.getClass(), interfaceName);
        if (kafkaInterface == null) {
            throw new IllegalArgumentException(instance.getClass().getName() + " does not implement " + interfaceName);
        }
        try {
            return new KafkaSerde(instance, kafkaInterface);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(instance.getClass().getName() + " needs kafka-clients 2.1 or newer: " + e, e);
        }
    }

    private static Class<?> findInterface(Class<?> type, String name) {
        if (type == null || type.getName().equals(name)) {
            return type;
        }
        Class<?> found = findInterface(type.getSuperclass(), name);
        for (Class<?> candidate : type.getInterfaces()) {
            found = found == null ? findInterface(candidate, name) : found;
        }
        return found;
    }

    /** Since Kafka 3.6, the consumer calls the overload with a buffer. */
    private static Method deserializeMethod(Class<?> kafkaInterface, Class<?> headersType) throws NoSuchMethodException {
        try {
            return kafkaInterface.getMethod("deserialize", String.class, headersType, ByteBuffer.class);
        } catch (NoSuchMethodException e) {
            return kafkaInterface.getMethod("deserialize", String.class, headersType, byte[].class);
        }
    }

    public void configure(Map<String, ?> config, boolean isKey) {
        call(configure, instance, config, isKey);
    }

    /** Kafka's {@code Headers} interface, as the instance sees it. */
    public Class<?> headersType() {
        return headersType;
    }

    /** Returns a new object of the {@link #headersType}. */
    public Object toKafkaHeaders(List<Map.Entry<String, byte[]>> headers) {
        try {
            Object converted = headersConstructor.newInstance();
            headers.forEach(header -> call(addHeader, converted, header.getKey(), header.getValue()));
            return converted;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(headersConstructor + " cannot be called: " + e.getMessage(), e);
        }
    }

    /** @param headers those of the record; the list gets the serializer's changes */
    public byte[] serialize(String topic, List<Map.Entry<String, byte[]>> headers, Object data) {
        Object kafkaHeaders = toKafkaHeaders(headers);
        byte[] bytes = (byte[]) call(convert, instance, topic, kafkaHeaders, data);
        List<Map.Entry<String, byte[]>> changed = new ArrayList<>();
        for (Object header : (Iterable<?>) kafkaHeaders) {
            changed.add(new SimpleImmutableEntry<>((String) call(headerName, header), (byte[]) call(headerValue, header)));
        }
        headers.clear();
        headers.addAll(changed);
        return bytes;
    }

    /**
     * @param kafkaHeaders a result of {@link #toKafkaHeaders}, which the deserializer may change
     * @throws IllegalArgumentException if the deserializer reports a failure in a header, so that the record would look like a tombstone
     */
    public Object deserialize(String topic, Object kafkaHeaders, byte[] data) {
        boolean takesBuffer = convert.getParameterTypes()[2] == ByteBuffer.class;
        List<Object> earlier = new ArrayList<>();
        ((Iterable<?>) kafkaHeaders).forEach(earlier::add);
        Object result = call(convert, instance, topic, kafkaHeaders, takesBuffer ? ByteBuffer.wrap(data) : data);
        if (result == null) {
            refuseFailure(kafkaHeaders, earlier);
        }
        return result;
    }

    /** The header's value is a serialized Java object, which is not read. */
    private void refuseFailure(Object kafkaHeaders, List<Object> earlier) {
        for (Object header : (Iterable<?>) kafkaHeaders) {
            String name = (String) call(headerName, header);
            if (name.startsWith(SPRING_FAILURE) && earlier.stream().noneMatch(each -> each == header)) {
                throw new IllegalArgumentException(instance.getClass().getName() + " has reported a failure in the header " + name
                        + ". To see the cause in the dead letter, use its delegate as the deserializer");
            }
        }
    }

    /** Calls a method, and throws what it throws. A checked exception becomes the cause of an {@link IllegalStateException}. */
    public static Object call(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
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
