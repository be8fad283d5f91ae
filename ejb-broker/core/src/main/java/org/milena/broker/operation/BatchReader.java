package org.milena.broker.operation;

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
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/**
 * The records of a batch, one after the other, while it is being decompressed. Of a field that is longer than {@code maxFieldBytes} the
 * beginning is kept: a megabyte on disk can hold a value of a gigabyte, and the heap is the broker's.
 */
final class BatchReader implements AutoCloseable {

    private final MutableRecordBatch batch;
    private final long from;
    private final int maxFieldBytes;
    private final InputStream in;
    /** Of a batch that a Kafka before 0.11 wrote; null for any other. */
    private final Iterator<Record> old;
    private int left;
    private int bytes;

    /** @param from records before this offset are passed over */
    BatchReader(MutableRecordBatch batch, long from, int maxFieldBytes) {
        this.maxFieldBytes = maxFieldBytes;
        this.batch = batch;
        this.from = from;
        boolean current = batch instanceof DefaultRecordBatch;
        this.in = current ? ((DefaultRecordBatch) batch).recordInputStream(BufferSupplier.NO_CACHING) : InputStream.nullInputStream();
        this.old = current ? null : batch.iterator();
        this.left = current ? batch.countOrNull() : 0;
    }

    /** How much the last record takes. */
    int bytes() {
        return bytes;
    }

    /** Null after the last one. */
    StoredRecord next() {
        try {
            while (left > 0) {
                left--;
                StoredRecord record = read();
                if (record != null) {
                    return record;
                }
            }
            while (old != null && old.hasNext()) {
                Record record = old.next();
                if (record.offset() >= from) {
                    return stored(record);
                }
            }
            return null;
        } catch (IOException | IllegalArgumentException e) {
            throw new CorruptRecordException("The batch at offset " + batch.baseOffset() + " can't be read: " + e.getMessage(), e);
        }
    }

    /** Null for one that is passed over. */
    private StoredRecord read() throws IOException {
        Field record = new Field(in, ByteUtils.readVarint(in));
        record.read(); // attributes, which mean nothing so far
        long produced = ((DefaultRecordBatch) batch).baseTimestamp() + ByteUtils.readVarlong(record);
        long offset = batch.baseOffset() + ByteUtils.readVarint(record);
        if (offset < from) {
            record.skipRest();
            return null;
        }
        bytes = 0;
        int keyBytes = ByteUtils.readVarint(record);
        byte[] key = field(record, keyBytes, maxFieldBytes);
        int valueBytes = ByteUtils.readVarint(record);
        byte[] value = field(record, valueBytes, maxFieldBytes);
        List<Header> headers = new ArrayList<>();
        for (int count = ByteUtils.readVarint(record); count > 0 && headers.size() < MAX_HEADERS; count--) {
            byte[] name = field(record, ByteUtils.readVarint(record), MAX_HEADER_BYTES);
            headers.add(new Header(new String(name, StandardCharsets.UTF_8), field(record, ByteUtils.readVarint(record), MAX_HEADER_BYTES)));
        }
        record.skipRest();
        long timestamp = batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : produced;
        return new StoredRecord(offset, Instant.ofEpochMilli(timestamp), key, keyBytes, value, valueBytes, headers);
    }

    private byte[] field(Field record, int length, int most) throws IOException {
        if (length < 0) {
            return null;
        }
        byte[] kept = record.readNBytes(Math.min(length, most));
        record.skipNBytes(length - kept.length);
        bytes += kept.length;
        return kept;
    }

    private StoredRecord stored(Record record) {
        byte[] key = record.hasKey() ? Utils.toArray(record.key()) : null;
        byte[] value = record.hasValue() ? Utils.toArray(record.value()) : null;
        bytes = record.sizeInBytes();
        return new StoredRecord(record.offset(), Instant.ofEpochMilli(record.timestamp()), key, record.keySize(), value, record.valueSize(),
                List.of());
    }

    @Override
    public void close() {
        Utils.closeQuietly(in, "batch at offset " + batch.baseOffset());
    }

    /** The bytes of one record, and none of the next. */
    private static final class Field extends InputStream {

        private final InputStream in;
        private int remaining;

        Field(InputStream in, int length) {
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
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (remaining <= 0) {
                return -1;
            }
            int read = in.read(into, offset, Math.min(length, remaining));
            remaining -= Math.max(read, 0);
            return read;
        }

        void skipRest() throws IOException {
            skipNBytes(remaining);
        }
    }
}
