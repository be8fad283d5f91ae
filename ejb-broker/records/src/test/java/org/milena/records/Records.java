package org.milena.records;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/** Creates records for tests. */
public final class Records {

    private Records() {
    }

    public static StoredRecord record(long offset, String key, String value, Header... headers) {
        return record(offset, Instant.ofEpochMilli(1000 + offset), key, value, headers);
    }

    public static StoredRecord record(long offset, Instant time, String key, String value, Header... headers) {
        return record(offset, time, bytes(key), bytes(value), headers);
    }

    public static StoredRecord record(long offset, Instant time, byte[] key, byte[] value, Header... headers) {
        return new StoredRecord(offset, time, key, key == null ? -1 : key.length, value, value == null ? -1 : value.length, List.of(headers));
    }

    public static Header header(String name, String value) {
        return new Header(name, bytes(value));
    }

    public static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }
}
