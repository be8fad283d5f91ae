package org.milena.broker.log.clean;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecords.RecordFilter.BatchRetention;
import org.apache.kafka.common.record.internal.MemoryRecords.RecordFilter.BatchRetentionResult;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.milena.broker.log.validate.BatchCursor;

/**
 * Copies batches for log compaction, leaving out the records that are to be removed. Each batch is streamed once to decide which records to retain.
 * If it must be rewritten, it is streamed a second time to write them. {@code MemoryRecords.filterTo} of kafka-clients needs only one pass, but holds
 * all retained records in memory, and a batch of a few kilobytes may decompress to gigabytes. It is used only for the message formats before v2.
 */
final class BatchFilter {

    private final RetentionFilter retention;
    private final OffsetMap offsetMap;
    private final BufferSupplier codecBuffers;
    private final byte[] scratchBuffer;

    /** @param scratchBuffer scratch space, see {@link RecordStream} */
    BatchFilter(RetentionFilter retention, OffsetMap offsetMap, BufferSupplier codecBuffers, byte[] scratchBuffer) {
        this.retention = retention;
        this.offsetMap = offsetMap;
        this.codecBuffers = codecBuffers;
        this.scratchBuffer = scratchBuffer;
    }

    /** Appends the retained part of the batches, if any, to {@code out}. */
    void copy(MemoryRecords batches, ByteBufferOutputStream out) throws IOException {
        int position = 0;
        for (RecordBatch batch : batches.batches()) {
            int size = batch.sizeInBytes();
            if (batch.magic() < RecordBatch.MAGIC_VALUE_V2) {
                ByteBuffer scratch = ByteBuffer.allocate(size);
                out.write(batches.slice(position, size).filterTo(retention, scratch, codecBuffers, Integer.MAX_VALUE).outputBuffer().flip());
            } else {
                copy(batches.buffer().slice(position, size), out);
            }
            position += size;
        }
    }

    private void copy(ByteBuffer bytes, ByteBufferOutputStream out) throws IOException {
        DefaultRecordBatch batch = (DefaultRecordBatch) MemoryRecords.readableRecords(bytes).batches().iterator().next();
        BatchRetentionResult retentionResult = retention.checkBatchRetention(batch);
        if (retentionResult.batchRetention == BatchRetention.DELETE) {
            return;
        }
        BitSet retained = new BitSet();
        boolean needsDeleteHorizon = retentionResult.containsMarkerForEmptyTxn;
        long largestTimestamp = RecordBatch.NO_TIMESTAMP;
        try (RecordStream records = new RecordStream(batch, codecBuffers, scratchBuffer)) {
            for (int i = 0; records.next(); i++) {
                // readKey selects the record's key in the offset map, and newest() returns the latest offset of that key.
                long latestOffset = records.readKey(offsetMap) ? offsetMap.newest() : RetentionFilter.NO_KEY;
                boolean hasValue = records.hasValue();
                if (retention.retains(batch, records.offset(), latestOffset, hasValue)) {
                    retained.set(i);
                    needsDeleteHorizon |= !hasValue;
                    largestTimestamp = Math.max(largestTimestamp, records.timestamp());
                }
            }
        }
        boolean setDeleteHorizon = needsDeleteHorizon && batch.deleteHorizonMs().isEmpty();
        if (retained.isEmpty()) {
            if (retentionResult.batchRetention == BatchRetention.RETAIN_EMPTY) {
                writeEmpty(batch, out);
            }
        } else if (setDeleteHorizon || retained.cardinality() < batch.countOrNull()) {
            int start = out.position();
            long baseTimestamp = setDeleteHorizon ? retention.currentTime + retention.deleteRetentionMs : batch.baseTimestamp();
            writeRecords(batch, retained, baseTimestamp, out);
            ByteBuffer written = out.buffer().duplicate().flip().position(start).slice();
            writeHeader(written, bytes, retained.cardinality(), baseTimestamp,
                    batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : largestTimestamp, setDeleteHorizon);
        } else {
            batch.writeTo(out);
        }
    }

    /** Writes only the batch header, because its producer id, sequence number and offsets are still needed. */
    private static void writeEmpty(RecordBatch batch, ByteBufferOutputStream out) {
        out.ensureRemaining(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(out.buffer(), batch.magic(), batch.producerId(), batch.producerEpoch(), batch.baseSequence(),
                batch.baseOffset(), batch.lastOffset(), batch.partitionLeaderEpoch(), batch.timestampType(), batch.maxTimestamp(),
                batch.isTransactional(), batch.isControlBatch());
    }

    /** Writes the retained records, and leaves room before them for the header, whose length and CRC depend on them. */
    private void writeRecords(DefaultRecordBatch batch, BitSet retained, long baseTimestamp, ByteBufferOutputStream out) throws IOException {
        out.position(out.position() + BatchCursor.RECORDS_OFFSET);
        try (RecordStream records = new RecordStream(batch, codecBuffers, scratchBuffer);
             DataOutputStream recordsOut = new DataOutputStream(Compression.of(batch.compressionType()).build().wrapForOutput(out, batch.magic()))) {
            for (int i = 0; records.next(); i++) {
                if (retained.get(i)) {
                    records.copyTo(recordsOut, baseTimestamp);
                }
            }
        }
    }

    /**
     * Copies the header of {@code original} to the start of the rewritten {@code batch}, and updates the fields that have changed.
     *
     * @param setDeleteHorizon whether the base timestamp is the time at which tombstones and an obsolete transaction marker may be removed (KIP-534)
     */
    private static void writeHeader(ByteBuffer batch, ByteBuffer original, int count, long baseTimestamp, long largestTimestamp,
            boolean setDeleteHorizon) {
        batch.put(0, original, original.position(), BatchCursor.RECORDS_OFFSET);
        batch.putInt(BatchCursor.LENGTH_OFFSET, batch.capacity() - BatchCursor.LOG_OVERHEAD);
        int attributes = batch.getShort(BatchCursor.ATTRIBUTES_OFFSET) | (setDeleteHorizon ? BatchCursor.DELETE_HORIZON_FLAG : 0);
        batch.putShort(BatchCursor.ATTRIBUTES_OFFSET, (short) attributes);
        batch.putLong(BatchCursor.BASE_TIMESTAMP_OFFSET, baseTimestamp);
        batch.putLong(BatchCursor.MAX_TIMESTAMP_OFFSET, largestTimestamp);
        batch.putInt(BatchCursor.COUNT_OFFSET, count);
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(BatchCursor.ATTRIBUTES_OFFSET));
        batch.putInt(BatchCursor.CRC_OFFSET, (int) crc.getValue());
    }
}
