package org.milena.broker.operation.record;

import static org.milena.broker.api.operation.RecordOperations.RecordQuery.MAX_HEADERS;
import static org.milena.broker.api.operation.RecordOperations.RecordQuery.MAX_HEADER_BYTES;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/**
 * Reads the records of a batch one at a time while decompressing it. A key or value is truncated to {@code maxFieldBytes}, because a megabyte on disk
 * can decompress to a gigabyte, which would exhaust the broker's heap. Records in the message formats before Kafka 0.11 are not truncated.
 */
final class BatchReader implements AutoCloseable {

    private final MutableRecordBatch batch;
    private final long startOffset;
    private final int maxFieldBytes;
    private final InputStream in;
    /** The records of a batch in a message format before Kafka 0.11; null for a v2 batch. */
    private final Iterator<Record> legacyRecords;
    private int remainingRecords;
    private int lastRecordBytes;

    /** @param startOffset records before this offset are skipped */
    BatchReader(MutableRecordBatch batch, long startOffset, int maxFieldBytes) {
        this.maxFieldBytes = maxFieldBytes;
        this.batch = batch;
        this.startOffset = startOffset;
        boolean isV2 = batch instanceof DefaultRecordBatch;
        this.in = isV2 ? ((DefaultRecordBatch) batch).recordInputStream(BufferSupplier.NO_CACHING) : InputStream.nullInputStream();
        this.legacyRecords = isV2 ? null : batch.iterator();
        this.remainingRecords = isV2 ? batch.countOrNull() : 0;
    }

    /** The size of the record that {@link #next} returned last, after truncation. */
    int lastRecordBytes() {
        return lastRecordBytes;
    }

    /** Returns the next record, or null at the end of the batch. */
    StoredRecord next() {
        try {
            while (remainingRecords > 0) {
                remainingRecords--;
                StoredRecord record = readRecord();
                if (record != null) {
                    return record;
                }
            }
            while (legacyRecords != null && legacyRecords.hasNext()) {
                Record record = legacyRecords.next();
                if (record.offset() >= startOffset) {
                    return convertLegacyRecord(record);
                }
            }
            return null;
        } catch (IOException | IllegalArgumentException e) {
            throw new CorruptRecordException("The batch at offset " + batch.baseOffset() + " can't be read: " + e.getMessage(), e);
        }
    }

    /** Parses one v2 record. Returns null if it lies before the start offset. */
    private StoredRecord readRecord() throws IOException {
        RecordInputStream record = new RecordInputStream(in, ByteUtils.readVarint(in));
        record.read(); // the attributes, which the format does not use
        long createTime = ((DefaultRecordBatch) batch).baseTimestamp() + ByteUtils.readVarlong(record);
        long offset = batch.baseOffset() + ByteUtils.readVarint(record);
        if (offset < startOffset) {
            record.skipRest();
            return null;
        }
        lastRecordBytes = 0;
        int keyBytes = ByteUtils.readVarint(record);
        byte[] key = readField(record, keyBytes, maxFieldBytes);
        int valueBytes = ByteUtils.readVarint(record);
        byte[] value = readField(record, valueBytes, maxFieldBytes);
        List<Header> headers = new ArrayList<>();
        for (int count = ByteUtils.readVarint(record); count > 0 && headers.size() < MAX_HEADERS; count--) {
            byte[] name = readField(record, ByteUtils.readVarint(record), MAX_HEADER_BYTES);
            headers.add(new Header(new String(name, StandardCharsets.UTF_8), readField(record, ByteUtils.readVarint(record), MAX_HEADER_BYTES)));
        }
        record.skipRest();
        long timestamp = batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : createTime;
        return new StoredRecord(offset, Instant.ofEpochMilli(timestamp), key, keyBytes, value, valueBytes, headers);
    }

    private byte[] readField(RecordInputStream record, int length, int maxBytes) throws IOException {
        if (length < 0) {
            return null;
        }
        byte[] prefix = record.readNBytes(Math.min(length, maxBytes));
        record.skipNBytes(length - prefix.length);
        lastRecordBytes += prefix.length;
        return prefix;
    }

    private StoredRecord convertLegacyRecord(Record record) {
        byte[] key = record.hasKey() ? Utils.toArray(record.key()) : null;
        byte[] value = record.hasValue() ? Utils.toArray(record.value()) : null;
        lastRecordBytes = record.sizeInBytes();
        return new StoredRecord(record.offset(), Instant.ofEpochMilli(record.timestamp()), key, record.keySize(), value, record.valueSize(),
                List.of());
    }

    @Override
    public void close() {
        Utils.closeQuietly(in, "batch at offset " + batch.baseOffset());
    }

    /** Limits a stream to the bytes of one record. */
    private static final class RecordInputStream extends InputStream {

        private final InputStream in;
        private int remaining;

        RecordInputStream(InputStream in, int length) {
            this.in = in;
            this.remaining = length;
        }

        @Override
        public int read() throws IOException {
            if (remaining <= 0) {
                throw new EOFException("a field reaches beyond the end of its record");
            }
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the batch ends too early");
            }
            remaining--;
            return next;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (remaining <= 0) {
                return -1;
            }
            int read = in.read(buffer, offset, Math.min(length, remaining));
            remaining -= Math.max(read, 0);
            return read;
        }

        void skipRest() throws IOException {
            skipNBytes(remaining);
        }
    }
}
