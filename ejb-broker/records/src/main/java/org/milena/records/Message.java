package org.milena.records;

import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/** A record that was found, and where. */
public record Message(int partition, StoredRecord stored) {

    /** About what it takes in memory. */
    int bytes() {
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
