package org.milena.records;

import java.util.Comparator;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/** A record with its partition. */
public record Message(int partition, StoredRecord stored) {

    static final Comparator<Message> BY_OFFSET = Comparator.comparingInt(Message::partition).thenComparingLong(message -> message.stored.offset());
    static final Comparator<Message> BY_TIME = Comparator.comparing((Message message) -> message.stored.timestamp()).thenComparing(BY_OFFSET);

    /** Returns the partition and offset, as in {@code 3:17}. */
    public String id() {
        return partition + ":" + stored.offset();
    }

    /** Returns the total size of the key, the value and the header values, which counts towards the size limit of a page. */
    int payloadBytes() {
        return length(stored.key()) + length(stored.value()) + stored.headers().stream().mapToInt(header -> length(header.value())).sum();
    }

    /** Returns an estimate of the record's size on the heap. It assumes 200 bytes of object overhead, 100 more per header, and 2 per character. */
    int heapBytes() {
        int bytes = 200 + length(stored.key()) + length(stored.value());
        for (Header header : stored.headers()) {
            bytes += 100 + 2 * header.name().length() + length(header.value());
        }
        return bytes;
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
