package org.milena.records.content;

import static org.milena.broker.api.operation.RecordOperations.RecordQuery.MAX_HEADERS;
import static org.milena.broker.api.operation.RecordOperations.RecordQuery.MAX_HEADER_BYTES;

import java.nio.charset.StandardCharsets;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.schema.wire.RecordPart;

/**
 * The bytes of a record's key, of its value, or of a header value.
 *
 * @param bytes        null if the key or value is null; the broker may have truncated a long one
 * @param size         the length before any truncation; -1 if {@code bytes} is null
 * @param schemaHeader the value of the record header that identifies the content's schema; null if there is none
 * @param part         whether this is a record's key or its value; null for other content
 */
public record Content(byte[] bytes, int size, byte[] schemaHeader, RecordPart part) {

    public Content(byte[] bytes, int size) {
        this(bytes, size, null, null);
    }

    /** Whether the record's headers reach one of the broker's limits, so that they may be incomplete. */
    public static boolean hasTruncatedHeaders(StoredRecord stored) {
        return stored.headers().size() >= MAX_HEADERS || stored.headers().stream().anyMatch(header ->
                header.name().getBytes(StandardCharsets.UTF_8).length >= MAX_HEADER_BYTES || of(header).size >= MAX_HEADER_BYTES);
    }

    /** Whether any part of the record may be incomplete. */
    public static boolean hasTruncatedPart(StoredRecord stored) {
        return ofKey(stored).isTruncated() || ofValue(stored).isTruncated() || hasTruncatedHeaders(stored);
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

    /** Whether the bytes are only the beginning of the content. */
    public boolean isTruncated() {
        return bytes != null && bytes.length < size;
    }
}
