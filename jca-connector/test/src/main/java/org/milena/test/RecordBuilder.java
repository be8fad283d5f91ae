package org.milena.test;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.milena.cdi.Header;
import org.milena.cdi.ReceivedRecord;
import org.milena.connector.InboundRecord;

/**
 * Builds the parameter of a listener method or a message-driven bean: {@code RecordBuilder.of("o-1", order).deliveryCount(2).build()}. By default,
 * the record is the first delivery of offset 0 in partition 0 of the topic {@code test}, and has the current time.
 *
 * @param <K> the type of the key
 * @param <V> the type of the value
 */
public final class RecordBuilder<K, V> {

    private final K key;
    private final V value;
    private final List<Header> headers = new ArrayList<>();
    private String topic = "test";
    private int partition;
    private long offset;
    private Instant timestamp = Instant.ofEpochMilli(System.currentTimeMillis());
    private int deliveryCount = 1;
    private Instant deliveryTime;

    private RecordBuilder(K key, V value) {
        this.key = key;
        this.value = value;
    }

    /** Key and value may be null. */
    public static <K, V> RecordBuilder<K, V> of(K key, V value) {
        return new RecordBuilder<>(key, value);
    }

    public RecordBuilder<K, V> topic(String name) {
        topic = Objects.requireNonNull(name, "topic");
        return this;
    }

    public RecordBuilder<K, V> partition(int number) {
        partition = number;
        return this;
    }

    public RecordBuilder<K, V> offset(long number) {
        offset = number;
        return this;
    }

    public RecordBuilder<K, V> timestamp(Instant time) {
        timestamp = Objects.requireNonNull(time, "timestamp");
        return this;
    }

    /** Sets what the record's {@code deliveryTime()} returns. It adds no header. */
    public RecordBuilder<K, V> deliveryTime(Instant time) {
        deliveryTime = Objects.requireNonNull(time, "deliveryTime");
        return this;
    }

    /** Adds a header, in UTF-8. */
    public RecordBuilder<K, V> header(String name, String text) {
        return header(Header.of(name, text));
    }

    /** Adds a header. */
    public RecordBuilder<K, V> header(Header header) {
        headers.add(Objects.requireNonNull(header, "header"));
        return this;
    }

    /** 1 is the first delivery. */
    public RecordBuilder<K, V> deliveryCount(int count) {
        deliveryCount = count;
        return this;
    }

    /** Returns the record for an {@code @OnRecord} method. */
    public ReceivedRecord<K, V> build() {
        return new ReceivedRecord<>(topic, partition, offset, timestamp, key, value, headers, deliveryCount, deliveryTime);
    }

    /** Returns the record for a message-driven bean. Only this method needs {@code milena-connector-api}. */
    public InboundRecord<K, V> buildInbound() {
        return BuiltInboundRecord.of(build());
    }
}
