package org.milena.records.content;

import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/**
 * A key, a value, or the value of a header.
 *
 * @param bytes null when there is none; a long one may be cut
 * @param size  its whole length; -1 when there is none
 */
public record Content(byte[] bytes, int size) {

    public static Content ofKey(StoredRecord stored) {
        return new Content(stored.key(), stored.keyBytes());
    }

    public static Content ofValue(StoredRecord stored) {
        return new Content(stored.value(), stored.valueBytes());
    }

    public static Content of(Header header) {
        return of(header.value());
    }

    public static Content of(byte[] bytes) {
        return new Content(bytes, bytes == null ? -1 : bytes.length);
    }

    public boolean isNull() {
        return bytes == null;
    }

    /** Only the beginning is here. */
    public boolean isCut() {
        return bytes != null && bytes.length < size;
    }
}
