package org.milena.broker.cache;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.log.PartitionLog;

/**
 * A {@link Chunk} of record batches that was received from another replica's cache, reduced to the information that is needed to locate it in this
 * replica's log.
 *
 * @param valueBytes        the size of the chunk's value in the store, including padding
 * @param firstHeader       the header of the first batch
 * @param lastHeader        the header of the last batch
 * @param lastBatchPosition the position of the last batch within the chunk
 * @param nextOffset        the offset after the last record
 * @param timestamp         the largest timestamp of the last batch
 */
record ForeignChunk(ChunkKey key, int valueBytes, ByteBuffer firstHeader, ByteBuffer lastHeader, int lastBatchPosition, long nextOffset,
                    long timestamp) {

    /**
     * Parses and validates a received chunk. Returns empty unless every batch is valid and matches {@code log} in its offsets and leader epoch
     * (rule 6 in docs/internals/protocol-rules.md). Batches that compaction has modified are rejected, because replicas compact independently.
     */
    static Optional<ForeignChunk> of(ChunkKey key, byte[] value, PartitionLog log) {
        if (value == null || key.length() <= 0 || value.length < key.length()) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(value, 0, key.length());
        long next = key.firstOffset();
        long fingerprint = 0;
        int end = 0;
        RecordBatch last = null;
        try {
            for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
                if (batch.magic() != RecordBatch.MAGIC_VALUE_V2 || batch.baseOffset() != next || !isValidAndUncompacted(batch)
                        || !matchesLog(batch, log)) {
                    return Optional.empty();
                }
                fingerprint = Chunk.fingerprint(fingerprint, bytes, end);
                end += batch.sizeInBytes();
                next = batch.nextOffset();
                last = batch;
            }
        } catch (KafkaException e) {
            return Optional.empty();
        }
        if (end != key.length() || fingerprint != key.fingerprint()) {
            return Optional.empty();
        }
        int lastAt = end - last.sizeInBytes();
        return Optional.of(new ForeignChunk(key, value.length, header(value, 0), header(value, lastAt), lastAt, next, last.maxTimestamp()));
    }

    private static boolean isValidAndUncompacted(RecordBatch batch) {
        return batch.isValid() && batch.countOrNull() == batch.nextOffset() - batch.baseOffset() && batch.deleteHorizonMs().isEmpty();
    }

    private static boolean matchesLog(RecordBatch batch, PartitionLog log) {
        return batch.baseOffset() >= log.logStartOffset()
                && log.epochForOffset(batch.lastOffset()).equals(OptionalInt.of(batch.partitionLeaderEpoch()));
    }

    private static ByteBuffer header(byte[] value, int position) {
        return ByteBuffer.wrap(Arrays.copyOfRange(value, position, position + DefaultRecordBatch.RECORD_BATCH_OVERHEAD));
    }
}
