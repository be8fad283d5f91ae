package org.milena.test.bridge;

import java.time.Instant;
import java.util.List;

/**
 * A serialized record.
 *
 * @param partition    in a send, -1 selects it by the key
 * @param offset       ignored in a send
 * @param deliveryTime null for none. A send writes it as a header
 */
public record RawRecord(int partition, long offset, Instant timestamp, byte[] key, byte[] value, List<RawHeader> headers, Instant deliveryTime) {

    /** A header, whose value may be null. */
    public record RawHeader(String name, byte[] value) {
    }
}
