package org.milena.broker.log.validate;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * What a topic demands of every record, fed record by record by a walker. Reused from batch to batch; a record without
 * fault costs no allocation.
 */
final class RecordCheck {
    private TopicPartition partition;
    private int maxMessageBytes;
    private int maxDecompressedBytes;
    private boolean keyRequired;
    private boolean checkTimestamps;
    private long baseTimestamp;
    private long nowMs;
    private long beforeMaxMs;
    private long afterMaxMs;
    private long maxTimestamp;
    private boolean timestampFault;
    private Map<Integer, String> errors;
    private int faults;
    /** Null unless the batch is being inspected. */
    RecordInspector inspector;

    void begin(TopicPartition partition, ValidationConfig config, BatchCursor batch, long nowMs) {
        this.partition = partition;
        this.maxMessageBytes = config.maxMessageBytes();
        this.maxDecompressedBytes = config.maxDecompressedMessageBytes();
        this.keyRequired = config.cleanupCompact();
        this.checkTimestamps = config.timestampType() == TimestampType.CREATE_TIME;
        this.baseTimestamp = batch.baseTimestamp();
        this.nowMs = nowMs;
        this.beforeMaxMs = config.timestampBeforeMaxMs();
        this.afterMaxMs = config.timestampAfterMaxMs();
        this.maxTimestamp = RecordBatch.NO_TIMESTAMP;
        this.timestampFault = false;
        this.errors = null;
        this.faults = 0;
    }

    /**
     * Coordinators read their records whole, so that those are held to the size of a batch. Everything else reads in pieces.
     *
     * @param length bytes that the record takes when it is decompressed
     * @param batch  the whole batch that holds the record
     */
    void size(int index, int length, ByteBuffer batch) {
        if (length > maxMessageBytes && Topic.isInternal(partition.topic())) {
            throw new RecordTooLargeException("Record " + index + " of the batch for " + partition + " takes " + length
                + " bytes when it is decompressed; in an internal topic it may take max.message.bytes, which is " + maxMessageBytes);
        }
        // A low limit for the whole cluster must not keep the coordinators from writing their state.
        if (length > maxDecompressedBytes && !Topic.isInternal(partition.topic())
                && !DeadLetterAllowance.covers(batch, length, maxDecompressedBytes)) {
            throw new InvalidRecordException("Invalid record size: " + length + " exceeds the configured maximum record size of "
                + maxDecompressedBytes + ".");
        }
    }

    /** @throws InvalidRecordException when offsets within the batch are not dense */
    void record(int index, long timestampDelta, int offsetDelta, boolean hasKey) {
        if (offsetDelta != index) {
            throw new InvalidRecordException("Record " + index + " of the batch has offset delta " + offsetDelta
                + " in topic partition " + partition + "; offsets within a batch must be consecutive from 0");
        }
        long timestamp = baseTimestamp + timestampDelta;
        if (timestamp > maxTimestamp) {
            maxTimestamp = timestamp;
        }
        if (keyRequired && !hasKey) {
            fault(index, "Compacted topic cannot accept message without key in topic partition " + partition);
        } else if (checkTimestamps && timestamp != RecordBatch.NO_TIMESTAMP && outOfRange(timestamp)) {
            timestampFault = true;
            fault(index, "Timestamp " + timestamp + " of message with offset " + offsetDelta + " is out of range. The "
                + "timestamp should be within [" + (nowMs - beforeMaxMs) + ", " + (nowMs + afterMaxMs) + "]");
        }
        if (inspector != null) {
            inspector.inspect(index);
        }
    }

    private boolean outOfRange(long timestamp) {
        long age = nowMs - timestamp;
        return age > beforeMaxMs || -age > afterMaxMs;
    }

    private void fault(int index, String message) {
        faults++;
        if (errors == null) {
            errors = new LinkedHashMap<>();
        }
        if (errors.size() < RejectedRecords.LIMIT) {
            errors.put(index, message);
        }
    }

    /** Largest timestamp of the records, -1 when none has one. */
    long maxTimestamp() {
        return maxTimestamp;
    }

    /** Call after the last record. Kafka's rule: one bad timestamp makes it an INVALID_TIMESTAMP for the whole batch. */
    void throwIfFaulty() {
        if (errors == null) {
            return;
        }
        if (timestampFault) {
            throw new RejectedRecords.Timestamps("One or more records have been rejected due to invalid timestamp", errors);
        }
        throw new RejectedRecords.Invalid("One or more records have been rejected due to " + faults
            + " record errors in total, and only showing the first three errors at most: "
            + errors.entrySet().stream().limit(3).toList(), errors);
    }
}
