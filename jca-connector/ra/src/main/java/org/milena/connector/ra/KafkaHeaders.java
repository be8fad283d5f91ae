package org.milena.connector.ra;

import java.util.List;
import org.milena.connector.RecordHeader;

/**
 * A record's headers, converted on demand to the {@code Headers} object that Kafka's deserializers take. The key and value deserializers share that
 * object and may modify it.
 */
final class KafkaHeaders {

    /** Creates a {@code Headers} object, using the Kafka classes from a deserializer's own class loader. */
    @FunctionalInterface
    interface HeadersFactory {
        Object create(List<RecordHeader> headers);
    }

    private final List<RecordHeader> headers;
    private Object converted;

    KafkaHeaders(List<RecordHeader> headers) {
        this.headers = headers;
    }

    /** Returns the value of the last header with this name, or null if the record has no such header. */
    byte[] lastValue(String name) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).key().equals(name)) {
                return headers.get(i).value();
            }
        }
        return null;
    }

    /**
     * Returns the headers as an instance of {@code type}. They are converted again if the cached object has another type, because an application may
     * have Kafka's classes in two class loaders.
     */
    Object convertTo(Class<?> type, HeadersFactory factory) {
        if (!type.isInstance(converted)) {
            converted = factory.create(headers);
        }
        return converted;
    }
}
