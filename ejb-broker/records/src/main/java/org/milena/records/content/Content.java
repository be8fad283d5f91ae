package org.milena.records.content;

import static org.milena.broker.api.operation.RecordOperations.RecordQuery.MAX_HEADERS;
import static org.milena.broker.api.operation.RecordOperations.RecordQuery.MAX_HEADER_BYTES;

import java.nio.charset.StandardCharsets;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.schema.wire.RecordPart;

/**
 * A key, a value, or the value of a header.
 *
 * @param bytes        null when there is none; a long one may be cut
 * @param size         its whole length; -1 when there is none
 * @param schemaHeader the value of the record header that identifies its schema; null if there is none
 * @param part         null if it is neither a record's key nor its value
 */
public record Content(byte[] bytes, int size, byte[] schemaHeader, RecordPart part) {

    public Content(byte[] bytes, int size) {
        this(bytes, size, null, null);
    }

    /** Whether the record's headers reach one of the broker's limits, so that they may be incomplete. */
    public static boolean hasCutHeaders(StoredRecord stored) {
        return stored.headers().size() >= MAX_HEADERS || stored.headers().stream().anyMatch(header ->
                header.name().getBytes(StandardCharsets.UTF_8).length >= MAX_HEADER_BYTES || of(header).size >= MAX_HEADER_BYTES);
    }

    /** Whether any part of the record may be incomplete. */
    public static boolean hasCutPart(StoredRecord stored) {
        return ofKey(stored).isCut() || ofValue(stored).isCut() || hasCutHeaders(stored);
    }

    public static Content ofKey(StoredRecord stored) {
        return new Content(stored.key(), stored.keyBytes(), lastHeader(stored, RecordPart.KEY.headerName()), RecordPart.KEY);
    }

    public static Content ofValue(StoredRecord stored) {
        return new Content(stored.value(), stored.valueBytes(), lastHeader(stored, RecordPart.VALUE.headerName()), RecordPart.VALUE);
    }

    private static byte[] lastHeader(StoredRecord stored, String name) {
        byte[] value = null;
        for (Header header : stored.headers()) {
            if (header.name().equals(name)) {
                value = header.value();
            }
        }
        return value;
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
