package org.milena.client;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.milena.connector.RecordHeader;
import org.milena.protocol.DeliveryTime;

/**
 * A record as it was fetched; or what is left of a batch that can't be read, instead of its records.
 *
 * @param next      the offset that follows it
 * @param timestamp milliseconds since 1970, -1 for none
 * @param key       null without one
 * @param value     null: a tombstone
 * @param damage    why the batch can't be read from this offset on: the value is that batch, as it is in the log. Null for a record
 */
public record ConsumedRecord(String topic, int partition, long offset, long next, long timestamp, byte[] key, byte[] value,
        List<RecordHeader> headers,
                             IOException damage) {

    /** The estimated heap size of a record or a header without its contents. */
    private static final int OVERHEAD_BYTES = 128;

    /** Null if the record has no header {@value DeliveryTime#HEADER}, or if the last one is not a time. */
    public Instant deliveryTime() {
        byte[] value = null;
        for (RecordHeader header : headers) {
            if (header.key().equals(DeliveryTime.HEADER)) {
                value = header.value();
            }
        }
        long millis = value == null ? DeliveryTime.INVALID : DeliveryTime.parse(value);
        return millis == DeliveryTime.INVALID ? null : Instant.ofEpochMilli(millis);
    }

    /** An estimate, for limits on buffers. */
    public long sizeInMemory() {
        long size = OVERHEAD_BYTES + length(key) + length(value);
        for (RecordHeader header : headers) {
            size += OVERHEAD_BYTES + header.key().length() + length(header.value());
        }
        return size;
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    @Override
    public String toString() {
        return topic + "-" + partition + "@" + offset + (next - offset > 1 ? " to " + (next - 1) : "");
    }
}
