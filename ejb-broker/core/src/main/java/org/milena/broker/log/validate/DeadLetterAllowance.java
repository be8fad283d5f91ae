package org.milena.broker.log.validate;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.milena.common.DeadLetterHeaders;

/**
 * The bytes by which a batch with a single dead letter may exceed {@code max.message.bytes} and {@code max.decompressed.message.bytes}: the size of
 * the headers that describe the failure. A record of the maximum size therefore fits into a dead-letter topic with the same limits (decision 54).
 */
final class DeadLetterAllowance {

    private static final int LONGEST_PREFIX = 32;
    private static final int MAX_HEADER_BYTES = 32 * 1024;
    /** Longer length fields, a codec's frame, and the header of an unreadable batch that becomes a value. */
    private static final int FRAMING_BYTES = 128;
    /** Compression enlarges random data by at most one part in this many. */
    private static final int EXPANSION = 256;

    private DeadLetterAllowance() {
    }

    /**
     * Returns the size limit for this batch, at most twice the topic's. The record is streamed, so its decompressed size takes no memory.
     *
     * @param buffer exactly one batch with magic 2
     */
    static int limit(ByteBuffer buffer, int maxMessageBytes) {
        long framed = (long) maxMessageBytes + FRAMING_BYTES + maxMessageBytes / EXPANSION;
        long headers = buffer.remaining() > framed + MAX_HEADER_BYTES ? 0 : headerBytes(buffer);
        long ceiling = Math.min(Integer.MAX_VALUE, 2L * maxMessageBytes);
        return headers == 0 ? maxMessageBytes : (int) Math.min(ceiling, framed + Math.min(headers, MAX_HEADER_BYTES));
    }

    /**
     * Whether a compressed record exceeds the limit for its decompressed size only by its dead-letter headers.
     *
     * @param buffer exactly one batch with magic 2
     */
    static boolean covers(ByteBuffer buffer, int recordBytes, int maxDecompressedBytes) {
        long excess = (long) recordBytes - maxDecompressedBytes - FRAMING_BYTES;
        long headers = excess > MAX_HEADER_BYTES ? 0 : headerBytes(buffer);
        return headers > 0 && excess <= headers;
    }

    /** 0 for a batch that is damaged or has several records. */
    private static long headerBytes(ByteBuffer buffer) {
        try {
            DefaultRecordBatch batch = (DefaultRecordBatch) MemoryRecords.readableRecords(buffer.slice()).batches().iterator().next();
            if (batch.countOrNull() != 1 || !batch.isValid()) {
                return 0;
            }
            if (batch.compressionType() == CompressionType.SNAPPY) {
                SnappyFraming.check(buffer, buffer.position() + DefaultRecordBatch.RECORD_BATCH_OVERHEAD, buffer.limit());
            }
            try (InputStream record = batch.recordInputStream(BufferSupplier.NO_CACHING)) {
                return headerBytes(record);
            }
        } catch (VirtualMachineError | LinkageError e) {
            throw e;
        } catch (IOException | RuntimeException | Error damaged) { // snappy-java reports damaged input with an Error
            return 0;
        }
    }

    private static long headerBytes(InputStream record) throws IOException {
        ByteUtils.readVarint(record); // length
        record.skipNBytes(1); // attributes
        ByteUtils.readVarlong(record); // timestamp delta
        ByteUtils.readVarint(record); // offset delta
        record.skipNBytes(ByteUtils.readVarint(record)); // key
        record.skipNBytes(ByteUtils.readVarint(record)); // value
        long bytes = 0;
        for (int left = ByteUtils.readVarint(record); left > 0; left--) {
            int nameBytes = ByteUtils.readVarint(record);
            byte[] start = record.readNBytes(Math.min(nameBytes, LONGEST_PREFIX));
            record.skipNBytes(nameBytes - start.length);
            int valueBytes = ByteUtils.readVarint(record);
            record.skipNBytes(valueBytes);
            if (DeadLetterHeaders.ALL_PREFIXES.stream().anyMatch(new String(start, StandardCharsets.UTF_8)::startsWith)) {
                bytes += (long) nameBytes + Math.max(0, valueBytes) + ByteUtils.sizeOfVarint(nameBytes) + ByteUtils.sizeOfVarint(valueBytes);
            }
        }
        return bytes;
    }
}
