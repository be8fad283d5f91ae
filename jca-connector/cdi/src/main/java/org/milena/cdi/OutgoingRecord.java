package org.milena.cdi;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A record for a {@link Sender}: {@code OutgoingRecord.of(id, order).withHeader("source", "shop")}.
 *
 * @param <V>          the type of the value
 * @param key          null for none
 * @param value        null for a tombstone
 * @param partition    null to select it by the key
 * @param timestamp    null for the time of the send
 * @param deliveryTime before this, a queue with {@link OnRecord#delayedDelivery} does not get the record; null for none
 * @param delay        instead of a delivery time, counted from the append; null for none
 */
public record OutgoingRecord<V>(Object key, V value, List<Header> headers, Integer partition, Instant timestamp, Instant deliveryTime,
                                Duration delay) {

    public OutgoingRecord {
        headers = List.copyOf(headers);
        if (deliveryTime != null && delay != null) {
            throw new IllegalArgumentException("A record cannot have both a delivery time and a delay");
        }
    }

    /** Creates a record that is due at once. */
    public OutgoingRecord(Object key, V value, List<Header> headers, Integer partition, Instant timestamp) {
        this(key, value, headers, partition, timestamp, null, null);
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
        return new OutgoingRecord<>(key, value, all, partition, timestamp, deliveryTime, delay);
    }

    public OutgoingRecord<V> withPartition(int number) {
        return new OutgoingRecord<>(key, value, headers, number, timestamp, deliveryTime, delay);
    }

    public OutgoingRecord<V> withTimestamp(Instant time) {
        return new OutgoingRecord<>(key, value, headers, partition, time, deliveryTime, delay);
    }

    /** Returns a copy that a queue with {@link OnRecord#delayedDelivery} gets no earlier than this. Other groups get it at once. */
    public OutgoingRecord<V> withDeliveryTime(Instant time) {
        return new OutgoingRecord<>(key, value, headers, partition, timestamp, Objects.requireNonNull(time, "time"), null);
    }

    /** Like {@link #withDeliveryTime}, but counted from the send, not from the commit of its transaction. */
    public OutgoingRecord<V> withDelay(Duration duration) {
        return new OutgoingRecord<>(key, value, headers, partition, timestamp, null, Objects.requireNonNull(duration, "duration"));
    }

    /** Returns the text of the last header with this name, or null. */
    public String header(String name) {
        return Header.lastText(headers, name);
    }
}
