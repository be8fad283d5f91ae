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
    static final int COMPRESSION = 22;
    static final int RECORDS = 61;
    /** The bytes before the value in a record with a one-letter key, whose lengths, attributes and deltas take one byte each. */
    private static final int BYTES_BEFORE_VALUE = 7;

    private final String value;
    private final Consumer<ByteBuffer> change;
    private int left;

    /**
     * @param value  the value of the record to look for, which must be the only record in its batch
     * @param times  how many Fetch responses with that record are modified
     * @param change modifies the batch
     */
    TamperedFetch(String value, int times, Consumer<ByteBuffer> change) throws IOException {
        this.value = value;
        this.left = times;
        this.change = change;
    }

    /** Simulates a transient lack of memory: in one response, the batch is a single Snappy block whose record claims a length of 2 GB. */
    static TamperedFetch greedy(String value) throws IOException {
        return new TamperedFetch(value, 1, batch -> {
            int length = 12 + batch.getInt(8) - RECORDS - 2;
            batch.put(COMPRESSION, (byte) 2).put(RECORDS, (byte) length).put(RECORDS + 1, (byte) (length - 1 << 2))
                    .put(RECORDS + 2, new byte[] {-2, -1, -1, -1, 15});
        });
    }

    synchronized void left(int times) {
        left = times;
    }

    @Override
    synchronized byte[] answer(short api, byte[] response) {
        int valueIndex = new String(response, StandardCharsets.ISO_8859_1).indexOf(value);
        if (api == ApiKeys.FETCH.id && valueIndex >= 0 && left-- > 0) {
            ByteBuffer batch = ByteBuffer.wrap(response, valueIndex - BYTES_BEFORE_VALUE - RECORDS,
                    response.length - valueIndex + BYTES_BEFORE_VALUE + RECORDS).slice();
            change.accept(batch);
            CRC32C crc = new CRC32C();
            crc.update(batch.slice(CRC_OFFSET + 4, 12 + batch.getInt(8) - CRC_OFFSET - 4));
            batch.putInt(CRC_OFFSET, (int) crc.getValue());
        }
        return response;
    }
}
