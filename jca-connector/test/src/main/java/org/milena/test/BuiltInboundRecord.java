package org.milena.test;

import java.time.Instant;
import java.util.List;
import org.milena.cdi.ReceivedRecord;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordHeader;

/** Presents a {@link ReceivedRecord} to a message-driven bean. */
record BuiltInboundRecord<K, V>(ReceivedRecord<K, V> record) implements InboundRecord<K, V> {

    /** If {@link RecordBuilder} called the constructor, its verification would load the connector's API, which CDI applications lack. */
    static <K, V> InboundRecord<K, V> of(ReceivedRecord<K, V> record) {
        return new BuiltInboundRecord<>(record);
    }

    @Override
    public String topic() {
        return record.topic();
    }

    @Override
    public int partition() {
        return record.partition();
    }

    @Override
    public long offset() {
        return record.offset();
    }

    @Override
    public Instant timestamp() {
        return record.timestamp();
    }

    @Override
    public Instant deliveryTime() {
        return record.deliveryTime();
    }

    @Override
    public K key() {
        return record.key();
    }

    @Override
    public V value() {
        return record.value();
    }

    @Override
    public List<RecordHeader> headers() {
        return record.headers().stream().map(header -> new RecordHeader(header.name(), header.value())).toList();
    }

    @Override
    public String header(String name) {
        return record.header(name);
    }

    @Override
    public int deliveryCount() {
        return record.deliveryCount();
    }
}
