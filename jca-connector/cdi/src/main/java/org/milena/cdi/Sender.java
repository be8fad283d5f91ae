package org.milena.cdi;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Sends records to the topic that {@link Topic} names. Thread-safe.
 *
 * <p>Within a JTA transaction, the records commit or roll back with it, and a failed send marks it for rollback. Outside of one, they are in the
 * topic when the method returns. Every method throws {@link SendException} if it fails.
 *
 * <p>The methods whose names end in {@code OnCommit} append when the transaction commits, so a key's last record is that of the last commit on its
 * row. The others append at once, wait for the broker and return positions. Concurrent transactions may then commit in another order.
 *
 * <p>The class of a key or value selects its format. Strings are UTF-8, and byte arrays are sent as they are. Numbers, UUIDs and enum constants are
 * text. Avro records and Protobuf messages use the schema registry. Everything else is JSON, by JSON-B.
 *
 * @param <V> the type of the values
 */
public interface Sender<V> {

    /**
     * Serializes the records now, and appends them when the caller's transaction commits, after its persistence contexts are flushed. A
     * transaction can keep 32 MiB. If the broker refuses a record, the commit fails and the transaction rolls back. Outside a transaction, this is
     * {@link #sendAll}.
     */
    default void sendAllOnCommit(List<? extends OutgoingRecord<? extends V>> records) {
        sendAll(records);
    }

    /** As {@link #sendAllOnCommit}, for a record that has headers, a partition, a timestamp or a delay. The delay counts from the commit. */
    default void sendRecordOnCommit(OutgoingRecord<? extends V> record) {
        sendAllOnCommit(Collections.singletonList(record));
    }

    /** As {@link #sendAllOnCommit}, for a value without a key. */
    default void sendOnCommit(V value) {
        sendOnCommit(null, value);
    }

    /** As {@link #sendAllOnCommit}, for a value with a key. A null value is a tombstone. */
    default void sendOnCommit(Object key, V value) {
        sendRecordOnCommit(OutgoingRecord.of(key, value));
    }

    /** Sends several records, with one request for each broker. Returns their positions in the same order. */
    List<RecordPosition> sendAll(List<? extends OutgoingRecord<? extends V>> records);

    /** Sends a record that has headers, a partition or a timestamp. */
    default RecordPosition sendRecord(OutgoingRecord<? extends V> record) {
        return sendAll(Collections.singletonList(record)).get(0);
    }

    /** Sends a value without a key. */
    default RecordPosition send(V value) {
        return send(null, value);
    }

    /** Sends a value with a key. Records with equal keys go to the same partition, and keep their order. A null value is a tombstone. */
    default RecordPosition send(Object key, V value) {
        return sendRecord(OutgoingRecord.of(key, value));
    }

    /** Sends a value that a queue with {@link OnRecord#delayedDelivery} gets after this delay. Other groups get it at once. The key may be null. */
    default RecordPosition sendDelayed(Object key, V value, Duration delay) {
        return sendRecord(OutgoingRecord.of(key, value).withDelay(delay));
    }

    /** Like {@link #sendDelayed}, for a point in time. */
    default RecordPosition sendAt(Object key, V value, Instant deliveryTime) {
        return sendRecord(OutgoingRecord.of(key, value).withDeliveryTime(deliveryTime));
    }
}
