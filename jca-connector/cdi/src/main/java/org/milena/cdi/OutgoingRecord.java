package org.milena.cdi;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A record for a {@link Sender}: {@code OutgoingRecord.of(id, order).withHeader("source", "shop")}.
 *
 * @param <V>       the type of the value
 * @param key       null for none
 * @param value     null for a tombstone
 * @param partition null to select it by the key
 * @param timestamp null for the time of the send
 */
public record OutgoingRecord<V>(Object key, V value, List<Header> headers, Integer partition, Instant timestamp) {

    public OutgoingRecord {
        headers = List.copyOf(headers);
    }

    public static <V> OutgoingRecord<V> of(Object key, V value) {
        return new OutgoingRecord<>(key, value, List.of(), null, null);
    }

    /** Returns a copy with one more header, in UTF-8. */
    public OutgoingRecord<V> withHeader(String name, String text) {
        return withHeader(Header.of(name, text));
    }

    /** Returns a copy with one more header. */
    public OutgoingRecord<V> withHeader(Header header) {
        List<Header> all = new ArrayList<>(headers);
        all.add(header);
        return new OutgoingRecord<>(key, value, all, partition, timestamp);
    }

    public OutgoingRecord<V> withPartition(int number) {
        return new OutgoingRecord<>(key, value, headers, number, timestamp);
    }

    public OutgoingRecord<V> withTimestamp(Instant time) {
        return new OutgoingRecord<>(key, value, headers, partition, time);
    }

    /** Returns the text of the last header with this name, or null. */
    public String header(String name) {
        return Header.lastText(headers, name);
    }
}
