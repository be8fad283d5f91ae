package org.milena.test.bridge;

import java.time.Instant;
import java.util.List;

/**
 * A serialized record.
 *
 * @param partition in a send, -1 selects it by the key
 * @param offset    ignored in a send
 */
public record RawRecord(int partition, long offset, Instant timestamp, byte[] key, byte[] value, List<RawHeader> headers) {

    /** A header, whose value may be null. */
    public record RawHeader(String name, byte[] value) {
    }
}
