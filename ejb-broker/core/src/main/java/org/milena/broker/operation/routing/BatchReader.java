package org.milena.broker.operation.routing;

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
import org.apache.kafka.common.errors.RecordTooLargeException;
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
public final class BatchReader implements AutoCloseable {

    /** About what a header occupies on the heap besides its bytes. */
    private static final int HEADER_OVERHEAD_BYTES = 100;

    private final MutableRecordBatch batch;
    private final long startOffset;
    private final int maxFieldBytes;
    private final int maxHeaders;
    private final int maxHeaderBytes;
    private final long maxRecordBytes;
    private final InputStream in;
    /** The records of a batch in a message format before Kafka 0.11; null for a v2 batch. */
    private final Iterator<Record> legacyRecords;
    private int remainingRecords;
    private int lastRecordBytes;

    /** @param startOffset records before this offset are skipped */
    public BatchReader(MutableRecordBatch batch, long startOffset, int maxFieldBytes) {
        this(batch, startOffset, maxFieldBytes, MAX_HEADERS, MAX_HEADER_BYTES, Long.MAX_VALUE);
    }

    private BatchReader(MutableRecordBatch batch, long startOffset, int maxFieldBytes, int maxHeaders, int maxHeaderBytes, long maxRecordBytes) {
        this.maxFieldBytes = maxFieldBytes;
        this.maxHeaders = maxHeaders;
        this.maxHeaderBytes = maxHeaderBytes;
        this.maxRecordBytes = maxRecordBytes;
        this.batch = batch;
        this.startOffset = startOffset;
        boolean isV2 = batch instanceof DefaultRecordBatch;
        this.in = isV2 ? ((DefaultRecordBatch) batch).recordInputStream(BufferSupplier.NO_CACHING) : InputStream.nullInputStream();
        this.legacyRecords = isV2 ? null : batch.iterator();
        this.remainingRecords = isV2 ? batch.countOrNull() : 0;
    }

    /** Returns a reader that truncates nothing, and throws {@link RecordTooLargeException} at a record of more than {@code maxRecordBytes}. */
    public static BatchReader untruncated(MutableRecordBatch batch, long startOffset, long maxRecordBytes) {
        return new BatchReader(batch, startOffset, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, maxRecordBytes);
    }

    /** The size of the record that {@link #next} returned last, after truncation. */
    public int lastRecordBytes() {
        return lastRecordBytes;
    }

    /** Returns the next record, or null at the end of the batch. */
    public StoredRecord next() {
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
        int recordBytes = ByteUtils.readVarint(in);
        RecordInputStream record = new RecordInputStream(in, recordBytes);
        record.read(); // the attributes, which the format does not use
        long createTime = ((DefaultRecordBatch) batch).baseTimestamp() + ByteUtils.readVarlong(record);
        long offset = batch.baseOffset() + ByteUtils.readVarint(record);
        if (offset < startOffset) {
            record.skipRest();
            return null;
        }
        checkSize(offset, recordBytes);
        lastRecordBytes = 0;
        int keyBytes = ByteUtils.readVarint(record);
        byte[] key = readField(record, keyBytes, maxFieldBytes);
        int valueBytes = ByteUtils.readVarint(record);
        byte[] value = readField(record, valueBytes, maxFieldBytes);
        List<Header> headers = new ArrayList<>();
        int headerCount = Math.min(ByteUtils.readVarint(record), maxHeaders);
        checkSize(offset, recordBytes + (long) headerCount * HEADER_OVERHEAD_BYTES);
        while (headers.size() < headerCount) {
            byte[] name = readField(record, ByteUtils.readVarint(record), maxHeaderBytes);
            headers.add(new Header(new String(name, StandardCharsets.UTF_8), readField(record, ByteUtils.readVarint(record), maxHeaderBytes)));
        }
        record.skipRest();
        long timestamp = batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : createTime;
        return new StoredRecord(offset, Instant.ofEpochMilli(timestamp), key, keyBytes, value, valueBytes, headers);
    }

    private void checkSize(long offset, long bytes) {
        if (bytes > maxRecordBytes) {
            throw new RecordTooLargeException("The record at offset " + offset + " needs " + bytes + " bytes, but the heap of this broker allows "
                    + maxRecordBytes + ". Use a broker with a larger heap");
        }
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
