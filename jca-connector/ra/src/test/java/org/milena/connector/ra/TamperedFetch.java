package org.milena.connector.ra;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.protocol.ApiKeys;

/** A proxy that modifies a record batch in Fetch responses and recomputes its CRC, as if the producer had written the batch that way. */
final class TamperedFetch extends Interception {

    private static final int CRC_OFFSET = 17;
    /** The position in a batch of the lower byte of the attributes, which holds the compression type. */
    static final int COMPRESSION_OFFSET = 22;
    static final int RECORDS_OFFSET = 61;
    /** The bytes before the value in a record with a one-letter key, whose lengths, attributes and deltas take one byte each. */
    private static final int BYTES_BEFORE_VALUE = 7;

    private final String value;
    private final Consumer<ByteBuffer> change;
    private int remaining;

    /**
     * @param value  the value of the record to look for, which must be the only record in its batch
     * @param times  how many Fetch responses with that record are modified
     * @param change modifies the batch
     */
    TamperedFetch(String value, int times, Consumer<ByteBuffer> change) throws IOException {
        this.value = value;
        this.remaining = times;
        this.change = change;
    }

    /** Simulates a transient lack of memory: in one response, the batch is a single Snappy block whose record claims a length of 2 GB. */
    static TamperedFetch oversizedRecord(String value) throws IOException {
        return new TamperedFetch(value, 1, batch -> {
            int length = 12 + batch.getInt(8) - RECORDS_OFFSET - 2;
            batch.put(COMPRESSION_OFFSET, (byte) 2).put(RECORDS_OFFSET, (byte) length).put(RECORDS_OFFSET + 1, (byte) (length - 1 << 2))
                    .put(RECORDS_OFFSET + 2, new byte[] {-2, -1, -1, -1, 15});
        });
    }

    synchronized void setRemaining(int times) {
        remaining = times;
    }

    @Override
    synchronized byte[] answer(short api, byte[] response) {
        int valueIndex = new String(response, StandardCharsets.ISO_8859_1).indexOf(value);
        if (api == ApiKeys.FETCH.id && valueIndex >= 0 && remaining-- > 0) {
            ByteBuffer batch = ByteBuffer.wrap(response, valueIndex - BYTES_BEFORE_VALUE - RECORDS_OFFSET,
                    response.length - valueIndex + BYTES_BEFORE_VALUE + RECORDS_OFFSET).slice();
            change.accept(batch);
            CRC32C crc = new CRC32C();
            crc.update(batch.slice(CRC_OFFSET + 4, 12 + batch.getInt(8) - CRC_OFFSET - 4));
            batch.putInt(CRC_OFFSET, (int) crc.getValue());
        }
        return response;
    }
}
